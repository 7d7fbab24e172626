name: trust-manager
ran: 0.25.0
source: github.com/cert-manager/trust-manager v0.25.0
controllers:
  - images: [trust-manager]
    handles: [Bundle.trust.cert-manager.io]
kinds:
  - match: [Bundle.trust.cert-manager.io]
    harmless: true
    health: {conditions: [Synced]}
    creates:
      - {kind: Secret, names: ["{metadata.name}"], namespaces: ["*"]}
      - {kind: ConfigMap, names: ["{metadata.name}"], namespaces: ["*"]}
---
object:
  apiVersion: trust.cert-manager.io/v1alpha1
  kind: Bundle
  status: {conditions: [{type: Synced, status: "True"}]}
want:
  health: Healthy
  createsSecret: example
  drill: is unchanged
