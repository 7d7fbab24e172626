apiVersion: v1
kind: Namespace
metadata: {name: shop}
---

apiVersion: apps/v1
kind: Deployment
metadata:
  name: web
  namespace: shop
  annotations: {refloat.dev/lint-ignore: "job-vanishes, missing-secret"}
spec:
  replicas: 1
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      containers:
        - name: web
          image: example.org/web:1
          envFrom: [{secretRef: {name: db}}]
---
