name: Prometheus Operator
ran: 0.93.0
source: github.com/prometheus-operator/prometheus-operator, commit 6adcebc5 (August 2026); only kinds and the names of
  the removed fields were checked
controllers:
  - name: prometheus-operator
    images: ["*prometheus-operator*", "*prometheus-operator*/*"]
    handles: ["*.monitoring.coreos.com"]
    required: true
    createsNoOthers: true
kinds:
  - match: ["*.monitoring.coreos.com"]
    readsSecrets: true
  - match:
      - Prometheus.monitoring.coreos.com
      - PrometheusAgent.monitoring.coreos.com
      - Alertmanager.monitoring.coreos.com
      - ThanosRuler.monitoring.coreos.com
    image: image
    derivesSecrets: true
    # An operator that has started before the CRDs ignores these objects, and looks healthy itself.
    health: {conditions: [Available, Reconciled], withoutStatus: the Prometheus operator has not seen it yet}
  - match: [Prometheus.monitoring.coreos.com, PrometheusAgent.monitoring.coreos.com, Alertmanager.monitoring.coreos.com]
    needs:
      - {kind: Secret, when: "spec.?replicas.orValue(1) > 0", names: ["{spec.secrets}"], how: its pods mount}
  - match: [Prometheus.monitoring.coreos.com, PrometheusAgent.monitoring.coreos.com]
    drill:
      allowCredentials: true
      steps:
        - remove: [spec.remoteWrite, spec.thanos.objectStorageConfig, spec.thanos.objectStorageConfigFile]
          rule: Metrics
          why: metrics of the drill could be mistaken for those of the real cluster
        - remove: [spec.additionalAlertManagerConfigs]
          rule: Alerts
          why: alerts of the drill would reach the on-call team
  - match: [ThanosRuler.monitoring.coreos.com]
    drill:
      allowCredentials: true
      steps:
        - remove: [spec.remoteWrite, spec.objectStorageConfig, spec.objectStorageConfigFile]
          rule: Metrics
          why: metrics of the drill could be mistaken for those of the real cluster
        - remove: [spec.alertmanagersConfig, spec.alertmanagersUrl]
          rule: Alerts
          why: alerts of the drill would reach the on-call team
  - match: [AlertmanagerConfig.monitoring.coreos.com]
    drill:
      remove: [spec]
      set: {spec: {route: {receiver: "null"}, receivers: [{name: "null"}]}}
      change: sends nothing
      rule: Alerts
      why: alerts of the drill would reach the on-call team
  - match:
      - ServiceMonitor.monitoring.coreos.com
      - PodMonitor.monitoring.coreos.com
      - PrometheusRule.monitoring.coreos.com
      - Probe.monitoring.coreos.com
      - AlertmanagerConfig.monitoring.coreos.com
      - ScrapeConfig.monitoring.coreos.com
    noPods: true
    health: {needsNoStatus: true} # only a feature gate makes the operator write one
  # The flag --kubelet-service asks for it.
  - match: [Service]
    derived:
      - when: labels[?'k8s-app'].orValue('') == 'kubelet'
        by: [PrometheusOperator]
        unlessEdited: true
        why: the Prometheus operator lists the kubelets in it
  - match:
      - "*Monitor.monitoring.coreos.com"
      - PrometheusRule.monitoring.coreos.com
      - Probe.monitoring.coreos.com
      - ScrapeConfig.monitoring.coreos.com
    harmless: true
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
---
object:
  apiVersion: monitoring.coreos.com/v1alpha1
  kind: AlertmanagerConfig
  spec: {route: {receiver: pager, routes: [{receiver: chat}]}, receivers: [{name: pager}, {name: chat}]}
want:
  drill: sends nothing
  drilled: 'spec: {route: {receiver: "null"}, receivers: [{name: "null"}]}'
---
object: {apiVersion: monitoring.coreos.com/v1, kind: Alertmanager}
want:
  health: 'Progressing: the Prometheus operator has not seen it yet'
---
object:
  apiVersion: monitoring.coreos.com/v1
  kind: ServiceMonitor
  status: {bindings: [{resource: prometheuses, name: main, namespace: shop}]}
want:
  health: Healthy
---
object:
  apiVersion: v1
  kind: Service
  metadata: {labels: {k8s-app: kubelet}, managedFields: [{manager: PrometheusOperator}]}
want:
  derived: the Prometheus operator lists the kubelets in it
---
object: {apiVersion: monitoring.coreos.com/v1, kind: Alertmanager, spec: {secrets: [pager, chat]}}
want:
  needs: Secret shop/pager, Secret shop/chat
