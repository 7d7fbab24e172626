name: Doppler
source: github.com/DopplerHQ/kubernetes-operator, commit bdec485 (after v1.7.1)
kinds:
  - match: [DopplerSecret.secrets.doppler.com]
    creates:
      - {kind: Secret, names: ["{spec.managedSecret.name}"], namespaces: ["{spec.managedSecret.namespace}"]}
---
object:
  apiVersion: secrets.doppler.com/v1alpha1
  kind: DopplerSecret
  spec: {managedSecret: {name: db}}
want:
  createsSecret: db
---
object:
  apiVersion: secrets.doppler.com/v1alpha1
  kind: DopplerSecret
  metadata: {namespace: doppler-operator-system}
  spec: {managedSecret: {name: db, namespace: shop}}
want:
  createsSecret: shop/db
