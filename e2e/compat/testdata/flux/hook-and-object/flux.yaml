errors:
- 'HelmRelease flux-system/app: error while running post render on files: may not add resource with an already registered id: ConfigMap.v1.[noGrp]/a.x'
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
  of: Kustomization flux-system/ENTRY
