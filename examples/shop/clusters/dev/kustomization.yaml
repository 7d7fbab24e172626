apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
  - flux-system/gotk-sync.yaml
  - shop.yaml
commonAnnotations:
  refloat.dev/lint-ignore: missing-definition   # this example does not install Flux
