apiVersion: argoproj.io/v1alpha1
kind: Application
metadata:
  name: web
spec:
  destination:
    name: in-cluster
    namespace: demo
  source:
    path: app
    repoURL: https://git.example.com/q.git
---
apiVersion: v1
data:
  kustomize.buildOptions: --enable-helm
kind: ConfigMap
metadata:
  name: argocd-cm
