objects:
- object:
    apiVersion: kustomize.toolkit.fluxcd.io/v1
    kind: Kustomization
    metadata:
      creationTimestamp: null
      labels:
        kustomize.toolkit.fluxcd.io/name: ENTRY
        kustomize.toolkit.fluxcd.io/namespace: flux-system
      name: a
      namespace: flux-system
    spec:
      interval: 1h
      path: /app/
      prune: true
      sourceRef:
        kind: GitRepository
        name: flux-system
  of: Kustomization flux-system/ENTRY
- object:
    apiVersion: kustomize.toolkit.fluxcd.io/v1
    kind: Kustomization
    metadata:
      creationTimestamp: null
      labels:
        kustomize.toolkit.fluxcd.io/name: ENTRY
        kustomize.toolkit.fluxcd.io/namespace: flux-system
      name: b
      namespace: flux-system
    spec:
      interval: 1h
      path: ../b
      prune: true
      sourceRef:
        kind: GitRepository
        name: flux-system
  of: Kustomization flux-system/ENTRY
- object:
    apiVersion: kustomize.toolkit.fluxcd.io/v1
    kind: Kustomization
    metadata:
      creationTimestamp: null
      labels:
        kustomize.toolkit.fluxcd.io/name: ENTRY
        kustomize.toolkit.fluxcd.io/namespace: flux-system
      name: c
      namespace: flux-system
    spec:
      interval: 1h
      path: ./app/../c/.
      prune: true
      sourceRef:
        kind: GitRepository
        name: flux-system
  of: Kustomization flux-system/ENTRY
- object:
    apiVersion: v1
    data:
      a: b
    kind: ConfigMap
    metadata:
      creationTimestamp: null
      labels:
        kustomize.toolkit.fluxcd.io/name: a
        kustomize.toolkit.fluxcd.io/namespace: flux-system
      name: a
      namespace: x
  of: Kustomization flux-system/a
- object:
    apiVersion: v1
    data:
      a: b
    kind: ConfigMap
    metadata:
      creationTimestamp: null
      labels:
        kustomize.toolkit.fluxcd.io/name: b
        kustomize.toolkit.fluxcd.io/namespace: flux-system
      name: b
      namespace: x
  of: Kustomization flux-system/b
- object:
    apiVersion: v1
    data:
      a: b
    kind: ConfigMap
    metadata:
      creationTimestamp: null
      labels:
        kustomize.toolkit.fluxcd.io/name: c
        kustomize.toolkit.fluxcd.io/namespace: flux-system
      name: c
      namespace: x
  of: Kustomization flux-system/c
