# What the APIs of the providers of Cluster API name, one document for each. providers.go and claims.go describe the fields.
# Each was read from the provider's types and controllers; docs/guides/providers.md has the versions, too.

---
# Cluster API v1.14.2 and its in-cluster IPAM provider
clusterScoped: [ExtensionConfig, GlobalInClusterIPPool]
generated: [-kubeconfig, -ca]
nameLabels: [cluster.x-k8s.io/cluster-name]
claims:
  - {is: endpoint, path: controlPlaneEndpoint.host}
  - {is: address, path: spec.addresses}

---
# The Services of hosted control planes, which are on the management cluster. These fields end the keys of annotations.
claims:
  - {is: endpoint, path: alpha.kubernetes.io/hostname}
  - {is: endpoint, path: io/loadBalancerIPs}
  - {is: endpoint, path: tf/loadBalancerIPs}
  - {is: endpoint, path: io/ips}
  - {is: endpoint, path: loadBalancerIP}
  - {is: endpoint, path: io/azure-load-balancer-ipv4}
  - {is: endpoint, path: io/azure-load-balancer-ipv6}
  - {path: io/azure-pip-name}
  - {path: io/azure-dns-label-name}
  - {path: io/aws-load-balancer-name}
  - {path: io/aws-load-balancer-eip-allocations}
  - {path: load-balancer.hetzner.cloud/name}
  - {path: io/load-balancer-ip-addresses}

---
# AWS, commit 2cf09d785 after v2.10.0
clusterScoped: [AWSClusterControllerIdentity, AWSClusterRoleIdentity, AWSClusterStaticIdentity]
refs: [issuerCertificateAuthority]
generated: [-user-kubeconfig] # v2.13.0, for EKS
ownerTags: [sigs.k8s.io/cluster-api-provider-aws/cluster/]
borrowed:
  - {kind: AWS, path: network.vpc.id} # v2.13.0 tags its subnets and renames its NAT gateways
existing: [sshKeyName, placementGroupName, ipamPool, profileName, nodePoolName, eksNodegroupName]
claims:
  - {path: eksClusterName}
  - {path: rosaClusterName}
  - {path: s3Bucket.name}
  - {path: controlPlaneLoadBalancer.name}
  - {path: secondaryControlPlaneLoadBalancer.name}
  - {kind: AWSFargateProfile, path: roleName}
  - {kind: ROSANetwork, path: stackName}
  - {kind: ROSARoleConfig, path: prefix}
  - {kind: ROSAControlPlane, path: domainPrefix}
  - {kind: ROSAControlPlane, path: cloudWatchLogGroupName}
  - {kind: ROSAControlPlane, path: s3ConfigBucketPrefix}

---
# Azure, commit 69ec3a40a after v1.26.0
generated: [-azure-json]
existing: [peerings, managerName, managerResourceGroup]
claims:
  - {path: apiServerLB.name, within: resourceGroup}
  - {path: nodeOutboundLB.name, within: resourceGroup}
  - {path: controlPlaneOutboundLB.name, within: resourceGroup}
  - {path: securityGroup.name, within: resourceGroup}
  - {path: routeTable.name, within: resourceGroup}
  - {path: privateDNSZoneName, within: resourceGroup}
  - {path: privateDNSZoneName, within: networkSpec.privateDNSZoneResourceGroup}
  - {path: peerings.remoteVnetName, within: networkSpec.vnet.name}
  - {path: nodeResourceGroupName}
  - {path: fleetsMember.name}
  - {path: publicIP.dnsName}

---
# Google Cloud, commit 5e0bb3b2 after v1.12.0
secretRefs: [credentialsRef]
existing: [subnetworkRangeName, podRangeName, nodePoolName, resourceManagerTags]
tags: [additionalLabels, additionalMetadata]
roleTags: [-node, -control-plane]
allocated:
  - {kind: GCPCluster, path: spec.controlPlaneEndpoint.host, unless: spec.loadBalancer.internalLoadBalancer.ipAddress}
claims:
  - {kind: GCPManagedControlPlane, path: clusterName}
  - {is: address, path: internalLoadBalancer.ipAddress}
  - {kind: GCP, path: subnets.description, within: network.name} # it marks a subnet as the cluster's own

---
# vSphere, commit 111a1ba9b after v1.17.0-rc.0
clusterScoped: [VSphereClusterIdentity, VSphereDeploymentZone, VSphereFailureDomain]
existing: [imageName, className, networkName, storagePolicyName, templateName, vmClassName, hostName]
needEndpoint: [VSphereCluster]
claims:
  - {is: endpoint, path: controlPlaneIpAddr}
  - {is: address, path: ipAddrs}
  - {is: address, path: macAddr}
  - {path: clusterModules.moduleUUID}
  # The provider deletes this Secret with any cluster that names it.
  - {kind: VSphereCluster, path: identityRef.name, within: identityRef.kind, only: Secret}
  - {path: credsSecretName}

