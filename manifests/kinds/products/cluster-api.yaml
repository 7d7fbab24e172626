name: Cluster API
source: github.com/kubernetes-sigs/cluster-api
controllers:
  - images: [cluster-api-*controller*, capi-*]
    handles: ["*.cluster.x-k8s.io", "*.*.cluster.x-k8s.io"]
    label: cluster.x-k8s.io/provider
    drill: Stop
    why: it would create clusters
kinds:
  - match: [Cluster.cluster.x-k8s.io]
    drill:
      set: {spec: {paused: true}}
      allowCredentials: true
      rule: CloudResource
      why: it would create a cluster
    external:
      type: Cluster
      keep: 'spec.paused: true'
      keptIf:
        - when: spec.?paused.orValue(false)
          why: its spec.paused is true
        - when: annotations[?'cluster.x-k8s.io/paused'].hasValue()
          why: its annotation cluster.x-k8s.io/paused is set
  - match: [HelmChartProxy.addons.cluster.x-k8s.io]
    repository: spec.repoURL
    chart: spec.chartName
    deploys: its controller installs the chart on other clusters
---
object: {apiVersion: cluster.x-k8s.io/v1beta2, kind: Cluster}
want:
  external: 'Cluster without an ID: deleted'
  drill: is paused
---
image: registry.k8s.io/cluster-api/cluster-api-controller
want:
  drill: has 0 replicas
