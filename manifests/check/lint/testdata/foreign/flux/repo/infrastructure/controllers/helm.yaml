---
apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata: {name: podinfo-canary, namespace: flux-system}
spec:
  interval: 1h
  releaseName: canary
  targetNamespace: widgets
  install: {crds: Create, remediation: {retries: 3}}
  chart: {spec: {chart: ./charts/canary, sourceRef: {kind: GitRepository, name: flux-system}}}
  values: {replicas: 2}
