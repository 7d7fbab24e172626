apiVersion: v1
kind: Namespace
metadata: {name: shop, annotations: {argocd.argoproj.io/sync-wave: "-1"}}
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
  annotations: {argocd.argoproj.io/sync-wave: "1", config.kubernetes.io/depends-on: /namespaces/shop/ConfigMap/settings}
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

apiVersion: batch/v1
kind: Job
metadata: {name: smoke, namespace: shop, annotations: {argocd.argoproj.io/hook: PostSync}}
spec: {template: {spec: {restartPolicy: Never, containers: [{name: m, image: "example.org/m:1", envFrom: [{configMapRef: {name: settings}}]}]}}}
