name: Traefik
source: doc.traefik.io/traefik
kinds:
  - match:
      - IngressRoute.traefik.io
      - Middleware.traefik.io
      - IngressRoute.traefik.containo.us
      - Middleware.traefik.containo.us
    noPods: true
  - match: ["IngressRoute*.traefik.io", "IngressRoute*.traefik.containo.us"]
    hosts: spec.routes.match
    hostPattern: (?:^|[^!])\bHost(?:SNI)?\([`"]([^`"]+)
  - match: ["*.traefik.io"]
    harmless: true
---
object:
  apiVersion: traefik.io/v1alpha1
  kind: IngressRoute
  spec: {routes: [{match: "Host(`a.example.com`) || Host(`b.example.com`) && PathPrefix(`/c`)"}, {match: "!Host(`d.example.com`)"}]}
want:
  serves: a.example.com, b.example.com
