apiVersion: v1
kind: Namespace
metadata: {name: argocd}
---
apiVersion: argoproj.io/v1alpha1
kind: Application
metadata: {name: root}
spec:
  project: default
  destination: {server: "https://kubernetes.default.svc", namespace: argocd}
  source: {repoURL: "http://git.example.com/fleet.git", targetRevision: main, path: root}
  syncPolicy: {automated: {prune: true, selfHeal: true, allowEmpty: true}}
