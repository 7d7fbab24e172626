name: Envoy Gateway
source: github.com/envoyproxy/gateway
kinds:
  - match: [EnvoyProxy.gateway.envoyproxy.io]
    drill: {procedure: envoyProxy}
---
object:
  apiVersion: gateway.envoyproxy.io/v1alpha1
  kind: EnvoyProxy
  spec: {provider: {type: Kubernetes, kubernetes: {envoyService: {type: LoadBalancer}}}}
want:
  drill: uses a Service of type ClusterIP
