apiVersion: v1
kind: Namespace
metadata: {name: argocd}
---
apiVersion: argoproj.io/v1alpha1
kind: Application
metadata: {name: shop, namespace: argocd}
spec: {project: default, destination: {namespace: shop, name: in-cluster}, source: {repoURL: "https://git.example.org/a.git", path: shop}}
