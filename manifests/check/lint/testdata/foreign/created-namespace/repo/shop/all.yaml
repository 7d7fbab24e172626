# Argo CD creates the namespace before this hook, whatever its wave is.
apiVersion: batch/v1
kind: Job
metadata: {name: migrate, annotations: {argocd.argoproj.io/hook: PreSync, argocd.argoproj.io/sync-wave: "-5"}}
spec: {template: {spec: {restartPolicy: Never, containers: [{name: migrate, image: "registry.example.com/shop:1.0.0"}]}}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: shop}
spec:
  selector: {matchLabels: {app: shop}}
  template:
    metadata: {labels: {app: shop}}
    spec: {containers: [{name: shop, image: "registry.example.com/shop:1.0.0"}]}
