apiVersion: kustomize.toolkit.fluxcd.io/v1
kind: Kustomization
metadata: {name: cert-manager}
spec:
  interval: 1h
  path: ./kubernetes/apps/cert-manager/app
  prune: true
  sourceRef: {kind: GitRepository, name: flux-system, namespace: flux-system}
  targetNamespace: cert-manager
  healthChecks: [{apiVersion: cert-manager.io/v1, kind: ClusterIssuer, name: home}]
