name: sops-secrets-operator
source: github.com/isindir/sops-secrets-operator
kinds:
  - match: [SopsSecret.isindir.github.com]
    creates:
      - {kind: Secret, names: ["{spec.secretTemplates.name}", "{metadata.name}"]}
---
object:
  apiVersion: isindir.github.com/v1alpha3
  kind: SopsSecret
  spec: {secretTemplates: [{name: db}]}
want:
  createsSecret: db
