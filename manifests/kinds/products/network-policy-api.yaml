name: Network Policy API
source: github.com/kubernetes-sigs/network-policy-api
kinds:
  # These policies are evaluated before the NetworkPolicies of a drill.
  - match: [AdminNetworkPolicy.policy.networking.k8s.io, ClusterNetworkPolicy.policy.networking.k8s.io]
    drill:
      when: "!openEgress"
      rule: Egress
      why: it would override the drill's own policies
      change: allows no connections outside the cluster
      # A rule stays if it denies, leaves the decision to NetworkPolicies, or only selects pods and nodes.
      filter:
        fields: [spec.egress]
        keep: >-
          value.?action.orValue('').lowerAscii() in ['deny', 'pass'] ||
          size(value.?to.orValue([])) > 0 && value.to.all(peer, size(peer) > 0 &&
            peer.all(field, field in ['namespaces', 'pods', 'nodes']))
      then:
        - when: "!has(spec.ingress) && !has(spec.egress)"
          omit: true
          why: "it allows connections outside the cluster: it would override the drill's own policies"
---
object:
  apiVersion: policy.networking.k8s.io/v1alpha1
  kind: AdminNetworkPolicy
  spec: {egress: [{action: Allow, to: [{networks: [0.0.0.0/0]}]}]}
want:
  drill: is omitted
---
object:
  apiVersion: policy.networking.k8s.io/v1alpha1
  kind: AdminNetworkPolicy
  spec: {egress: [{action: Allow, to: [{pods: {}}, {domainNames: [example.com]}]}, {action: Allow, to: [{nodes: {}}]}, {action: Deny}]}
want:
  drill: allows no connections outside the cluster
  drilled: 'spec: {egress: [{action: Allow, to: [{nodes: {}}]}, {action: Deny}]}'
