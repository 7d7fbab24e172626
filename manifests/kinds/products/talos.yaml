name: Talos Linux
source: github.com/siderolabs/talos, the setting machine.features.kubernetesTalosAPIAccess
platforms:
  - name: Talos
    groups: [talos.dev]
kinds:
  - match: [ServiceAccount.talos.dev]
    creates:
      - {kind: Secret, names: ["{metadata.name}"]}
---
object: {apiVersion: talos.dev/v1alpha1, kind: ServiceAccount}
want:
  createsSecret: example
