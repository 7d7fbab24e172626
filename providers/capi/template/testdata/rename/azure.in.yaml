apiVersion: cluster.x-k8s.io/v1beta1
kind: Cluster
metadata: {name: dev}
spec:
  infrastructureRef: {apiVersion: infrastructure.cluster.x-k8s.io/v1beta1, kind: AzureCluster, name: dev}
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
kind: AzureCluster
metadata: {name: dev}
spec:
  resourceGroup: dev
  identityRef: {apiVersion: infrastructure.cluster.x-k8s.io/v1beta1, kind: AzureClusterIdentity, name: dev-identity}
  networkSpec: {vnet: {name: dev-vnet}, subnets: [{name: node-subnet, role: node}], apiServerLB: {name: dev-internal-lb}}
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
kind: AzureMachineTemplate
metadata: {name: dev-md-0}
spec: {template: {spec: {sshPublicKey: dev, image: {marketplace: {name: dev-image}}}}}
---
apiVersion: bootstrap.cluster.x-k8s.io/v1beta1
kind: KubeadmConfigTemplate
metadata: {name: dev-md-0}
spec:
  template:
    spec:
      clusterConfiguration: {controllerManager: {extraArgs: {cluster-name: dev}}}
      files: [{path: /etc/kubernetes/azure.json, contentFrom: {secret: {name: dev-md-0-azure-json, key: worker-node-azure.json}}}]
      users: [{name: dev}]
