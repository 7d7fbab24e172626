namespace: flux-system
resources:
  - ../../../vendor/source-controller/crd
  - ../../../vendor/source-controller/manager
  - ../../../vendor/kustomize-controller/crd
  - ../../../vendor/kustomize-controller/manager
  - sync.yaml
  - git.yaml
images:
  - {name: fluxcd/source-controller, newName: example.com/source-controller, newTag: "1"}
  - {name: fluxcd/kustomize-controller, newName: example.com/kustomize-controller, newTag: "1"}
# Without these, the controllers wait much longer than the test needs.
patches:
  - target: {kind: Deployment, name: .*-controller}
    patch: |
      - {op: add, path: /spec/template/spec/containers/0/args/-, value: --requeue-dependency=1s}
      - {op: add, path: /spec/template/spec/containers/0/args/-, value: --max-retry-delay=2s}
