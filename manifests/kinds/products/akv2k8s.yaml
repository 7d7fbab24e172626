name: Azure Key Vault to Kubernetes
source: akv2k8s.io
kinds:
  - match: [AzureKeyVaultSecret.spv.no]
    creates:
      - {kind: Secret, names: ["{spec.output.secret.name}", "{metadata.name}"]}
---
object:
  apiVersion: spv.no/v2beta1
  kind: AzureKeyVaultSecret
  spec: {output: {secret: {name: db}}}
want:
  createsSecret: db
