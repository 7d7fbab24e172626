name: Istio
source: github.com/istio/istio
# These parts are code:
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
drillSteps:
  # Such a Secret gives access to another cluster of the mesh.
  - match: [Secret, SealedSecret.bitnami.com, ExternalSecret.external-secrets.io]
    when: >-
      [object.?metadata, spec.?template.?metadata, spec.?target.?template.?metadata].exists(metadata,
        metadata.?labels[?'istio/multiCluster'].orValue('') == 'true')
    omit: true
    rule: Announcement
    why: it would connect the drill to the mesh of the real cluster
---
object: {apiVersion: bitnami.com/v1alpha1, kind: SealedSecret, spec: {template: {metadata: {labels: {istio/multiCluster: "true"}}}}}
want:
  drill: is omitted
---
object:
  apiVersion: external-secrets.io/v1
  kind: ExternalSecret
  spec: {target: {template: {metadata: {labels: {istio/multiCluster: "true"}}}}}
want:
  drill: is omitted
