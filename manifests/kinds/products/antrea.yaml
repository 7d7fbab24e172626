name: Antrea
source: github.com/antrea-io/antrea
kinds:
  - match: [NetworkPolicy.crd.antrea.io, ClusterNetworkPolicy.crd.antrea.io]
    drill: {procedure: adminPolicy}
---
object:
  apiVersion: crd.antrea.io/v1beta1
  kind: NetworkPolicy
  spec: {egress: [{action: Allow, to: [{ipBlock: {cidr: 0.0.0.0/0}}]}]}
want:
  drill: is omitted
