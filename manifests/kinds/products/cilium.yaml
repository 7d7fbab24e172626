name: Cilium
source: github.com/cilium/cilium
# These parts are code:
# - manifests/drill/announce.go omits the Secrets of a cluster mesh.
addressAnnotations: [io.cilium/lb-ipam-ips, lbipam.cilium.io/ips]
controllers:
  - images: [cilium/cilium, cilium/operator-*]
    names: [cilium-operator]
    drill: RunWithEgress
    why: pods need it for their network or volumes; its volumes are deleted with the drill
  - images: ["*cilium/operator*"]
    installsCRDs: [cilium.io]
    needsAtStart:
      crd: gatewayclasses.gateway.networking.k8s.io
      kind: GatewayClass
      field: spec.gatewayClassName
      value: cilium
kinds:
  - match: [CiliumNetworkPolicy.cilium.io, CiliumClusterwideNetworkPolicy.cilium.io]
    drill: {procedure: ciliumPolicy}
  - match:
      - CiliumLoadBalancerIPPool.cilium.io
      - CiliumL2AnnouncementPolicy.cilium.io
      - CiliumEgressGatewayPolicy.cilium.io
      - CiliumBGP*.cilium.io
    drill:
      omit: true
      rule: Announcement
      why: it would announce the drill's addresses in the real network
  - match:
      - CiliumIdentity.cilium.io
      - CiliumNode.cilium.io
      - CiliumEndpoint.cilium.io
      - CiliumEndpointSlice.cilium.io
    record: a record of the network plugin
  - match: [CiliumNetworkPolicy.cilium.io]
    noPods: true
---
image: quay.io/cilium/operator-generic
want:
  drill: runs unchanged
  installs: cilium.io
---
object: {apiVersion: cilium.io/v2, kind: CiliumBGPClusterConfig}
want:
  drill: is omitted
