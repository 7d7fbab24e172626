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
image: example.com/kubevirt/virt-operator:1.0
want:
  installs: kubevirt.io
