name: Istio
source: github.com/istio/istio
# These parts are code:
# - manifests/drill/announce.go omits the Secrets of other clusters, and manifests/drill/rules.go gives Gateways an internal Service.
# - manifests/lint/producers.go and manifests/verify/derived.go recognize the ConfigMap with its CA.
# - manifests/lint/operands.go, manifests/lint/images.go and manifests/decay/images/list.go know its registry, hosts and
#   injected images.
controllers:
  - images: [pilot]
    creates:
      - {kind: ConfigMap, names: [istio-ca-root-cert], namespace: "*"}
      - {kind: Secret, names: [istio-ca-secret]}
kinds:
  - match:
      - Gateway.networking.istio.io
      - VirtualService.networking.istio.io
      - DestinationRule.networking.istio.io
      - Sidecar.networking.istio.io
      - ServiceEntry.networking.istio.io
      - PeerAuthentication.security.istio.io
      - AuthorizationPolicy.security.istio.io
    noPods: true
