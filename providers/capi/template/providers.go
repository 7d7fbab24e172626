package template

import (
	"slices"

	"k8s.io/apimachinery/pkg/runtime/schema"
)

// provider lists what the API of a provider names. Each entry was read from the provider's types and
// controllers; docs/guides/providers.md has the versions, too.
type provider struct {
	// clusterScoped kinds are shared by all clusters. So are the kinds of other API groups in external.
	clusterScoped, external []string
	// clusterOwned are resources of other API groups whose controllers make a Cluster their owner.
	clusterOwned []string
	// released are external kinds that the provider owns while it uses them, and releases itself.
	released []string
	// borrowers are kinds that own the Secrets that they use, and release them when they are deleted.
	borrowers []string
	// secretRefs are fields that name a Secret without a kind. refs name other objects without a
	// kind; fields that end in Ref need no entry.
	secretRefs, refs []string
	// generated are the suffixes of Secrets that the provider creates for an object.
	generated []string
	// nameLabels have the name of a cluster, or of its control plane, on the objects that the provider creates for it.
	nameLabels []string
	// existing are fields that select existing resources, or whose names are unique only within a
	// cluster. A drill keeps them.
	existing []string
	// needEndpoint are kinds that do not work without spec.controlPlaneEndpoint.
	needEndpoint []string
	// claims are fields whose values a drill must not have in common with the live cluster.
	claims []field
	// ownerTags, followed by the name of a cluster, mark the cloud resources that are deleted with it. The provider
	// writes them into the spec, beside the ID.
	ownerTags []string
	// borrowed are fields that select an existing resource that the provider changes for good, if within is set, too.
	borrowed []field
	// allocated are addresses of the API server that the provider releases with the cluster.
	allocated []allocation
	// tags are fields with tags of cloud resources, besides those that are named so.
	tags []string
	// roleTags, after the name of a cluster, are the tags that the provider gives to its machines.
	roleTags []string
}

// allocation is a field of a live object with an address. If the field unless is set, the address is the user's.
type allocation struct{ kind, path, unless string }

