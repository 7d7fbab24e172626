apiVersion: kustomize.toolkit.fluxcd.io/v1
kind: Kustomization
metadata: {name: app, namespace: flux-system}
spec:
  path: ./app
  sourceRef: {kind: GitRepository, name: flux-system}
  namePrefix: p-
  patches: [{target: {kind: Thing}, patch: "- op: add\n  path: /spec/a\n  value: true"}]
  components: [../part]
