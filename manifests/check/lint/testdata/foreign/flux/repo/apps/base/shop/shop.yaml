---
apiVersion: v1
kind: Namespace
metadata:
  name: shop
---
apiVersion: v1
kind: ServiceAccount
metadata: {name: shop, namespace: shop}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: shop
  namespace: shop
  labels: {app.kubernetes.io/name: shop}
spec:
  replicas: 1
  selector: {matchLabels: {app.kubernetes.io/name: shop}}
  template:
    metadata:
      labels: {app.kubernetes.io/name: shop}
    spec:
      serviceAccountName: shop
      containers:
        - name: shop
          image: ghcr.io/example/shop:2.1.0
          args: []
          env: [{name: HOST, value: 'shop.${domain}'}, {name: DB, valueFrom: {secretKeyRef: {name: db, key: password}}}]
