# The cluster of examples/cluster under the name "dev", as if you had created it without Refloat.
# docs/tutorials/first-night.md imports it.
apiVersion: cluster.x-k8s.io/v1beta2
kind: Cluster
metadata:
  name: dev
  namespace: default
spec:
  infrastructureRef:
    apiGroup: infrastructure.cluster.x-k8s.io
    kind: LocalCluster
    name: dev
  controlPlaneRef:
    apiGroup: controlplane.cluster.x-k8s.io
    kind: LocalControlPlane
    name: dev
---
apiVersion: infrastructure.cluster.x-k8s.io/v1alpha1
kind: LocalCluster
metadata:
  name: dev
  namespace: default
spec:
  nodes: {count: 3}
---
apiVersion: controlplane.cluster.x-k8s.io/v1alpha1
kind: LocalControlPlane
metadata:
  name: dev
  namespace: default
spec:
  version: v1.36.3
