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
          chart: ./chart
          sourceRef:
            kind: GitRepository
            name: flux-system
      postRenderers:
      - kustomize:
          patches:
          - patch: 'apiVersion: example.com/v1

              kind: Thing

              metadata: {name: a}

              $patch: delete'
            target:
              kind: Thing
  of: Kustomization flux-system/ENTRY
