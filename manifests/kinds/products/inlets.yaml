name: inlets
source: github.com/inlets/inlets-pro
controllers:
  - images: [inlets-pro, inlets-operator]
    drill: Stop
    why: it would send real requests to the drill
---
image: ghcr.io/inlets/inlets-pro
want:
  drill: has 0 replicas
---
image: ghcr.io/inlets/inlets-operator
want:
  drill: has 0 replicas
