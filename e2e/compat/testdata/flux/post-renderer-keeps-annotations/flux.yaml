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
          - patch: "apiVersion: example.com/v1\nkind: Thing\nmetadata: {name: a}\nspec:\n  a: 1"
            target:
              kind: Thing
  of: Kustomization flux-system/ENTRY
- object:
    apiVersion: example.com/v1
    kind: Thing
    metadata:
      annotations:
        meta.helm.sh/release-name: app
        meta.helm.sh/release-namespace: flux-system
        v: '2024-01-31'
      labels:
        app.kubernetes.io/managed-by: Helm
        helm.toolkit.fluxcd.io/name: app
        helm.toolkit.fluxcd.io/namespace: flux-system
      name: a
      namespace: flux-system
    spec:
      a: 1
  of: HelmRelease flux-system/app
