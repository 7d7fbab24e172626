apiVersion: argoproj.io/v1alpha1
kind: Application
metadata: {name: web, namespace: argocd}
spec:
  project: default
  destination: {server: https://kubernetes.default.svc, namespace: web}
  source: {repoURL: https://git.example.com/platform/fleet.git, path: web, targetRevision: HEAD, helm: {valueFiles: ["secrets://secrets.yaml"]}}
  syncPolicy: {automated: {}, syncOptions: [CreateNamespace=true]}
---
apiVersion: argoproj.io/v1alpha1
kind: Application
metadata: {name: db, namespace: argocd}
spec:
  project: default
  destination: {server: https://kubernetes.default.svc, namespace: db}
  source: {repoURL: https://git.example.com/platform/fleet.git, path: db, targetRevision: HEAD}
  syncPolicy: {automated: {}, syncOptions: [CreateNamespace=true]}
