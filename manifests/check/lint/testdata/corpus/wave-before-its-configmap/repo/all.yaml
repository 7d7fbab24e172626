apiVersion: v1
kind: Namespace
metadata: {name: shop}
---

apiVersion: v1
kind: ConfigMap
metadata: {name: settings, namespace: shop, annotations: {argocd.argoproj.io/sync-wave: "2"}}
data: {a: b}
---

apiVersion: apps/v1
kind: Deployment
metadata:
  name: web
  namespace: shop
spec:
  replicas: 1
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      containers:
        - name: web
          image: example.org/web:1
          envFrom: [{configMapRef: {name: settings}}]
---
