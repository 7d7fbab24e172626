name: KubeVirt
source: github.com/kubevirt
controllers:
  - images: ["*kubevirt/virt-operator*"]
    installsCRDs: [kubevirt.io]
  - images: ["*kubevirt/cdi-operator*"]
    installsCRDs: [cdi.kubevirt.io]
kinds:
  - match: [DataVolume.cdi.kubevirt.io]
    creates:
      - {kind: PersistentVolumeClaim, names: ["{metadata.name}"], unordered: true}
---
image: quay.io/kubevirt/virt-operator
want:
  installs: kubevirt.io
