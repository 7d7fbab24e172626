apiVersion: argoproj.io/v1alpha1
kind: Application
metadata:
  name: web
spec:
  destination:
    name: in-cluster
    namespace: demo
  source:
    helm:
      fileParameters:
      - name: f
        path: v/a.yaml
    path: app
    repoURL: https://git.example.com/q.git
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: argocd-cm
