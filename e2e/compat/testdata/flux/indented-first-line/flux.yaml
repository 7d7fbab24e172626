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
- object:
    apiVersion: v1
    kind: ConfigMap
    metadata:
      annotations:
        meta.helm.sh/release-name: app
        meta.helm.sh/release-namespace: flux-system
      labels:
        app.kubernetes.io/managed-by: Helm
        helm.toolkit.fluxcd.io/name: app
        helm.toolkit.fluxcd.io/namespace: flux-system
      name: a
      namespace: x
  of: HelmRelease flux-system/app
