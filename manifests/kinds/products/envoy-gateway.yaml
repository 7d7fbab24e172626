name: Envoy Gateway
source: github.com/envoyproxy/gateway
controllers:
  - images: [envoyproxy/gateway]
    createsNoOthers: true # than those of the proxies that it starts
    creates:
      - kind: Secret
        names: [envoy-gateway]
        when: &certgen spec.template.spec.containers.exists(c, 'certgen' in c.?command.orValue([]) + c.?args.orValue([]))
      - {kind: Secret, names: [envoy], when: *certgen}
      - {kind: Secret, names: [envoy-oidc-hmac], when: *certgen}
      - {kind: Secret, names: [envoy-rate-limit], when: *certgen}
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
