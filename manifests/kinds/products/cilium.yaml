name: Cilium
source: github.com/cilium/cilium
addressAnnotations: [io.cilium/lb-ipam-ips, lbipam.cilium.io/ips]
createsGatewayClasses: [cilium]
controllers:
  - images: [cilium/cilium, cilium/operator-*]
    names: [cilium, cilium-operator]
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
    drill:
      when: "!openEgress"
      rule: Egress
      why: it would override the drill's own policies
      change: allows no connections outside the cluster
      # A rule without peers allows all destinations. An unknown field counts as a peer outside of the cluster.
      filter:
        fields: [spec.egress, specs.egress]
        keep: >-
          value.exists(field, field in ['toEndpoints', 'toNodes', 'toEntities']) &&
          value.all(field, field in ['toEndpoints', 'toNodes', 'toEntities', 'toPorts', 'icmps', 'authentication', 'toRequires']) &&
          value.?toEntities.orValue([]).all(entity, entity.lowerAscii() in
            ['cluster', 'host', 'remote-node', 'kube-apiserver', 'health', 'init', 'unmanaged', 'ingress', 'none'])
      # Cilium rejects a spec without rules.
      then:
        - filter:
            fields: [specs]
            keep: value.exists(field, field in ['ingress', 'ingressDeny', 'egress', 'egressDeny'])
        - when: "!spec.exists(field, field in ['ingress', 'ingressDeny', 'egress', 'egressDeny'])"
          remove: [spec]
        - when: "!has(object.spec) && !has(object.specs)"
          omit: true
          why: "it allows connections outside the cluster: it would override the drill's own policies"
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
drillSteps:
  # These Secrets contain the addresses of the other clusters of a mesh. The pods run without them.
  - match: [Secret, SealedSecret.bitnami.com, ExternalSecret.external-secrets.io]
    when: >-
      [object.?metadata.?name.orValue(''), spec.?target.?name.orValue('')].exists(name,
        name in ['cilium-clustermesh', 'cilium-kvstoremesh'])
    omit: true
    rule: Announcement
    why: it would connect the drill to the mesh of the real cluster
---
image: quay.io/cilium/operator-generic
want:
  drill: runs unchanged
  installs: cilium.io
---
object: {apiVersion: cilium.io/v2, kind: CiliumBGPClusterConfig}
want:
  drill: is omitted
---
object:
  apiVersion: cilium.io/v2
  kind: CiliumNetworkPolicy
  spec: {egress: [{toEntities: [world]}]}
  specs: [{egress: [{toFQDNs: [{matchName: example.com}]}]}, {egress: [{toEndpoints: [{}]}, {toCIDR: [0.0.0.0/0]}]}]
want:
  drill: allows no connections outside the cluster
  drilled: '{spec: null, specs: [{egress: [{toEndpoints: [{}]}]}]}'
---
object: {apiVersion: v1, kind: Secret, metadata: {name: cilium-clustermesh}}
want:
  drill: is omitted
