name: MetalLB
source: github.com/metallb/metallb
addressAnnotations: [metallb.io/loadBalancerIPs, metallb.universe.tf/loadBalancerIPs]
kinds:
  - match:
      - BGPPeer.metallb.io
      - BGPAdvertisement.metallb.io
      - L2Advertisement.metallb.io
      - IPAddressPool.metallb.io
      - AddressPool.metallb.io
      - FRRConfiguration.frrk8s.metallb.io
    drill:
      omit: true
      rule: Announcement
      why: it would announce the drill's addresses in the real network
---
object: {apiVersion: metallb.io/v1beta1, kind: IPAddressPool}
want:
  drill: is omitted
