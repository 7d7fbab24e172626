apiVersion: kustomize.toolkit.fluxcd.io/v1
kind: Kustomization
metadata: {name: &app echo}
spec:
  commonMetadata: {labels: {app.kubernetes.io/name: *app}}
  interval: 1h
  path: ./kubernetes/apps/default/echo/app
  prune: true
  sourceRef: {kind: GitRepository, name: flux-system, namespace: flux-system}
  targetNamespace: default