var known = merge([]provider{
	{ // Cluster API v1.14.2 and its in-cluster IPAM provider
		clusterScoped: []string{"ExtensionConfig", "GlobalInClusterIPPool"},
		generated:     []string{"-kubeconfig", "-ca"},
		nameLabels:    []string{"cluster.x-k8s.io/cluster-name"},
		claims:        []field{{is: endpoint, path: "controlPlaneEndpoint.host"}, {is: address, path: "spec.addresses"}},
	},
	{ // The Services of hosted control planes, which are on the management cluster. These fields end the keys of annotations.
		claims: []field{
			{is: endpoint, path: "alpha.kubernetes.io/hostname"},
			{is: endpoint, path: "io/loadBalancerIPs"}, {is: endpoint, path: "tf/loadBalancerIPs"},
			{is: endpoint, path: "io/ips"}, {is: endpoint, path: "loadBalancerIP"},
			{is: endpoint, path: "io/azure-load-balancer-ipv4"}, {is: endpoint, path: "io/azure-load-balancer-ipv6"},
			{path: "io/azure-pip-name"}, {path: "io/azure-dns-label-name"},
			{path: "io/aws-load-balancer-name"}, {path: "io/aws-load-balancer-eip-allocations"},
			{path: "load-balancer.hetzner.cloud/name"}, {path: "io/load-balancer-ip-addresses"},
		},
	},
	{ // AWS, commit 2cf09d785 after v2.10.0
		clusterScoped: []string{"AWSClusterControllerIdentity", "AWSClusterRoleIdentity", "AWSClusterStaticIdentity"},
		refs:          []string{"issuerCertificateAuthority"},
		generated:     []string{"-user-kubeconfig"}, // v2.13.0, for EKS
		ownerTags:     []string{"sigs.k8s.io/cluster-api-provider-aws/cluster/"},
		borrowed:      []field{{kind: "AWS", path: "network.vpc.id"}}, // v2.13.0 tags its subnets and renames its NAT gateways
		existing:      []string{"sshKeyName", "placementGroupName", "ipamPool", "profileName", "nodePoolName", "eksNodegroupName"},
		claims: []field{
			{path: "eksClusterName"}, {path: "rosaClusterName"}, {path: "s3Bucket.name"},
			{path: "controlPlaneLoadBalancer.name"}, {path: "secondaryControlPlaneLoadBalancer.name"},
			{kind: "AWSFargateProfile", path: "roleName"}, {kind: "ROSANetwork", path: "stackName"},
			{kind: "ROSARoleConfig", path: "prefix"}, {kind: "ROSAControlPlane", path: "domainPrefix"},
			{kind: "ROSAControlPlane", path: "cloudWatchLogGroupName"}, {kind: "ROSAControlPlane", path: "s3ConfigBucketPrefix"},
		},
	},
	{ // Azure, commit 69ec3a40a after v1.26.0
		generated: []string{"-azure-json"},
		existing:  []string{"peerings", "managerName", "managerResourceGroup"},
		claims: []field{
			{path: "apiServerLB.name", within: "resourceGroup"}, {path: "nodeOutboundLB.name", within: "resourceGroup"},
			{path: "controlPlaneOutboundLB.name", within: "resourceGroup"},
			{path: "securityGroup.name", within: "resourceGroup"}, {path: "routeTable.name", within: "resourceGroup"},
			{path: "privateDNSZoneName", within: "resourceGroup"}, {path: "privateDNSZoneName", within: "networkSpec.privateDNSZoneResourceGroup"},
			{path: "peerings.remoteVnetName", within: "networkSpec.vnet.name"},
			{path: "nodeResourceGroupName"}, {path: "fleetsMember.name"}, {path: "publicIP.dnsName"},
		},
	},
	{ // Google Cloud, commit 5e0bb3b2 after v1.12.0
		secretRefs: []string{"credentialsRef"},
		existing:   []string{"subnetworkRangeName", "podRangeName", "nodePoolName", "resourceManagerTags"},
		tags:       []string{"additionalLabels", "additionalMetadata"}, roleTags: []string{"-node", "-control-plane"},
		allocated: []allocation{{"GCPCluster", "spec.controlPlaneEndpoint.host", "spec.loadBalancer.internalLoadBalancer.ipAddress"}},
		claims: []field{
			{kind: "GCPManagedControlPlane", path: "clusterName"}, {is: address, path: "internalLoadBalancer.ipAddress"},
			{kind: "GCP", path: "subnets.description", within: "network.name"}, // it marks a subnet as the cluster's own
		},
	},
	{ // vSphere, commit 111a1ba9b after v1.17.0-rc.0
		clusterScoped: []string{"VSphereClusterIdentity", "VSphereDeploymentZone", "VSphereFailureDomain"},
		existing:      []string{"imageName", "className", "networkName", "storagePolicyName", "templateName", "vmClassName", "hostName"},
		needEndpoint:  []string{"VSphereCluster"},
		claims: []field{
			{is: endpoint, path: "controlPlaneIpAddr"},
			{is: address, path: "ipAddrs"},
			{is: address, path: "macAddr"},
			{path: "clusterModules.moduleUUID"},
			// The provider deletes this Secret with any cluster that names it.
			{kind: "VSphereCluster", path: "identityRef.name", within: "identityRef.kind", only: "Secret"}, {path: "credsSecretName"},
		},
	},
	{ // OpenStack, commit e52de58ab after v0.15.0-beta.0
		clusterScoped: []string{"OpenStackClusterIdentity"}, external: []string{"Image.openstack.k-orc.cloud"},
		secretRefs: []string{"identityRef"},
		existing:   []string{"filter", "image", "flavor", "externalNetwork", "cloudName", "availabilityZone"},
		tags:       []string{"serverMetadata"},
		// It replaces the gateway of the router. In both lists, the first entry is for v1beta1.
		borrowed: []field{
			{kind: "OpenStack", path: "router", within: "externalRouterIPs"},
			{kind: "OpenStack", path: "router", within: "managedRouter.externalIPs"},
		},
		allocated: []allocation{
			{"OpenStackCluster", "status.apiServerLoadBalancer.ip", "spec.apiServerFloatingIP"},
			{"OpenStackCluster", "status.apiServerManagedLoadBalancer.ip", "spec.apiServer.floatingIP"},
		},
		claims: []field{
			{is: endpoint, path: "apiServerFloatingIP"},
			{is: endpoint, path: "apiServerFixedIP"},
			{is: address, path: "floatingIP"},
			{is: address, path: "fixedIP"},
			{is: address, path: "fixedIPs.ipAddress"}, {is: address, path: "ports.macAddress"}, {is: address, path: "preAllocatedFloatingIPs"},
		},
	},
	{ // Proxmox, commit 38e3ded after v0.9.0
		secretRefs: []string{"credentialsRef"}, existing: []string{"snapName", "templateSelector"}, needEndpoint: []string{"ProxmoxCluster"},
		claims: []field{{is: address, path: "ipv4Config.addresses"}, {is: address, path: "ipv6Config.addresses"}},
	},
	{ // Hetzner, commit 1c4fe745f after v1.1.5
		borrowers: []string{"HetznerCluster"}, // AcquireSecret and ReleaseSecret
		existing:  []string{"sshKeys", "hcloudSSHKeyName", "hcloudControlPlaneMachineImageName", "hcloudWorkerMachineImageName"},
		borrowed:  []field{{kind: "Hetzner", path: "controlPlaneLoadBalancer.name"}}, // it sets the type, the algorithm and the services
		allocated: []allocation{{"HetznerCluster", "status.controlPlaneLoadBalancer.ipv4", "spec.controlPlaneLoadBalancer.name"}},
		claims:    []field{{is: endpoint, path: "clusterEndpointHost"}, {kind: "HetznerBareMetalHost", path: "serverID"}},
	},
	{ // Metal3, commit 2f6d76b8 after v1.14.0-rc.0. The other providers for bare metal were not read.
		external:     []string{"IPPool.ipam.metal3.io", "BareMetalHost.metal3.io"},
		clusterOwned: []string{"ippools.ipam.metal3.io"}, // with spec.clusterName; ip-address-manager, commit 1f5fa68
		released:     []string{"BareMetalHost.metal3.io"},
		refs:         []string{"dataTemplate", "userData", "metaData", "networkData"},
		needEndpoint: []string{"Metal3Cluster", "NutanixCluster", "TinkerbellCluster", "ByoCluster"},
	},
	{ // K3s, commit 7ed944f after v0.3.1, and RKE2, commit c8a3286 after v0.25.0
		refs: []string{"resolvConf"}, generated: []string{"-token"},
		claims: []field{
			{is: endpoint, path: "registrationAddress"}, {is: endpoint, path: "serverConfig.advertiseAddress"},
			{is: datastore, path: "externalDatastoreSecret.name"}, {path: "backupConfig.s3.bucket"},
		},
	},
	{ // Talos, by its documentation. Patches that are texts are read in claims.go.
		claims: []field{{is: endpoint, kind: "Talos", path: "vip.ip"}},
	},
	{ // k0smotron, commit 3897bbe6 after v2.1.0
		needEndpoint: []string{"RemoteCluster"},
		claims: []field{
			{is: endpoint, path: "externalAddress"}, {is: endpoint, path: "ingress.apiHost"}, {is: address, path: "ingress.konnectivityHost"},
			{is: address, kind: "RemoteMachine", path: "address"}, {is: address, kind: "PooledRemoteMachine", path: "address"},
			{is: datastore, path: "kine.dataSourceURL"},
			{is: datastore, path: "kine.dataSourceSecretName"},
			{is: datastore, path: "kine.dataSource"},
			{is: datastore, path: "kineDataSourceURL"}, {is: datastore, path: "kineDataSourceSecretName"},
			{path: "service.apiPort", within: "service.type", only: "NodePort"},
			{path: "service.konnectivityPort", within: "service.type", only: "NodePort"},
			{path: "externalCluster.etcdPrefix"}, {path: "persistence.hostPath"}, {is: caKeys, path: "certificateRefs.name"},
		},
	},
	{ // OpenShift with the assisted installer, commit 24cdcec8
		refs: []string{"manifestsConfigMapRefs"},
		claims: []field{
			{is: endpoint, path: "apiVIPs"}, {is: address, path: "ingressVIPs"},
			{kind: "OpenshiftAssistedControlPlane", path: "config.clusterName"}, // a part of the cluster's DNS names
		},
	},
	{ // Kamaji, commit b26279a after v0.20.0
		generated: []string{"-admin-kubeconfig"}, nameLabels: []string{"kamaji.clastix.io/name"},
		claims: []field{
			{path: "dataStoreSchema"}, {path: "dataStoreUsername"}, // it deletes both with the control plane
			{is: endpoint, path: "network.serviceAddress"}, {is: endpoint, path: "network.advertiseAddress"},
			{is: endpoint, path: "network.ingress.hostname"}, {is: endpoint, path: "network.gateway.hostname"},
		},
	},
})

