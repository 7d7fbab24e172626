apiVersion: cluster.x-k8s.io/v1beta1
kind: Cluster
metadata: {name: dev}
spec:
  controlPlaneRef: {apiVersion: infrastructure.cluster.x-k8s.io/v1beta1, kind: AzureASOManagedControlPlane, name: dev}
  infrastructureRef: {apiVersion: infrastructure.cluster.x-k8s.io/v1beta1, kind: AzureASOManagedCluster, name: dev}
---
apiVersion: v1
kind: Secret
metadata: {name: team-azure}
stringData: {AZURE_CLIENT_ID: a}
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
kind: AzureASOManagedCluster
metadata: {name: dev}
spec:
  resources:
    - apiVersion: resources.azure.com/v1api20200601
      kind: ResourceGroup
      metadata: {name: platform, annotations: {serviceoperator.azure.com/credential-from: team-azure}}
      spec: {location: westeurope, azureName: dev}
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
kind: AzureASOManagedControlPlane
metadata: {name: dev}
spec:
  version: v1.34.3
  resources:
    - apiVersion: containerservice.azure.com/v1api20240901
      kind: ManagedCluster
      metadata: {name: dev}
      spec:
        dnsPrefix: dev
        owner: {name: platform}
        nodeResourceGroup: dev-nodes
        operatorSpec: {secrets: {adminCredentials: {name: dev-kubeconfig, key: value}}}
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
kind: AzureASOManagedMachinePool
metadata: {name: dev-pool0}
spec:
  resources:
    - apiVersion: containerservice.azure.com/v1api20240901
      kind: ManagedClustersAgentPool
      metadata: {name: dev-pool0}
      spec:
        azureName: pool0
        owner: {name: dev}
        vnetSubnetReference: {group: network.azure.com, kind: VirtualNetworksSubnet, name: hub-nodes}
