apiVersion: cluster.x-k8s.io/v1beta1
kind: Cluster
metadata: {name: dev-drill-1a2b3c}
spec:
  controlPlaneRef: {apiVersion: infrastructure.cluster.x-k8s.io/v1beta1, kind: AzureASOManagedControlPlane, name: dev-drill-1a2b3c}
  infrastructureRef: {apiVersion: infrastructure.cluster.x-k8s.io/v1beta1, kind: AzureASOManagedCluster, name: dev-drill-1a2b3c}
---
apiVersion: v1
kind: Secret
metadata: {name: team-azure-19a102db}
stringData: {AZURE_CLIENT_ID: a}
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
kind: AzureASOManagedCluster
metadata: {name: dev-drill-1a2b3c}
spec:
  resources:
    - apiVersion: resources.azure.com/v1api20200601
      kind: ResourceGroup
      metadata: {name: platform-19a102db, annotations: {serviceoperator.azure.com/credential-from: team-azure-19a102db}}
      spec: {location: westeurope, azureName: dev-drill-1a2b3c}
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
kind: AzureASOManagedControlPlane
metadata: {name: dev-drill-1a2b3c}
spec:
  version: v1.34.3
  resources:
    - apiVersion: containerservice.azure.com/v1api20240901
      kind: ManagedCluster
      metadata: {name: dev-drill-1a2b3c}
      spec:
        dnsPrefix: dev-drill-1a2b3c
        owner: {name: platform-19a102db}
        nodeResourceGroup: dev-drill-1a2b3c-nodes
        operatorSpec: {secrets: {adminCredentials: {name: dev-drill-1a2b3c-kubeconfig, key: value}}}
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
kind: AzureASOManagedMachinePool
metadata: {name: dev-drill-1a2b3c-pool0}
spec:
  resources:
    - apiVersion: containerservice.azure.com/v1api20240901
      kind: ManagedClustersAgentPool
      metadata: {name: dev-drill-1a2b3c-pool0}
      spec:
        azureName: pool0
        owner: {name: dev-drill-1a2b3c}
        vnetSubnetReference: {group: network.azure.com, kind: VirtualNetworksSubnet, name: hub-nodes}