// IsClusterOwned reports whether a provider makes a Cluster the owner of objects of this CRD outside of Cluster API.
func IsClusterOwned(definition string) bool { return slices.Contains(known.clusterOwned, definition) }

// IsReleased reports whether a provider releases the objects of a kind before their cluster is gone.
func IsReleased(kind schema.GroupKind) bool { return slices.Contains(known.released, kind.String()) }

// BorrowsSecrets reports whether the objects of a kind own the Secrets that they name only until they are deleted.
func BorrowsSecrets(kind string) bool { return slices.Contains(known.borrowers, kind) }

// IsGenerated reports whether a provider creates a Secret with this suffix after the name of one of its objects.
func IsGenerated(suffix string) bool { return slices.Contains(known.generated, suffix) }

// IsLabeledFor reports whether labels say that a provider has created an object for a cluster.
func IsLabeledFor(cluster string, labels map[string]string) bool {
	return slices.ContainsFunc(known.nameLabels, func(key string) bool { return labels[key] == cluster })
}

// merge returns one entry for all providers. The variables of a ClusterClass have the same field
// names, and do not tell their provider.
func merge(providers []provider) (all provider) {
	for _, p := range providers {
		all.clusterScoped, all.external = append(all.clusterScoped, p.clusterScoped...), append(all.external, p.external...)
		all.clusterOwned, all.released = append(all.clusterOwned, p.clusterOwned...), append(all.released, p.released...)
		all.borrowers, all.nameLabels = append(all.borrowers, p.borrowers...), append(all.nameLabels, p.nameLabels...)
		all.secretRefs, all.refs = append(all.secretRefs, p.secretRefs...), append(all.refs, p.refs...)
		all.generated, all.existing = append(all.generated, p.generated...), append(all.existing, p.existing...)
		all.needEndpoint, all.claims = append(all.needEndpoint, p.needEndpoint...), append(all.claims, p.claims...)
		all.ownerTags, all.borrowed = append(all.ownerTags, p.ownerTags...), append(all.borrowed, p.borrowed...)
		all.allocated = append(all.allocated, p.allocated...)
		all.tags, all.roleTags = append(all.tags, p.tags...), append(all.roleTags, p.roleTags...)
	}
	return all
}
