name: Envoy Gateway
source: github.com/envoyproxy/gateway
kinds:
  - match: [EnvoyProxy.gateway.envoyproxy.io]
    drill:
      set: {spec: {provider: {kubernetes: {envoyService: {type: ClusterIP}}}}}
      allowCredentials: true
      change: uses a Service of type ClusterIP
      rule: LoadBalancer
      why: a load balancer costs money and could take the address of the real one
---
object:
  apiVersion: gateway.envoyproxy.io/v1alpha1
  kind: EnvoyProxy
  spec: {provider: {type: Kubernetes, kubernetes: {envoyService: {type: LoadBalancer}}}}
want:
  drill: uses a Service of type ClusterIP
