apiVersion: cluster.x-k8s.io/v1beta2
kind: Cluster
metadata:
  name: dev-drill-1a2b3c
  labels: {cni: calico}
---
apiVersion: addons.cluster.x-k8s.io/v1alpha1
kind: HelmChartProxy
metadata: {name: calico-19a102db}
spec:
  clusterSelector: {matchLabels: {cni: calico, refloat.dev/cluster: dev-drill-1a2b3c}}
  releaseName: calico
---
apiVersion: addons.cluster.x-k8s.io/v1beta2
kind: ClusterResourceSet
metadata: {name: dev-drill-1a2b3c-storage}
spec:
  clusterSelector: {matchLabels: {refloat.dev/cluster: dev-drill-1a2b3c}}
