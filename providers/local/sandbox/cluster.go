package sandbox

// ClusterTemplate has the Cluster API manifests of a cluster with three nodes in three zones. Besides
// the name and the namespace, it needs the variables KUBERNETES_VERSION, NODE_RUNTIME and SERVICE_RANGES, which is a list.
const ClusterTemplate = `apiVersion: cluster.x-k8s.io/v1beta2
kind: Cluster
metadata: {name: "${CLUSTER_NAME}"}
spec:
  clusterNetwork:
    services:
      cidrBlocks: ${SERVICE_RANGES}
  infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: LocalCluster, name: "${CLUSTER_NAME}"}
  controlPlaneRef: {apiGroup: controlplane.cluster.x-k8s.io, kind: LocalControlPlane, name: "${CLUSTER_NAME}"}
---
apiVersion: infrastructure.cluster.x-k8s.io/v1alpha1
kind: LocalCluster
metadata: {name: "${CLUSTER_NAME}"}
spec: {nodes: {count: 3, runtime: "${NODE_RUNTIME}"}, failureDomains: [a, b, c]}
---
apiVersion: controlplane.cluster.x-k8s.io/v1alpha1
kind: LocalControlPlane
metadata: {name: "${CLUSTER_NAME}"}
spec: {version: "${KUBERNETES_VERSION}"}
`
