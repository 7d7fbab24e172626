apiVersion: kustomize.toolkit.fluxcd.io/v1
kind: Kustomization
metadata: {name: operator, namespace: flux-system}
spec: {path: ./operator, prune: true, wait: true, interval: 1h, retryInterval: 2s, sourceRef: {kind: GitRepository, name: flux-system}}
---
apiVersion: kustomize.toolkit.fluxcd.io/v1
kind: Kustomization
metadata: {name: apps, namespace: flux-system}
spec:
  path: ./apps
  prune: true
  interval: 1h
  retryInterval: 2s
  targetNamespace: greeter
  dependsOn: [{name: operator}]
  commonMetadata: {labels: {team: shop}}
  postBuild: {substitute: {REGION: west}}
  sourceRef: {kind: GitRepository, name: flux-system}
