name: ngrok
source: github.com/ngrok/ngrok-operator, commit 024dfe18 (August 2026); only images and kinds were checked
loadBalancers: {controllers: [k8s.ngrok.com/], ingressClasses: [ngrok]}
controllers:
  - images: [ngrok, ngrok-*]
    names: [ngrok-operator]
    handles: ["*.*.k8s.ngrok.com"]
    drill: Stop
    why: it would send real requests to the drill
kinds:
  - match: ["*.*.k8s.ngrok.com"]
    drill:
      omit: true
      rule: Announcement
      why: it would send real requests to the drill
---
image: ngrok/ngrok-operator
want:
  drill: has 0 replicas
---
object: {apiVersion: ngrok.k8s.ngrok.com/v1alpha1, kind: CloudEndpoint}
want:
  drill: is omitted
---
object: {apiVersion: networking.k8s.io/v1, kind: Ingress, spec: {ingressClassName: ngrok}}
want:
  drill: gets a class without a controller
