apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
namespace: shop
resources:
  - catalog.yaml
  - database.yaml
  - services.yaml
  - storefront.yaml
configMapGenerator:
  - name: catalog
    literals: [CURRENCY=EUR, SEASON=spring]
patches:
  # This example does not install Flux.
  - target: {kind: HelmRelease}
    patch: |
      - {op: add, path: /metadata/annotations/refloat.dev~1lint-ignore, value: missing-definition}
