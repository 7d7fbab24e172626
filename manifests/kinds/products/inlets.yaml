name: inlets
source: github.com/inlets/inlets-pro
controllers:
  - images: [inlets-pro]
    drill: Stop
    why: it would send real requests to the drill
---
image: example.com/inlets-pro:1.0
want:
  drill: has 0 replicas
