name: Vault Secrets Operator
source: developer.hashicorp.com/vault/docs
kinds:
  - match:
      - VaultStaticSecret.secrets.hashicorp.com
      - VaultDynamicSecret.secrets.hashicorp.com
      - VaultPKISecret.secrets.hashicorp.com
    creates:
      - {kind: Secret, names: ["{spec.destination.name}", "{metadata.name}"]}
---
object:
  apiVersion: secrets.hashicorp.com/v1beta1
  kind: VaultStaticSecret
  spec: {destination: {name: db}}
want:
  createsSecret: db
