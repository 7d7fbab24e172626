name: external-dns
source: github.com/kubernetes-sigs/external-dns, commit 2bf1bf8a (August 2026); only the image was checked
hostAnnotations: [external-dns.alpha.kubernetes.io/hostname]
controllers:
  - images: [external-dns]
    names: [external-dns]
    handles: ["*.externaldns.k8s.io"]
    flags: [[--source], [--provider, --registry, --txt-owner-id, --txt-prefix]]
    drill: Stop
    why: it would point DNS names at the drill
---
image: registry.k8s.io/external-dns/external-dns
want:
  drill: has 0 replicas
