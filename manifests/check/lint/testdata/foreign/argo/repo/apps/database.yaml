---
apiVersion: argoproj.io/v1alpha1
kind: Application
metadata:
  name: database
  namespace: argocd
  annotations: {argocd.argoproj.io/sync-wave: "-5"}
spec:
  project: platform
  syncPolicy: {automated: {prune: true}, syncOptions: [CreateNamespace=true, ServerSideApply=true]}
  destination: {server: https://kubernetes.default.svc, namespace: shop}
  sources:
    - {repoURL: https://git.example.com/platform/fleet.git, path: charts/database, targetRevision: HEAD, helm: {releaseName: db, valueFiles: ["$values/environments/production/database.yaml"], parameters: [{name: replicas, value: "3"}]}}
    - {repoURL: https://git.example.com/platform/fleet.git, targetRevision: HEAD, ref: values}
