name: Prometheus Operator
source: github.com/prometheus-operator/prometheus-operator
controllers:
  - name: prometheus-operator
    images: ["*prometheus-operator*", "*prometheus-operator*/*"]
    handles: ["*.monitoring.coreos.com"]
    required: true
kinds:
  - match: ["*.monitoring.coreos.com"]
    readsSecrets: true
    derivesSecrets: true
  - match:
      - Prometheus.monitoring.coreos.com
      - PrometheusAgent.monitoring.coreos.com
      - Alertmanager.monitoring.coreos.com
      - ThanosRuler.monitoring.coreos.com
    image: image
    health: {conditions: [Available, Reconciled]}
  - match: [Prometheus.monitoring.coreos.com, PrometheusAgent.monitoring.coreos.com]
    drill: {procedure: prometheus}
  - match: [ThanosRuler.monitoring.coreos.com]
    drill: {procedure: thanosRuler}
  - match: [AlertmanagerConfig.monitoring.coreos.com]
    drill: {procedure: alertmanagerConfig}
---
object:
  apiVersion: monitoring.coreos.com/v1
  kind: Prometheus
  spec: {image: "prometheus:3", remoteWrite: [{url: "https://metrics.example.com"}]}
  status: {conditions: [{type: Available, status: "True"}, {type: Reconciled, status: "True"}]}
want:
  health: Healthy
  images: prometheus:3
  drill: loses spec.remoteWrite
