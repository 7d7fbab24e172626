name: Traefik
source: doc.traefik.io/traefik
kinds:
  - match:
      - IngressRoute.traefik.io
      - Middleware.traefik.io
      - IngressRoute.traefik.containo.us
      - Middleware.traefik.containo.us
    noPods: true
  - match: ["*.traefik.io"]
    harmless: true
