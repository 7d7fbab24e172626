name: cloudflared
source: github.com/cloudflare/cloudflared
loadBalancers: {ingressClasses: [cloudflare-tunnel]}
controllers:
  - images: [cloudflared]
    names: [cloudflared]
    drill: Stop
    why: it would send real requests to the drill
---
image: cloudflare/cloudflared
want:
  drill: has 0 replicas
---
object: {apiVersion: networking.k8s.io/v1, kind: Ingress, spec: {ingressClassName: cloudflare-tunnel}}
want:
  drill: gets a class without a controller
