apiVersion: cluster.x-k8s.io/v1beta1
kind: Cluster
metadata: {name: dev-drill-1a2b3c}
spec:
  infrastructureRef: {apiVersion: infrastructure.cluster.x-k8s.io/v1beta1, kind: AzureCluster, name: dev-drill-1a2b3c}
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
kind: AzureCluster
metadata: {name: dev-drill-1a2b3c}
spec:
  resourceGroup: dev-drill-1a2b3c
  identityRef: {apiVersion: infrastructure.cluster.x-k8s.io/v1beta1, kind: AzureClusterIdentity, name: dev-identity}
  networkSpec: {vnet: {name: dev-drill-1a2b3c-vnet}, subnets: [{name: node-subnet, role: node}], apiServerLB: {name: dev-drill-1a2b3c-internal-lb}}
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
kind: AzureMachineTemplate
metadata: {name: dev-drill-1a2b3c-md-0}
spec: {template: {spec: {sshPublicKey: dev, image: {marketplace: {name: dev-image}}}}}
---
apiVersion: bootstrap.cluster.x-k8s.io/v1beta1
kind: KubeadmConfigTemplate
metadata: {name: dev-drill-1a2b3c-md-0}
spec:
  template:
    spec:
      clusterConfiguration: {controllerManager: {extraArgs: {cluster-name: dev-drill-1a2b3c}}}
      files: [{path: /etc/kubernetes/azure.json, contentFrom: {secret: {name: dev-drill-1a2b3c-md-0-azure-json, key: worker-node-azure.json}}}]
      users: [{name: dev}]
