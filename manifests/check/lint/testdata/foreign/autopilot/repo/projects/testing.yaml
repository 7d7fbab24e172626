apiVersion: argoproj.io/v1alpha1
kind: AppProject
metadata: {name: testing, namespace: argocd}
spec: {clusterResourceWhitelist: [{group: '*', kind: '*'}], destinations: [{namespace: '*', server: '*'}], sourceRepos: ['*']}
---
apiVersion: argoproj.io/v1alpha1
kind: ApplicationSet
metadata: {name: testing, namespace: argocd}
spec:
  generators:
  - git:
      files: [{path: apps/**/testing/config.json}]
      repoURL: https://github.com/acme/gitops.git
      revision: ""
  - git:
      files: [{path: apps/**/testing/config_dir.json}]
      repoURL: https://github.com/acme/gitops.git
      template:
        metadata: {}
        spec:
          destination: {}
          project: ""
          source:
            directory: {exclude: '{{ exclude }}', include: '{{ include }}', jsonnet: {}, recurse: true}
            repoURL: ""
  syncPolicy: {}
  template:
    metadata:
      name: testing-{{ userGivenName }}
      namespace: argocd
      labels: {app.kubernetes.io/name: '{{ appName }}'}
    spec:
      destination: {namespace: '{{ destNamespace }}', server: '{{ destServer }}'}
      project: testing
      source: {path: '{{ srcPath }}', repoURL: '{{ srcRepoURL }}', targetRevision: '{{ srcTargetRevision }}'}
      syncPolicy: {automated: {allowEmpty: true, prune: true, selfHeal: true}}