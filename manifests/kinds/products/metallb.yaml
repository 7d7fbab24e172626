name: MetalLB
source: github.com/metallb/metallb, commit 7938d3f8 (July 2026); only the kinds of metallb.io were checked
# These parts are code:
# - manifests/drill/announce.go omits the ConfigMap of old versions.
addressAnnotations: [metallb.io/loadBalancerIPs, metallb.universe.tf/loadBalancerIPs]
kinds:
  - match: ["*.metallb.io", "*.frrk8s.metallb.io"]
    drill:
      omit: true
      rule: Announcement
      why: it would announce the drill's addresses in the real network
---
object: {apiVersion: metallb.io/v1beta1, kind: IPAddressPool}
want:
  drill: is omitted
---
object: {apiVersion: metallb.io/v1beta1, kind: Unlisted}
want:
  drill: is omitted
