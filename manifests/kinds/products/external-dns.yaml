name: external-dns
source: github.com/kubernetes-sigs/external-dns
controllers:
  - images: [external-dns]
    names: [external-dns]
    handles: ["*.externaldns.k8s.io"]
    flags: [[--source], [--provider, --registry, --txt-owner-id, --txt-prefix]]
    drill: Stop
    why: it would point DNS names at the drill
---
image: example.com/external-dns:1.0
want:
  drill: has 0 replicas
