name: Infisical
source: infisical.com/docs
kinds:
  - match: [InfisicalSecret.secrets.infisical.com]
    creates:
      - {kind: Secret, names: ["{spec.managedSecretReference.secretName}", "{metadata.name}"]}
---
object:
  apiVersion: secrets.infisical.com/v1alpha1
  kind: InfisicalSecret
  spec: {managedSecretReference: {secretName: db}}
want:
  createsSecret: db
