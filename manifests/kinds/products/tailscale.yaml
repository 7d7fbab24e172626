name: Tailscale
source: github.com/tailscale/tailscale
loadBalancers: {controllers: [tailscale.com/], ingressClasses: [tailscale]}
controllers:
  - images: [tailscale, tailscale/*]
    names: [tailscale-operator]
    handles: ["*.tailscale.com"]
    drill: Stop
    why: it would send real requests to the drill
kinds:
  - match: ["*.tailscale.com"]
    drill:
      omit: true
      rule: Announcement
      why: it would send real requests to the drill
---
image: tailscale/k8s-operator
want:
  drill: has 0 replicas
---
object: {apiVersion: tailscale.com/v1alpha1, kind: Connector}
want:
  drill: is omitted
---
object: {apiVersion: networking.k8s.io/v1, kind: Ingress, spec: {ingressClassName: tailscale}}
want:
  drill: gets a class without a controller
