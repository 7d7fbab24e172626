name: Network Policy API
source: github.com/kubernetes-sigs/network-policy-api
kinds:
  - match: [AdminNetworkPolicy.policy.networking.k8s.io, ClusterNetworkPolicy.policy.networking.k8s.io]
    drill: {procedure: adminPolicy}
---
object:
  apiVersion: policy.networking.k8s.io/v1alpha1
  kind: AdminNetworkPolicy
  spec: {egress: [{action: Allow, to: [{networks: [0.0.0.0/0]}]}]}
want:
  drill: is omitted
