apiVersion: argoproj.io/v1alpha1
kind: Application
metadata: {name: web, namespace: argocd}
spec:
  project: default
  source: {repoURL: "https://git.example.com/q.git", path: app}
  destination: {name: in-cluster, namespace: "demo"}
