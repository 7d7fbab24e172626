name: Calico
source: github.com/projectcalico/calico
nodeDirectories: [/var/lib/calico]
controllers:
  - images: [calico/*]
    names: [calico, tigera-operator]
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
    drill:
      when: "!openEgress"
      rule: Egress
      why: it would override the drill's own policies
      change: allows no connections outside the cluster
      # A rule stays if it allows nothing, or only selects the API server or pods.
      filter:
        fields: [spec.egress]
        keep: >-
          value.?action.orValue('').lowerAscii() in ['deny', 'log'] ||
          value.?destination.orValue({}) == {'services': {'namespace': 'default', 'name': 'kubernetes'}} ||
          has(value.destination) &&
            value.destination.all(field, field in ['selector', 'namespaceSelector', 'serviceAccounts', 'ports', 'notPorts', 'notSelector']) &&
            value.destination.exists(field, field in ['selector', 'namespaceSelector', 'serviceAccounts'] && size(value.destination[field]) > 0)
      # Without spec.types, a policy that has lost its rules would apply to incoming connections.
      then:
        - when: "!has(spec.types) && has(spec.ingress)"
          set: {spec: {types: [Egress, Ingress]}}
        - when: "!has(spec.types)"
          set: {spec: {types: [Egress]}}
  - match:
      - NetworkSet.projectcalico.org
      - GlobalNetworkSet.projectcalico.org
      - NetworkSet.crd.projectcalico.org
      - GlobalNetworkSet.crd.projectcalico.org
    drill:
      when: "!openEgress"
      omit: true
      rule: Egress
      why: "it allows addresses outside the cluster: it would override the drill's own policies"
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
---
object:
  apiVersion: projectcalico.org/v3
  kind: NetworkPolicy
  spec:
    egress:
      - {action: Allow, destination: {services: {namespace: default, name: kubernetes}}}
      - {action: Allow, destination: {services: {namespace: shop, name: payments}}}
      - {action: Allow, destination: {selector: "", ports: [443]}}
want:
  drill: allows no connections outside the cluster
  drilled: 'spec: {types: [Egress], egress: [{action: Allow, destination: {services: {namespace: default, name: kubernetes}}}]}'
---
object: {apiVersion: projectcalico.org/v3, kind: NetworkSet, spec: {nets: [0.0.0.0/0]}}
want:
  drill: is omitted
