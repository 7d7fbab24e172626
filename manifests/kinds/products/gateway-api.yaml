name: Gateway API
source: github.com/kubernetes-sigs/gateway-api
# The health of routes is code, in manifests/health/known.go.
kinds:
  - match: [GatewayClass.gateway.networking.k8s.io]
    health: {conditions: [Accepted]}
  - match: [Gateway.gateway.networking.k8s.io]
    health: {conditions: [Accepted, Programmed]}
    drill: {procedure: gateway}
---
object:
  apiVersion: gateway.networking.k8s.io/v1
  kind: Gateway
  spec: {addresses: [{value: 192.0.2.1}]}
  status: {conditions: [{type: Accepted, status: "True"}, {type: Programmed, status: "False"}]}
want:
  health: 'Progressing: it is not Programmed'
  drill: loses spec.addresses
