name: Doppler
source: github.com/DopplerHQ/kubernetes-operator
kinds:
  - match: [DopplerSecret.secrets.doppler.com]
    creates:
      - {kind: Secret, names: ["{spec.managedSecret.name}", "{metadata.name}"]}
---
object:
  apiVersion: secrets.doppler.com/v1alpha1
  kind: DopplerSecret
  spec: {managedSecret: {name: db}}
want:
  createsSecret: db
