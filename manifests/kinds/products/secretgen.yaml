name: secretgen-controller
source: github.com/carvel-dev/secretgen-controller, commit e28a2435 (February 2024); only kinds were checked
kinds:
  - match:
      - Password.secretgen.k14s.io
      - Certificate.secretgen.k14s.io
      - RSAKey.secretgen.k14s.io
      - SSHKey.secretgen.k14s.io
      - SecretImport.secretgen.carvel.dev
    creates:
      - {kind: Secret, names: ["{metadata.name}"]}
  - match: ["*.secretgen.k14s.io"]
    harmless: true
    mistakes:
      - rule: generated-value
        note: true
        when: "true"
        message: generates another value in each new cluster
        fix: If anything outside depends on it, add its Secret to spec.keptSecrets of a RecoveryPlan.
        unlessKept: true
---
object: {apiVersion: secretgen.k14s.io/v1alpha1, kind: Password}
want:
  createsSecret: example
---
object: {apiVersion: secretgen.k14s.io/v1alpha1, kind: RSAKey}
want:
  mistakes: generates another value in each new cluster
