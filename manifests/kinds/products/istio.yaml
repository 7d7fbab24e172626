name: Istio
source: github.com/istio/istio
createsGatewayClasses: [istio]
imagePlaceholders: [auto]
controllers:
  - images: [pilot]
    creates:
      - {kind: ConfigMap, names: [istio-ca-root-cert], namespaces: ["*"]}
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
  - match: [VirtualService.networking.istio.io]
    hosts: spec.hosts
    servesIf: has(spec.gateways)
  # If the chart cannot be read, no container shows that istiod runs.
  - match: [HelmRelease.helm.toolkit.fluxcd.io, Application.argoproj.io]
    creates:
      - kind: ConfigMap
        each: [spec.chart.spec, spec.chartRef, spec.source, spec.sources]
        when: item.?chart.orValue('') == 'istiod' || item.?url.orValue('').endsWith('/istiod') || has(spec.chartRef) && item.?name.orValue('') == 'istiod'
        names: [istio-ca-root-cert]
        namespaces: ["*"]
        unordered: true
  - match: [ConfigMap]
    derived:
      - when: name == 'istio-ca-root-cert' && labels[?'istio.io/config'].orValue('') == 'true'
        why: the CA certificate of Istio
  - match: ["*.networking.istio.io", "*.security.istio.io"]
    harmless: true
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
---
object:
  apiVersion: argoproj.io/v1alpha1
  kind: Application
  spec: {sources: [{chart: base}, {chart: istiod}]}
want:
  creates: ConfigMap istio-ca-root-cert
---
object:
  apiVersion: v1
  kind: ConfigMap
  metadata: {name: istio-ca-root-cert, labels: {istio.io/config: "true"}}
want:
  derived: the CA certificate of Istio
---
object: {apiVersion: v1, kind: ConfigMap, metadata: {name: istio-ca-root-cert}}
want:
  derived: ""
