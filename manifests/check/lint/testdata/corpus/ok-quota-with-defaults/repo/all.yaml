apiVersion: v1
kind: Namespace
metadata: {name: shop}
---

apiVersion: v1
kind: ResourceQuota
metadata: {name: all, namespace: shop}
spec: {hard: {limits.memory: 1Gi, requests.cpu: "2", pods: "5", configmaps: "2"}}
---

apiVersion: v1
kind: LimitRange
metadata: {name: all, namespace: shop}
spec: {limits: [{type: Container, default: {memory: 128Mi, cpu: 200m}, max: {cpu: "2"}, min: {cpu: 10m}}]}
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
  replicas: 3
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      containers:
        - name: web
          image: example.org/web:1
          resources: {requests: {cpu: 100m}}
---
