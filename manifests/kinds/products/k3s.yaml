name: K3s
source: github.com/k3s-io/helm-controller
kinds:
  - match: [HelmChart.helm.cattle.io]
    package: "{spec.chart}"
    repository: spec.repo
    chart: spec.chart
---
object:
  apiVersion: helm.cattle.io/v1
  kind: HelmChart
  spec: {chart: traefik}
want:
  installs: traefik.io
