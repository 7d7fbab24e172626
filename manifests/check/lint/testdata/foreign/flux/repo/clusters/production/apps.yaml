---
apiVersion: kustomize.toolkit.fluxcd.io/v1
kind: Kustomization
metadata: {name: apps, namespace: flux-system}
spec:
  interval: 1h
  retryInterval: 1m
  timeout: 5m
  sourceRef: {kind: GitRepository, name: flux-system}
  prune: true
  wait: true
  dependsOn: [{name: infra-configs}]
  path: ./apps/production
  decryption: {provider: sops, secretRef: {name: sops-age}}
  postBuild:
    substitute: {cluster_env: production}
    substituteFrom: [{kind: ConfigMap, name: cluster-settings}, {kind: Secret, name: cluster-secrets}]
  healthCheckExprs:
    - {apiVersion: example.com/v1, kind: Widget, current: "has(status.ready) && status.ready"}
