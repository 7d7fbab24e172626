apiVersion: v1
kind: ServiceAccount
metadata: {name: catalogue, namespace: shop}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: catalogue, namespace: shop}
spec:
  replicas: 2
  selector: {matchLabels: {app: catalogue}}
  template:
    metadata: {labels: {app: catalogue}}
    spec:
      serviceAccountName: catalogue
      containers:
        - name: catalogue
          image: registry.example.com/shop/catalogue:1.4.2
          envFrom: [{configMapRef: {name: shop-settings}}]
          ports: [{containerPort: 8080}]
---
apiVersion: v1
kind: Service
metadata: {name: storefront, namespace: shop}
spec:
  type: LoadBalancer
  selector: {app: catalogue}
  ports: [{port: 80, targetPort: 8080}]
---
apiVersion: apps/v1
kind: DaemonSet
metadata: {name: log-shipper, namespace: shop}
spec:
  selector: {matchLabels: {app: log-shipper}}
  template:
    metadata: {labels: {app: log-shipper}}
    spec:
      containers:
        - {name: shipper, image: registry.example.com/shop/log-shipper:2.0.0}
