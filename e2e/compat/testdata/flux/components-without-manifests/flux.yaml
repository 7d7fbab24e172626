objects:
- object:
    apiVersion: kustomize.toolkit.fluxcd.io/v1
    kind: Kustomization
    metadata:
      creationTimestamp: null
      labels:
        kustomize.toolkit.fluxcd.io/name: ENTRY
        kustomize.toolkit.fluxcd.io/namespace: flux-system
      name: app
      namespace: flux-system
    spec:
      components:
      - ../p
      path: ./app
      sourceRef:
        kind: GitRepository
        name: flux-system
  of: Kustomization flux-system/ENTRY
- object:
    apiVersion: v1
    kind: ConfigMap
    metadata:
      creationTimestamp: null
      labels:
        kustomize.toolkit.fluxcd.io/name: app
        kustomize.toolkit.fluxcd.io/namespace: flux-system
      name: a
      namespace: _placeholder
  of: Kustomization flux-system/app
