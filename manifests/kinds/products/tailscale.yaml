name: Tailscale
source: github.com/tailscale/tailscale
controllers:
  - images: [tailscale, tailscale/*]
    names: [tailscale-operator]
    handles: ["*.tailscale.com"]
    drill: Stop
    why: it would send real requests to the drill
---
image: example.com/tailscale:1.0
want:
  drill: has 0 replicas
