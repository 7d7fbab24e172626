apiVersion: argoproj.io/v1alpha1
kind: Application
metadata: {name: a, namespace: argocd}
spec:
  project: default
  source: {repoURL: 'https://git.example.com/q.git', targetRevision: HEAD, path: 'a', }
  destination: {server: 'https://kubernetes.default.svc', namespace: 'demo'}
  
---
apiVersion: argoproj.io/v1alpha1
kind: Application
metadata: {name: b, namespace: argocd}
spec:
  project: default
  source: {repoURL: 'https://git.example.com/q.git', targetRevision: HEAD, path: 'b', }
  destination: {server: 'https://kubernetes.default.svc', namespace: 'demo'}
  
