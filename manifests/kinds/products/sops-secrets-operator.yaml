name: sops-secrets-operator
source: github.com/isindir/sops-secrets-operator, commit 2cfc1e0a (June 2026); only the kind and its fields were checked
kinds:
  - match: [SopsSecret.isindir.github.com]
    copiesContent: true
    creates:
      - {kind: Secret, names: ["{spec.secretTemplates.name}", "{metadata.name}"]}
---
object:
  apiVersion: isindir.github.com/v1alpha3
  kind: SopsSecret
  spec: {secretTemplates: [{name: db}]}
want:
  createsSecret: db
