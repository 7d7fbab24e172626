name: K3s
source: github.com/k3s-io/helm-controller
platforms:
  - name: K3s
    groups: [helm.cattle.io, k3s.cattle.io]
    alsoGroups: [traefik.containo.us, traefik.io]
    storageClasses: [local-path]
    ingressClasses: [traefik]
    words: [k3s, k3d]
    rivals: [talos, kubeadm, kubespray, rke2]
  - name: RKE2 # it is named only if the README rules out K3s, and it has no StorageClass
    groups: [helm.cattle.io, k3s.cattle.io]
    alsoGroups: [traefik.containo.us, traefik.io]
    ingressClasses: [traefik]
    words: [rke2]
    rivals: [talos, kubeadm, kubespray]
  # Before 1.37, these kinds come only with the packaged Traefik, which many turn off. It serves them after a HelmChartConfig.
  - name: K3s
    groups: [helm.cattle.io]
    alsoGroups: [gateway.networking.k8s.io]
kinds:
  - match: [HelmChart.helm.cattle.io]
    package: "{spec.chart}"
    repository: spec.repo
    chart: spec.chart
    deploys: the Helm controller of k3s and RKE2 installs the chart
    release: {namespace: spec.targetNamespace, createNamespace: spec.createNamespace}
---
object:
  apiVersion: helm.cattle.io/v1
  kind: HelmChart
  spec: {chart: traefik}
want:
  installs: traefik.io
