name: Secrets Store CSI Driver
source: github.com/kubernetes-sigs/secrets-store-csi-driver
ephemeralDrivers: [secrets-store.csi.k8s.io]
controllers:
  - images: [secrets-store-csi-driver*]
    drill: Run
    why: it only reads in a drill; add its secret stores to spec.drill.egress of the plan
kinds:
  - match: [SecretProviderClass.secrets-store.csi.x-k8s.io]
    creates:
      - {kind: Secret, names: ["{spec.secretObjects.secretName}"], unordered: true}
---
image: example.com/secrets-store-csi-driver:1.0
want:
  drill: runs unchanged
