name: Vault Secrets Operator
source: developer.hashicorp.com/vault/docs
kinds:
  - match:
      - VaultStaticSecret.secrets.hashicorp.com
      - VaultDynamicSecret.secrets.hashicorp.com
      - VaultPKISecret.secrets.hashicorp.com
    creates:
      - {kind: Secret, names: ["{spec.destination.name}", "{metadata.name}"]}
  - match: [VaultAuth.secrets.hashicorp.com]
    mistakes:
      - rule: trusts-old-cluster
        with: [VaultConnection.secrets.hashicorp.com]
        when: >-
          spec.method in ['kubernetes', 'jwt'] && related.exists(c, c.metadata.name == spec.?vaultConnectionRef.orValue('default') &&
          !c.spec.address.matches('^(https?://)?[^/.:]+([.][^/.:]+)?[.]svc\\b|^(https?://)?[^/.:]+([.][^/.:]+:\\d+|:\\d+)?/?$'))
        message: logs in to a Vault that knows the CA and the address of the present cluster
        fix: >-
          Set spec.cluster.ca to Keep and give the cluster a fixed endpoint, or configure Vault again
          from a hub with announce. A token_reviewer_jwt does not survive in either case.
---
object:
  apiVersion: secrets.hashicorp.com/v1beta1
  kind: VaultStaticSecret
  spec: {destination: {name: db}}
want:
  createsSecret: db
---
object:
  apiVersion: secrets.hashicorp.com/v1beta1
  kind: VaultAuth
  spec: {method: kubernetes}
beside:
  - {apiVersion: secrets.hashicorp.com/v1beta1, kind: VaultConnection, metadata: {name: default}, spec: {address: "https://vault.example.com"}}
want:
  mistakes: logs in to a Vault that knows the CA and the address of the present cluster
