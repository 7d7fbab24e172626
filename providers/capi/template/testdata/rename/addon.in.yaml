apiVersion: cluster.x-k8s.io/v1beta2
kind: Cluster
metadata:
  name: dev
  labels: {cni: calico}
---
apiVersion: addons.cluster.x-k8s.io/v1alpha1
kind: HelmChartProxy
metadata: {name: calico}
spec:
  clusterSelector: {matchLabels: {cni: calico}}
  releaseName: calico
---
apiVersion: addons.cluster.x-k8s.io/v1beta2
kind: ClusterResourceSet
metadata: {name: dev-storage}
spec:
  clusterSelector: {}
