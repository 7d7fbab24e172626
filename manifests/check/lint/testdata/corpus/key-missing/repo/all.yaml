apiVersion: v1
kind: Namespace
metadata: {name: shop}
---

apiVersion: v1
kind: ConfigMap
metadata: {name: settings, namespace: shop}
data: {color: red}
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
          env: [{name: SIZE, valueFrom: {configMapKeyRef: {name: settings, key: size}}}]
---
