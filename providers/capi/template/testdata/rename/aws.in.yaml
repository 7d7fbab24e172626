apiVersion: cluster.x-k8s.io/v1beta2
kind: Cluster
metadata: {name: dev}
spec:
  controlPlaneEndpoint: {host: api.dev.example.com, port: 6443}
  infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: AWSManagedCluster, name: dev-infra}
  controlPlaneRef: {apiGroup: controlplane.cluster.x-k8s.io, kind: AWSManagedControlPlane, name: eks}
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
kind: AWSManagedCluster
metadata: {name: dev-infra}
---
apiVersion: controlplane.cluster.x-k8s.io/v1beta2
kind: AWSManagedControlPlane
metadata: {name: eks}
spec:
  region: eu-south-1
  sshKeyName: ops
  identityRef: {kind: AWSClusterRoleIdentity, name: dev}
  tokenSecretName: eks-token
  secondary: {apiVersion: infrastructure.cluster.x-k8s.io/v1beta2, kind: AWSManagedCluster, name: dev-infra, namespace: elsewhere}
---
apiVersion: v1
kind: Secret
metadata: {name: eks-token}
---
apiVersion: cluster.x-k8s.io/v1beta2
kind: MachinePool
metadata: {name: pool}
spec:
  clusterName: dev
  template:
    metadata: {labels: {cluster.x-k8s.io/pool-name: pool}}
    spec:
      bootstrap: {dataSecretName: ""}
      infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: AWSManagedMachinePool, name: pool}
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
kind: AWSManagedMachinePool
metadata: {name: pool}
spec: {instanceType: t3.large}
