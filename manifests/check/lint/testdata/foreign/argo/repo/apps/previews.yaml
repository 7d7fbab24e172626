---
apiVersion: argoproj.io/v1alpha1
kind: ApplicationSet
metadata:
  name: previews
  namespace: argocd
spec:
  generators:
    - matrix:
        generators:
          - list: {elements: [{env: staging}, {env: preview}]}
          - git: {repoURL: https://git.example.com/platform/fleet.git, revision: HEAD, files: [{path: environments/previews/*.yaml}]}
  template:
    metadata: {name: '{{name}}-{{env}}'}
    spec:
      project: platform
      source: {repoURL: https://git.example.com/platform/fleet.git, targetRevision: HEAD, path: charts/preview, helm: {valuesObject: {name: '{{name}}', env: '{{env}}'}}}
      destination: {server: https://kubernetes.default.svc, namespace: 'preview-{{env}}'}
      syncPolicy: {syncOptions: [CreateNamespace=true]}
