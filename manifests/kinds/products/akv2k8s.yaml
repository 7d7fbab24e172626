name: Azure Key Vault to Kubernetes
source: github.com/SparebankenVest/azure-key-vault-to-kubernetes, commit 4d59110a (July 2026)
kinds:
  - match: [AzureKeyVaultSecret.spv.no]
    creates:
      - {kind: Secret, names: ["{spec.output.secret.name}"]}
      - {kind: ConfigMap, names: ["{spec.output.configMap.name}"]}
---
object:
  apiVersion: spv.no/v2beta1
  kind: AzureKeyVaultSecret
  spec: {output: {secret: {name: db}}}
want:
  createsSecret: db
