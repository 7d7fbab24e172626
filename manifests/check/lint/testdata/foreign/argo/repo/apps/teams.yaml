---
apiVersion: argoproj.io/v1alpha1
kind: ApplicationSet
metadata:
  name: teams
  namespace: argocd
spec:
  goTemplate: true
  goTemplateOptions: [missingkey=error]
  generators:
    - git: {repoURL: https://git.example.com/platform/fleet.git, revision: HEAD, directories: [{path: teams/*}, {path: teams/archive, exclude: true}]}
  template:
    metadata: {name: 'team-{{.path.basename}}'}
    spec:
      project: platform
      source: {repoURL: https://git.example.com/platform/fleet.git, targetRevision: HEAD, path: '{{.path.path}}'}
      destination: {server: https://kubernetes.default.svc, namespace: '{{.path.basename}}'}
      syncPolicy: {automated: {}, syncOptions: [CreateNamespace=true]}
      ignoreDifferences: [{group: apps, kind: Deployment, jqPathExpressions: ['.spec.template.spec.containers[] | select(.name == "proxy")']}]
