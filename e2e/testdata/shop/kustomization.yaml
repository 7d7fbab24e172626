apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
  - namespace.yaml
  - crd.yaml
  - shop.yaml
  - storage.yaml
  - jobs.yaml
configMapGenerator:
  - name: shop-settings
    namespace: shop
    literals: [currency=EUR, catalogue=spring]
