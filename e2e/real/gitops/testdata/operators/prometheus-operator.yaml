apiVersion: v1
kind: ServiceAccount
metadata: {name: prometheus-operator, namespace: operators}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: prometheus-operator, namespace: operators}
spec:
  selector: {matchLabels: {app: prometheus-operator}}
  template:
    metadata: {labels: {app: prometheus-operator}}
    spec:
      serviceAccountName: prometheus-operator
      containers:
        - name: prometheus-operator
          image: quay.io/prometheus-operator/prometheus-operator:v0.93.0
          args: [--kubelet-service=kube-system/kubelet]
---
# Its StatefulSet asks for a new disk as soon as the drain has deleted the old one.
apiVersion: monitoring.coreos.com/v1
kind: Prometheus
metadata: {name: main, namespace: sites}
spec:
  serviceMonitorSelector: {}
  ruleSelector: {}
  storage:
    volumeClaimTemplate:
      metadata: {name: data, annotations: {refloat.dev/disposable: the metrics of one day}}
      spec: {storageClassName: disks, resources: {requests: {storage: 1Gi}}}
---
apiVersion: monitoring.coreos.com/v1
kind: Alertmanager
metadata: {name: main, namespace: sites}
spec: {replicas: 1}
---
apiVersion: monitoring.coreos.com/v1
kind: ServiceMonitor
metadata: {name: blog, namespace: sites}
spec: {selector: {matchLabels: {app: blog}}, endpoints: [{port: http}]}
---
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata: {name: blog, namespace: sites}
spec: {groups: [{name: blog, rules: [{alert: BlogDown, expr: up == 0}]}]}
