name: kube-router
source: github.com/cloudnativelabs/kube-router
peeringFlags: [--peer-router-ips, --peer-router-asns]
drillSteps:
  # These annotations configure BGP peers and routes.
  - match: ["*.*"]
    filter:
      fields: [metadata.annotations]
      keep: >-
        !['kube-router.io/peer.', 'kube-router.io/service.advertise.', 'kube-router.io/node.bgp.'].exists(prefix,
          key.startsWith(prefix))
    rule: Announcement
    why: it would announce the drill's addresses in the real network
---
object: {apiVersion: v1, kind: Node, metadata: {annotations: {kube-router.io/node.bgp.customimportreject: 192.0.2.0/24, team: shop}}}
want:
  drilled: 'metadata: {namespace: shop, name: example, annotations: {team: shop}}'
  drill: loses kube-router.io/node.bgp.customimportreject
