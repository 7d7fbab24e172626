# An EKS cluster with a managed node group, in its own VPC. The values of the variables are in ../plan.yaml.
apiVersion: cluster.x-k8s.io/v1beta2
kind: Cluster
metadata:
  name: "${CLUSTER_NAME}"
spec:
  infrastructureRef:
    apiGroup: infrastructure.cluster.x-k8s.io
    kind: AWSManagedCluster
    name: "${CLUSTER_NAME}"
  controlPlaneRef:
    apiGroup: controlplane.cluster.x-k8s.io
    kind: AWSManagedControlPlane
    name: "${CLUSTER_NAME}-control-plane"
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
kind: AWSManagedCluster
metadata:
  name: "${CLUSTER_NAME}"
spec: {}
---
apiVersion: controlplane.cluster.x-k8s.io/v1beta2
kind: AWSManagedControlPlane
metadata:
  name: "${CLUSTER_NAME}-control-plane"
spec:
  eksClusterName: "${CLUSTER_NAME}"
  version: "${KUBERNETES_VERSION}"
  region: "${AWS_REGION}"
  identityRef: {kind: AWSClusterControllerIdentity, name: default}
  sshKeyName: ""   # no SSH key
  network:
    vpc: {cidrBlock: 10.20.0.0/16, availabilityZoneUsageLimit: 2}   # each zone gets a NAT gateway
  endpointAccess: {public: true, private: true}
---
apiVersion: cluster.x-k8s.io/v1beta2
kind: MachinePool
metadata:
  name: "${CLUSTER_NAME}-workers"
spec:
  clusterName: "${CLUSTER_NAME}"
  replicas: 2
  template:
    spec:
      clusterName: "${CLUSTER_NAME}"
      bootstrap: {dataSecretName: ""}   # EKS joins the nodes
      infrastructureRef:
        apiGroup: infrastructure.cluster.x-k8s.io
        kind: AWSManagedMachinePool
        name: "${CLUSTER_NAME}-workers"
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
kind: AWSManagedMachinePool
metadata:
  name: "${CLUSTER_NAME}-workers"
spec:
  amiType: AL2023_x86_64_STANDARD
  instanceType: t3.large
  diskSize: 40
  scaling: {minSize: 1, maxSize: 3}
