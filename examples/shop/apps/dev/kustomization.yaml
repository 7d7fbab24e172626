apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
namespace: shop
resources:
  - ../base
  - testing.yaml
patches:
  - target: {kind: HelmRelease, name: payments}
    patch: |
      - {op: replace, path: /spec/values/settings/MODE, value: test}
  # Refloat refuses to delete a cluster with data, unless the data is marked as disposable.
  - target: {kind: StatefulSet, name: database}
    patch: |
      - op: add
        path: /spec/volumeClaimTemplates/0/metadata/annotations
        value: {refloat.dev/disposable: test data}
