errors:
- 'HelmRelease flux-system/app: values files merge error: failed to locate values file: values.yaml'
objects:
- object:
    apiVersion: helm.toolkit.fluxcd.io/v2
    kind: HelmRelease
    metadata:
      creationTimestamp: null
      labels:
        kustomize.toolkit.fluxcd.io/name: ENTRY
        kustomize.toolkit.fluxcd.io/namespace: flux-system
      name: app
      namespace: flux-system
    spec:
      chart:
        spec:
          chart: chart
          sourceRef:
            kind: GitRepository
            name: flux-system
          valuesFiles:
          - v.yaml
  of: Kustomization flux-system/ENTRY
