name: cloudflared
source: github.com/cloudflare/cloudflared
controllers:
  - images: [cloudflared]
    names: [cloudflared]
    drill: Stop
    why: it would send real requests to the drill
---
image: cloudflare/cloudflared
want:
  drill: has 0 replicas
