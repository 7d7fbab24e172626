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
      - ../part
      namePrefix: p-
      patches:
      - patch: "- op: add\n  path: /spec/a\n  value: true"
        target:
          kind: Thing
      path: ./app
      sourceRef:
        kind: GitRepository
        name: flux-system
  of: Kustomization flux-system/ENTRY
- object:
    apiVersion: example.com/v1
    kind: Thing
    metadata:
      annotations:
        part: x
        v: '1.3'
      creationTimestamp: null
      labels:
        kustomize.toolkit.fluxcd.io/name: app
        kustomize.toolkit.fluxcd.io/namespace: flux-system
      name: p-a
    spec:
      a: true
  of: Kustomization flux-system/app
