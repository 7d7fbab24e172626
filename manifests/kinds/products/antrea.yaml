name: Antrea
source: github.com/antrea-io/antrea
kinds:
  # These policies are evaluated before the NetworkPolicies of a drill.
  - match: [NetworkPolicy.crd.antrea.io, ClusterNetworkPolicy.crd.antrea.io]
    drill:
      when: "!openEgress"
      rule: Egress
      why: it would override the drill's own policies
      change: allows no connections outside the cluster
      # A rule stays if it denies, leaves the decision to NetworkPolicies, or only selects pods and nodes.
      filter:
        fields: [spec.egress]
        keep: >-
          value.?action.orValue('').lowerAscii() in ['drop', 'reject', 'pass'] ||
          size(value.?to.orValue([])) > 0 && value.to.all(peer, size(peer) > 0 &&
            peer.all(field, field in ['namespaces', 'podSelector', 'namespaceSelector', 'nodeSelector', 'serviceAccount']))
      then:
        - when: "!has(spec.ingress) && !has(spec.egress)"
          omit: true
          why: "it allows connections outside the cluster: it would override the drill's own policies"
---
object:
  apiVersion: crd.antrea.io/v1beta1
  kind: NetworkPolicy
  spec: {egress: [{action: Allow, to: [{ipBlock: {cidr: 0.0.0.0/0}}]}]}
want:
  drill: is omitted
---
object:
  apiVersion: crd.antrea.io/v1beta1
  kind: NetworkPolicy
  spec: {egress: [{action: Allow, to: [{fqdn: example.com}]}, {action: Allow, to: [{podSelector: {}}]}, {action: Drop}]}
want:
  drilled: 'spec: {egress: [{action: Allow, to: [{podSelector: {}}]}, {action: Drop}]}'
