name: Submariner
source: github.com/submariner-io
controllers:
  - images: [submariner-*, lighthouse-agent, lighthouse-coredns]
    names: [submariner-operator, submariner-gateway, submariner-routeagent, submariner-lighthouse-agent]
    handles: ["*.submariner.io"]
    drill: Stop
    why: it would connect the drill to the mesh of the real cluster
kinds:
  - match: ["*.submariner.io", "*.*.submariner.io"]
    drill:
      omit: true
      rule: Announcement
      why: it would connect the drill to the mesh of the real cluster
---
object: {apiVersion: submariner.io/v1alpha1, kind: Broker}
want:
  drill: is omitted
---
image: quay.io/submariner/submariner-operator
want:
  drill: has 0 replicas
