name: Cluster API
ran: 1.14.4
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
  # The Cluster API Operator (v0.28.0) installs the components of a provider, with their CRDs.
  - match: ["*Provider.operator.cluster.x-k8s.io"]
    health: {conditions: [ProviderInstalled]}
    readyWithCRDs: true
  - match: [CoreProvider.operator.cluster.x-k8s.io]
    installsCRDs: [cluster.x-k8s.io, addons.cluster.x-k8s.io, ipam.cluster.x-k8s.io, runtime.cluster.x-k8s.io]
  - match: [BootstrapProvider.operator.cluster.x-k8s.io]
    installsCRDs: [bootstrap.cluster.x-k8s.io]
  - match: [ControlPlaneProvider.operator.cluster.x-k8s.io]
    installsCRDs: [controlplane.cluster.x-k8s.io]
  # Some of these have managed control planes, and that of Azure brings the Azure Service Operator.
  - match: [InfrastructureProvider.operator.cluster.x-k8s.io]
    installsCRDs: [infrastructure.cluster.x-k8s.io, controlplane.cluster.x-k8s.io, bootstrap.cluster.x-k8s.io]
    package: "{metadata.name}"
  - match: [AddonProvider.operator.cluster.x-k8s.io]
    installsCRDs: [addons.cluster.x-k8s.io]
  - match: [IPAMProvider.operator.cluster.x-k8s.io]
    installsCRDs: [ipam.cluster.x-k8s.io]
---
object: {apiVersion: cluster.x-k8s.io/v1beta2, kind: Cluster}
want:
  external: 'Cluster without an ID: deleted'
  drill: is paused
---
image: registry.k8s.io/cluster-api/cluster-api-controller
want:
  drill: has 0 replicas
---
object: {apiVersion: operator.cluster.x-k8s.io/v1alpha2, kind: CoreProvider}
want:
  installs: addons.cluster.x-k8s.io
---
object:
  apiVersion: operator.cluster.x-k8s.io/v1alpha2
  kind: InfrastructureProvider
  status: {conditions: [{type: PreflightCheckPassed, status: "True"}]}
want:
  installs: infrastructure.cluster.x-k8s.io
  health: 'Progressing: its operator has not reported ProviderInstalled yet'
