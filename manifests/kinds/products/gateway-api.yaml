name: Gateway API
source: github.com/kubernetes-sigs/gateway-api
# These parts are code:
# - manifests/drill/ingress.go finds the Gateways that a cloud provider would serve, and their routes.
# - manifests/check/lint/references.go finds the objects that Gateways and routes need.
kinds:
  - match: [GatewayClass.gateway.networking.k8s.io]
    health: {conditions: [Accepted]}
  - match: [ListenerSet.gateway.networking.k8s.io, XListenerSet.gateway.networking.x-k8s.io]
    health: {conditions: [Accepted, Programmed]}
  - match: [Gateway.gateway.networking.k8s.io]
    health: {conditions: [Accepted, Programmed]}
    drill:
      rule: LoadBalancer
      steps:
        - remove: [spec.addresses]
          why: these addresses belong to the real cluster
        # Istio can use an internal Service. For other controllers, the drill's admission policy rejects the load balancer.
        - set: {metadata: {annotations: {networking.istio.io/service-type: ClusterIP}}}
          ignoreHealth: true
          change: is not checked for health
          why: it gets no address without a load balancer
  - match:
      - HTTPRoute.gateway.networking.k8s.io
      - GRPCRoute.gateway.networking.k8s.io
      - TLSRoute.gateway.networking.k8s.io
      - TCPRoute.gateway.networking.k8s.io
      - UDPRoute.gateway.networking.k8s.io
    health:
      rules:
        - when: size(status.?parents.orValue([])) == 0
          status: Progressing
          message: no Gateway has processed it yet
        - when: status.parents.exists(p, condition(p, 'Accepted').status != 'True')
          status: Progressing
          computed: >-
            ${status.parents.filter(p, condition(p, 'Accepted').status != 'True').map(p, {
                'message': 'Gateway ' + p.?parentRef.name.orValue('') + ' does not accept it',
                'details': [condition(p, 'Accepted').why]})[0]}
  - match:
      - Gateway.gateway.networking.k8s.io
      - "*Route.gateway.networking.k8s.io"
      - ReferenceGrant.gateway.networking.k8s.io
      - BackendTLSPolicy.gateway.networking.k8s.io
    noPods: true
  - match: [HTTPRoute.gateway.networking.k8s.io, GRPCRoute.gateway.networking.k8s.io, TLSRoute.gateway.networking.k8s.io]
    hosts: spec.hostnames
  - match: ["*.gateway.networking.k8s.io", "*.gateway.networking.x-k8s.io"]
    harmless: true
---
object:
  apiVersion: gateway.networking.k8s.io/v1
  kind: Gateway
  spec: {addresses: [{value: 192.0.2.1}]}
  status: {conditions: [{type: Accepted, status: "True"}, {type: Programmed, status: "False"}]}
want:
  health: 'Progressing: it is not Programmed'
  drill: loses spec.addresses
---
object:
  apiVersion: gateway.networking.k8s.io/v1
  kind: ListenerSet
  status: {conditions: [{type: Accepted, status: Unknown, message: Waiting for controller}]}
want:
  health: 'Progressing: it is not Accepted: Waiting for controller'
---
object:
  apiVersion: gateway.networking.k8s.io/v1
  kind: HTTPRoute
  status: {parents: []}
want:
  health: 'Progressing: no Gateway has processed it yet'
---
object:
  apiVersion: gateway.networking.k8s.io/v1
  kind: HTTPRoute
  status:
    parents:
      - {parentRef: {name: inner}, conditions: [{type: Accepted, status: "True"}]}
      - {parentRef: {name: outer}, conditions: [{type: Accepted, status: "False", message: no listener matches}]}
want:
  health: 'Progressing: Gateway outer does not accept it: no listener matches'
