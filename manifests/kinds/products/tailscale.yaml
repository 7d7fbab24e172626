name: Tailscale
source: github.com/tailscale/tailscale, v1.102.3
# The proxy for a Service that leads into the tailnet is a device, too.
exposingAnnotations: [tailscale.com/expose, tailscale.com/tailnet-fqdn, tailscale.com/tailnet-ip]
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
  - match: [Connector.tailscale.com]
    health: {conditions: [ConnectorReady]}
  - match: [ProxyGroup.tailscale.com]
    health: {conditions: [ProxyGroupReady]}
  - match: [Recorder.tailscale.com]
    health: {conditions: [RecorderReady]}
  - match: [ProxyClass.tailscale.com]
    health: {conditions: [ProxyClassReady]}
  # If a device stays, the next one gets a name that ends in -1.
  - match: [Connector.tailscale.com, ProxyGroup.tailscale.com, Recorder.tailscale.com]
    external: {type: Device, id: "{spec.hostname}"}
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
---
object:
  apiVersion: tailscale.com/v1alpha1
  kind: Connector
  spec: {hostname: router}
  status: {conditions: [{type: ConnectorReady, status: "False"}]}
want:
  health: 'Progressing: it is not ConnectorReady'
  external: 'Device router: deleted'
