apiVersion: v1
kind: Namespace
metadata: {name: shop}
---

apiVersion: kustomize.toolkit.fluxcd.io/v1
kind: Kustomization
metadata: {name: a, namespace: shop}
spec:
  interval: 1h
  path: ./a
  prune: true
  sourceRef: {kind: GitRepository, name: fleet}
  dependsOn: [{name: infra}]
---
