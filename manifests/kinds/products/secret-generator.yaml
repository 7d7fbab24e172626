name: kubernetes-secret-generator
source: the documentation of github.com/mittwald/kubernetes-secret-generator
kinds:
  - match: [Secret]
    mistakes:
      - rule: generated-value
        note: true
        when: "'secret-generator.v1.mittwald.de/autogenerate' in annotations || 'secret-generator.v1.mittwald.de/type' in annotations"
        message: &message generates another value in each new cluster
        fix: &fix If anything outside depends on it, add its Secret to spec.keptSecrets of a RecoveryPlan.
        unlessKept: true
  - match: ["*.secretgenerator.mittwald.de"]
    harmless: true
    creates:
      - {kind: Secret, names: ["{metadata.name}"]}
    mistakes:
      - {rule: generated-value, note: true, when: "true", message: *message, fix: *fix, unlessKept: true}
---
object:
  apiVersion: v1
  kind: Secret
  metadata: {annotations: {secret-generator.v1.mittwald.de/autogenerate: password}}
want:
  mistakes: generates another value in each new cluster
