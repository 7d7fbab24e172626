apiVersion: cluster.x-k8s.io/v1beta2
kind: Cluster
metadata: {name: dev-drill-1a2b3c}
spec:
  infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: AWSManagedCluster, name: dev-drill-1a2b3c-infra}
  controlPlaneRef: {apiGroup: controlplane.cluster.x-k8s.io, kind: AWSManagedControlPlane, name: eks-19a102db}
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
kind: AWSManagedCluster
metadata: {name: dev-drill-1a2b3c-infra}
---
apiVersion: controlplane.cluster.x-k8s.io/v1beta2
kind: AWSManagedControlPlane
metadata: {name: eks-19a102db}
spec:
  region: eu-south-1
  sshKeyName: ops
  identityRef: {kind: AWSClusterRoleIdentity, name: dev}
  tokenSecretName: eks-token-19a102db
  secondary: {apiVersion: infrastructure.cluster.x-k8s.io/v1beta2, kind: AWSManagedCluster, name: dev-infra, namespace: elsewhere}
---
apiVersion: v1
kind: Secret
metadata: {name: eks-token-19a102db}
---
apiVersion: cluster.x-k8s.io/v1beta2
kind: MachinePool
metadata: {name: pool-19a102db}
spec:
  clusterName: dev-drill-1a2b3c
  template:
    metadata: {labels: {cluster.x-k8s.io/pool-name: pool-19a102db}}
    spec:
      bootstrap: {dataSecretName: ""}
      infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: AWSManagedMachinePool, name: pool-19a102db}
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
kind: AWSManagedMachinePool
metadata: {name: pool-19a102db}
spec: {instanceType: t3.large}
