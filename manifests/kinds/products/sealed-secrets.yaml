name: Sealed Secrets
source: github.com/bitnami-labs/sealed-secrets
controllers:
  - name: sealed-secrets
    images: ["*sealed-secrets*", "*sealed-secrets*/*"]
    handles: ["*.bitnami.com"]
    required: true
kinds:
  - match: [SealedSecret.bitnami.com]
    health: {conditions: [Synced]}
    drill: {procedure: secretToCome}
    creates:
      - {kind: Secret, names: ["{spec.template.metadata.name}", "{metadata.name}"]}
---
object:
  apiVersion: bitnami.com/v1alpha1
  kind: SealedSecret
  status: {conditions: [{type: Synced, status: "False"}]}
want:
  health: 'Progressing: it is not Synced'
  createsSecret: example
  drill: is unchanged
