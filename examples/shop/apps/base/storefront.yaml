# The public site. Flux replaces ${DOMAIN} with the value in clusters/NAME/shop.yaml.
apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata: {name: storefront}
spec:
  interval: 1h
  chart:
    spec:
      chart: ./examples/shop/charts/service
      sourceRef: {kind: GitRepository, name: flux-system, namespace: flux-system}
  values:
    tag: 5.3.0
    settings: {URL: "https://${DOMAIN}"}
    clients: [{namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: ingress}}}]
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: {name: storefront}
spec:
  ingressClassName: edge
  rules:
    - host: ${DOMAIN}
      http:
        paths:
          - {path: /, pathType: Prefix, backend: {service: {name: storefront, port: {number: 80}}}}
---
apiVersion: monitoring.example.com/v1
kind: HealthCheck
metadata: {name: public}
spec: {url: "https://${DOMAIN}/healthz", intervalSeconds: 10}
