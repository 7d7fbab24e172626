name: Sealed Secrets
ran: 0.39.0
source: github.com/bitnami-labs/sealed-secrets, commit 86671a88 (after v0.36.6); only the image and the name of the Secret were checked
# These parts are code:
# - manifests/check/sealedsecrets and manifests/check/lint/sealed.go check that the keys of a plan open each SealedSecret.
# - manifests/drill/credentials.go looks at the keys of the Secret to come.
controllers:
  - name: sealed-secrets
    images: ["*sealed-secrets*", "*sealed-secrets*/*"]
    handles: ["*.bitnami.com"]
    required: true
kinds:
  - match: [SealedSecret.bitnami.com]
    noPods: true
    copiesContent: true
    health: {conditions: [Synced]}
    creates:
      - {kind: Secret, names: ["{metadata.name}"]}
  - match: [SealedSecret.bitnami.com]
    harmless: true
---
object:
  apiVersion: bitnami.com/v1alpha1
  kind: SealedSecret
  spec: {template: {metadata: {name: ignored}}}
  status: {conditions: [{type: Synced, status: "False"}]}
want:
  health: 'Progressing: it is not Synced'
  createsSecret: example
  drill: is unchanged
