# The corpus of much-used charts. Each has the repository of its project, and what the project tells users to set.
# namespace is the name of the chart unless it is set. needs are installed first.
alertmanager: {project: prometheus-community/helm-charts}
argo-cd: {project: argoproj/argo-helm, namespace: argocd}
argo-events: {project: argoproj/argo-helm}
argo-rollouts: {project: argoproj/argo-helm}
argo-workflows: {project: argoproj/argo-helm}
cert-manager: {project: cert-manager/cert-manager, values: {crds: {enabled: true}}}
cilium: {project: cilium/cilium, namespace: kube-system}
cloudnative-pg: {project: cloudnative-pg/charts, namespace: cnpg-system}
descheduler: {project: kubernetes-sigs/descheduler, namespace: kube-system}
dex: {project: dexidp/helm-charts}
external-dns: {project: kubernetes-sigs/external-dns, values: {policy: upsert-only}}
fluent-bit: {project: fluent/helm-charts}
fluentd: {project: fluent/helm-charts}
gatekeeper: {project: open-policy-agent/gatekeeper, namespace: gatekeeper-system}
gateway-helm: {project: envoyproxy/gateway, namespace: envoy-gateway-system}
grafana: {project: grafana-community/helm-charts}
harbor: {project: goharbor/harbor-helm}
ingress-nginx: {project: kubernetes/ingress-nginx}
jenkins: {project: jenkinsci/helm-charts}
keda: {project: kedacore/charts}
kube-prometheus-stack: {project: prometheus-community/helm-charts, namespace: monitoring}
kube-state-metrics: {project: prometheus-community/helm-charts}
kyverno: {project: kyverno/kyverno}
kyverno-policies: {project: kyverno/kyverno, namespace: kyverno, needs: [kyverno]}
# Argo CD would start this hook before its ServiceAccount exists, which lint rightly reports.
longhorn: {project: longhorn/charts, namespace: longhorn-system, values: {preUpgradeChecker: {jobEnabled: false}}}
metallb: {project: metallb/metallb, namespace: metallb-system}
metrics-server: {project: kubernetes-sigs/metrics-server, namespace: kube-system}
opentelemetry-operator: {project: open-telemetry/opentelemetry-helm-charts, needs: [cert-manager]}
podinfo: {project: stefanprodan/podinfo}
prometheus: {project: prometheus-community/helm-charts}
prometheus-adapter: {project: prometheus-community/helm-charts}
prometheus-blackbox-exporter: {project: prometheus-community/helm-charts}
prometheus-node-exporter: {project: prometheus-community/helm-charts}
prometheus-pushgateway: {project: prometheus-community/helm-charts}
promtail: {project: grafana/helm-charts}
reloader: {project: stakater/Reloader}
sealed-secrets: {project: bitnami-labs/sealed-secrets, namespace: kube-system}
tempo: {project: grafana-community/helm-charts}
traefik: {project: traefik/traefik-helm-chart}
velero:
  project: vmware-tanzu/helm-charts
  values:
    credentials: {useSecret: false}
    configuration:
      backupStorageLocation: [{name: default, provider: aws, bucket: backups}]
      volumeSnapshotLocation: [{name: default, provider: aws}]
