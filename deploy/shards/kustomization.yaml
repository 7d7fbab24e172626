# The rights for shards. docs/scale.md describes their Deployments, which the chart creates.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
  - policy.yaml
  - rights.yaml
