# Refloat for every namespace of a management cluster: kubectl apply -k deploy/
# For one namespace only: kubectl apply -k deploy/one-namespace/
# Set the image that you built: kustomize edit set image refloat=REGISTRY/refloat:TAG
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
  - ../api/v1beta1/crds
  - ../api/v1beta1/admission
  - access
  - everywhere
  - controller
