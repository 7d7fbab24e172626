name: MetalLB
ran: 0.16.2, without its speaker
source: github.com/metallb/metallb, commit 7938d3f8 (July 2026); only the kinds of metallb.io were checked
addressAnnotations: [metallb.io/loadBalancerIPs, metallb.universe.tf/loadBalancerIPs]
controllers:
  - images: [metallb/controller]
    handles: ["*.metallb.io"]
    creates:
      # The key with which the speakers talk to each other.
      - kind: Secret
        each: [spec.template.spec.containers.env]
        when: item.?name.orValue('') == 'METALLB_ML_SECRET_NAME'
        names: ["{value}"]
kinds:
  - match: ["*.metallb.io"]
    health: {needsNoStatus: true} # only a pool has one, which counts its addresses
  - match: ["*.metallb.io", "*.frrk8s.metallb.io"]
    drill:
      omit: true
      rule: Announcement
      why: it would announce the drill's addresses in the real network
drillSteps:
  # Old versions read their addresses and peers from this ConfigMap.
  - match: [ConfigMap]
    when: object.?metadata.?namespace.orValue('') == 'metallb-system' && object.?metadata.?name.orValue('') == 'config'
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
---
object: {apiVersion: v1, kind: ConfigMap, metadata: {namespace: metallb-system, name: config}}
want:
  drill: is omitted
---
object: {apiVersion: metallb.io/v1beta1, kind: L2Advertisement}
want:
  health: Healthy
