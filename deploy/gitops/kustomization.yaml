# Allows Refloat to suspend the Flux and Argo CD objects that apply the manifests of its clusters.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
  - policy.yaml
  - rights.yaml
