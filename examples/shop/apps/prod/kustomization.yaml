apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
  - ../base
replicas:
  - {name: catalog, count: 2}
patches:
  - target: {kind: HelmRelease}
    patch: |
      - {op: add, path: /spec/values/replicas, value: 2}
  - target: {kind: StatefulSet, name: database}
    patch: |
      - {op: replace, path: /spec/volumeClaimTemplates/0/spec/resources/requests/storage, value: 100Gi}