---
# OpenStack, commit e52de58ab after v0.15.0-beta.0
clusterScoped: [OpenStackClusterIdentity]
external: [Image.openstack.k-orc.cloud]
secretRefs: [identityRef]
existing: [filter, image, flavor, externalNetwork, cloudName, availabilityZone]
tags: [serverMetadata]
# It replaces the gateway of the router. In both lists, the first entry is for v1beta1.
borrowed:
  - {kind: OpenStack, path: router, within: externalRouterIPs}
  - {kind: OpenStack, path: router, within: managedRouter.externalIPs}
allocated:
  - {kind: OpenStackCluster, path: status.apiServerLoadBalancer.ip, unless: spec.apiServerFloatingIP}
  - {kind: OpenStackCluster, path: status.apiServerManagedLoadBalancer.ip, unless: spec.apiServer.floatingIP}
claims:
  - {is: endpoint, path: apiServerFloatingIP}
  - {is: endpoint, path: apiServerFixedIP}
  - {is: address, path: floatingIP}
  - {is: address, path: fixedIP}
  - {is: address, path: fixedIPs.ipAddress}
  - {is: address, path: ports.macAddress}
  - {is: address, path: preAllocatedFloatingIPs}

---
# Proxmox, commit 38e3ded after v0.9.0
secretRefs: [credentialsRef]
existing: [snapName, templateSelector]
needEndpoint: [ProxmoxCluster]
claims:
  - {is: address, path: ipv4Config.addresses}
  - {is: address, path: ipv6Config.addresses}

---
# Hetzner, commit 1c4fe745f after v1.1.5
borrowers: [HetznerCluster] # AcquireSecret and ReleaseSecret
existing: [sshKeys, hcloudSSHKeyName, hcloudControlPlaneMachineImageName, hcloudWorkerMachineImageName]
borrowed:
  - {kind: Hetzner, path: controlPlaneLoadBalancer.name} # it sets the type, the algorithm and the services
allocated:
  - {kind: HetznerCluster, path: status.controlPlaneLoadBalancer.ipv4, unless: spec.controlPlaneLoadBalancer.name}
claims:
  - {is: endpoint, path: clusterEndpointHost}
  - {kind: HetznerBareMetalHost, path: serverID}

---
# Metal3, commit 2f6d76b8 after v1.14.0-rc.0. The other providers for bare metal were not read.
external: [IPPool.ipam.metal3.io, BareMetalHost.metal3.io]
clusterOwned: [ippools.ipam.metal3.io] # with spec.clusterName; ip-address-manager, commit 1f5fa68
released: [BareMetalHost.metal3.io]
refs: [dataTemplate, userData, metaData, networkData]
needEndpoint: [Metal3Cluster, NutanixCluster, TinkerbellCluster, ByoCluster]

---
# K3s, commit 7ed944f after v0.3.1, and RKE2, commit c8a3286 after v0.25.0
refs: [resolvConf]
generated: [-token]
claims:
  - {is: endpoint, path: registrationAddress}
  - {is: endpoint, path: serverConfig.advertiseAddress}
  - {is: datastore, path: externalDatastoreSecret.name}
  - {path: backupConfig.s3.bucket}

---
# Talos, by its documentation. Patches that are texts are read in claims.go.
claims:
  - {is: endpoint, kind: Talos, path: vip.ip}

---
# k0smotron, commit 3897bbe6 after v2.1.0
needEndpoint: [RemoteCluster]
claims:
  - {is: endpoint, path: externalAddress}
  - {is: endpoint, path: ingress.apiHost}
  - {is: address, path: ingress.konnectivityHost}
  - {is: address, kind: RemoteMachine, path: address}
  - {is: address, kind: PooledRemoteMachine, path: address}
  - {is: datastore, path: kine.dataSourceURL}
  - {is: datastore, path: kine.dataSourceSecretName}
  - {is: datastore, path: kine.dataSource}
  - {is: datastore, path: kineDataSourceURL}
  - {is: datastore, path: kineDataSourceSecretName}
  - {path: service.apiPort, within: service.type, only: NodePort}
  - {path: service.konnectivityPort, within: service.type, only: NodePort}
  - {path: externalCluster.etcdPrefix}
  - {path: persistence.hostPath}
  - {is: caKeys, path: certificateRefs.name}

---
# OpenShift with the assisted installer, commit 24cdcec8
refs: [manifestsConfigMapRefs]
claims:
  - {is: endpoint, path: apiVIPs}
  - {is: address, path: ingressVIPs}
  - {kind: OpenshiftAssistedControlPlane, path: config.clusterName} # a part of the cluster's DNS names

---
# Kamaji, commit b26279a after v0.20.0
generated: [-admin-kubeconfig]
nameLabels: [kamaji.clastix.io/name]
claims:
  - {path: dataStoreSchema} # it deletes the schema and the user with the control plane
  - {path: dataStoreUsername}
  - {is: endpoint, path: network.serviceAddress}
  - {is: endpoint, path: network.advertiseAddress}
  - {is: endpoint, path: network.ingress.hostname}
  - {is: endpoint, path: network.gateway.hostname}
