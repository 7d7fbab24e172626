apiVersion: v1
kind: Namespace
metadata: {name: shop}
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
          image: registry.shop.svc.cluster.local:5000/web:1
---

apiVersion: apps/v1
kind: Deployment
metadata:
  name: registry
  namespace: shop
spec:
  replicas: 1
  selector: {matchLabels: {app: registry}}
  template:
    metadata: {labels: {app: registry}}
    spec:
      containers:
        - name: registry
          image: docker.io/library/registry:3
---

apiVersion: v1
kind: Service
metadata: {name: registry, namespace: shop}
spec: {selector: {app: registry}, ports: [{port: 443}]}
---
