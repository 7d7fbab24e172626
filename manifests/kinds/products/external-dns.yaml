name: external-dns
ran: 0.22.0
source: github.com/kubernetes-sigs/external-dns, v0.22.0
# v0.22.0 changed the default prefix.
hostAnnotations:
  - external-dns.kubernetes.io/hostname
  - external-dns.kubernetes.io/internal-hostname
  - external-dns.alpha.kubernetes.io/hostname
  - external-dns.alpha.kubernetes.io/internal-hostname
controllers:
  - images: [external-dns]
    names: [external-dns]
    handles: ["*.externaldns.k8s.io"]
    flags: [[--source], [--provider, --registry, --txt-owner-id, --txt-prefix]]
    dns:
      owner: {name: --txt-owner-id, env: EXTERNAL_DNS_TXT_OWNER_ID, default: default}
      interval: {name: --interval, env: EXTERNAL_DNS_INTERVAL, default: 1m}
      policy: {name: --policy, env: EXTERNAL_DNS_POLICY, default: sync}
      deletes: sync
    drill: Stop
    why: it would point DNS names at the drill
kinds:
  - match: [DNSEndpoint.externaldns.k8s.io]
    hosts: spec.endpoints.dnsName
    servesIf: "false"
    external: {type: DNSName, id: "{spec.endpoints.dnsName}"}
---
image: registry.k8s.io/external-dns/external-dns
want:
  drill: has 0 replicas
---
object:
  apiVersion: externaldns.k8s.io/v1alpha1
  kind: DNSEndpoint
  spec: {endpoints: [{dnsName: shop.example.com}]}
want:
  external: 'DNSName shop.example.com: deleted'
