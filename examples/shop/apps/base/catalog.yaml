# The catalog reads the Discounts of its namespace.
apiVersion: v1
kind: ServiceAccount
metadata: {name: catalog}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: catalog}
rules:
  - {apiGroups: [shop.example.com], resources: [discounts], verbs: [list, watch]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: catalog}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: catalog}
subjects: [{kind: ServiceAccount, name: catalog}]
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: catalog}
spec:
  replicas: 1
  selector: {matchLabels: {app: catalog}}
  template:
    metadata: {labels: {app: catalog}}
    spec:
      serviceAccountName: catalog
      containers:
        - name: catalog
          image: registry.example.com/shop/catalog:1.4.2
          envFrom: [{configMapRef: {name: catalog}}]
          ports: [{name: http, containerPort: 8080}]
---
apiVersion: v1
kind: Service
metadata: {name: catalog}
spec:
  selector: {app: catalog}
  ports: [{port: 80, targetPort: http}]
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: catalog}
spec:
  podSelector: {matchLabels: {app: catalog}}
  ingress:
    - from: [{podSelector: {}}]
---
apiVersion: shop.example.com/v1
kind: Discount
metadata: {name: first-order}
spec: {percent: 10}
---
apiVersion: shop.example.com/v1
kind: Discount
metadata: {name: garden}
spec: {percent: 15, category: garden}
