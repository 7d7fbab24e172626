name: Gateway API
source: github.com/kubernetes-sigs/gateway-api
# These parts are code:
# - manifests/health/known.go has the health of routes.
# - manifests/lint/references.go finds the objects that Gateways and routes need.
kinds:
  - match: [GatewayClass.gateway.networking.k8s.io]
    health: {conditions: [Accepted]}
  - match: [Gateway.gateway.networking.k8s.io]
    health: {conditions: [Accepted, Programmed]}
    drill: {procedure: gateway}
  - match:
      - Gateway.gateway.networking.k8s.io
      - "*Route.gateway.networking.k8s.io"
      - ReferenceGrant.gateway.networking.k8s.io
      - BackendTLSPolicy.gateway.networking.k8s.io
    noPods: true
---
object:
  apiVersion: gateway.networking.k8s.io/v1
  kind: Gateway
  spec: {addresses: [{value: 192.0.2.1}]}
  status: {conditions: [{type: Accepted, status: "True"}, {type: Programmed, status: "False"}]}
want:
  health: 'Progressing: it is not Programmed'
  drill: loses spec.addresses
