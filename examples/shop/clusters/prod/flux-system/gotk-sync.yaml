# The entry point of the cluster, as after flux bootstrap. Flux's own controllers are left out.
apiVersion: source.toolkit.fluxcd.io/v1
kind: GitRepository
metadata:
  name: flux-system
  namespace: flux-system
spec:
  interval: 1m
  url: https://github.com/refloat-dev/refloat.git
  ref: {branch: main}
---
apiVersion: kustomize.toolkit.fluxcd.io/v1
kind: Kustomization
metadata:
  name: flux-system
  namespace: flux-system
spec:
  interval: 10m
  path: ./examples/shop/clusters/prod
  prune: true
  sourceRef: {kind: GitRepository, name: flux-system}
