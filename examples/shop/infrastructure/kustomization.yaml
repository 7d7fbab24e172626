apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
  - cluster.yaml
  - definitions.yaml
  - ingress.yaml
  - monitoring.yaml
  - tenant.yaml
