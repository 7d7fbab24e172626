name: Calico
source: github.com/projectcalico/calico
nodeDirectories: [/var/lib/calico]
controllers:
  - images: [calico/*]
    drill: RunWithEgress
    why: pods need it for their network or volumes; its volumes are deleted with the drill
  - images: ["*tigera/operator*"]
    installsCRDs: [operator.tigera.io, crd.projectcalico.org]
kinds:
  - match:
      - NetworkPolicy.projectcalico.org
      - GlobalNetworkPolicy.projectcalico.org
      - NetworkPolicy.crd.projectcalico.org
      - GlobalNetworkPolicy.crd.projectcalico.org
    drill: {procedure: calicoPolicy}
  - match:
      - NetworkSet.projectcalico.org
      - GlobalNetworkSet.projectcalico.org
      - NetworkSet.crd.projectcalico.org
      - GlobalNetworkSet.crd.projectcalico.org
    drill: {procedure: outsideSet}
  - match:
      - BGPPeer.projectcalico.org
      - BGPConfiguration.projectcalico.org
      - BGPFilter.projectcalico.org
      - BGPPeer.crd.projectcalico.org
      - BGPConfiguration.crd.projectcalico.org
      - BGPFilter.crd.projectcalico.org
    drill:
      omit: true
      rule: Announcement
      why: it would announce the drill's addresses in the real network
  - match:
      - IPAMBlock.crd.projectcalico.org
      - IPAMHandle.crd.projectcalico.org
      - IPAMConfig.crd.projectcalico.org
      - BlockAffinity.crd.projectcalico.org
      - ClusterInformation.crd.projectcalico.org
    record: a record of the network plugin
---
image: quay.io/tigera/operator
want:
  installs: operator.tigera.io
---
object: {apiVersion: projectcalico.org/v3, kind: BGPPeer}
want:
  drill: is omitted
---
image: quay.io/calico/node
want:
  drill: runs unchanged
  egress: open
