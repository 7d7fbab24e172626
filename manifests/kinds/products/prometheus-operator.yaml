name: Prometheus Operator
source: github.com/prometheus-operator/prometheus-operator, commit 6adcebc5 (August 2026); only kinds and the names of
  the removed fields were checked
# These parts are code:
# - manifests/drill/rules.go replaces the configuration of Alertmanager in Secrets and ConfigMaps.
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
    drill:
      allowCredentials: true
      remove:
        - fields: [spec.remoteWrite, spec.thanos.objectStorageConfig, spec.thanos.objectStorageConfigFile]
          rule: Metrics
          why: metrics of the drill could be mistaken for those of the real cluster
        - fields: [spec.additionalAlertManagerConfigs]
          rule: Alerts
          why: alerts of the drill would reach the on-call team
  - match: [ThanosRuler.monitoring.coreos.com]
    drill:
      allowCredentials: true
      remove:
        - fields: [spec.remoteWrite, spec.objectStorageConfig, spec.objectStorageConfigFile]
          rule: Metrics
          why: metrics of the drill could be mistaken for those of the real cluster
        - fields: [spec.alertmanagersConfig, spec.alertmanagersUrl]
          rule: Alerts
          why: alerts of the drill would reach the on-call team
  - match: [AlertmanagerConfig.monitoring.coreos.com]
    drill: {procedure: alertmanagerConfig}
  - match:
      - ServiceMonitor.monitoring.coreos.com
      - PodMonitor.monitoring.coreos.com
      - PrometheusRule.monitoring.coreos.com
      - Probe.monitoring.coreos.com
      - AlertmanagerConfig.monitoring.coreos.com
      - ScrapeConfig.monitoring.coreos.com
    noPods: true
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
