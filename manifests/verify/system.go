package verify

import (
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/util/sets"

	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/kinds"
	"github.com/refloat-dev/refloat/manifests/kinds/builtin"
)

// systemKinds are only written by nodes and the control plane.
var systemKinds = sets.New(
	"Node", "CSINode.storage.k8s.io", "CSIStorageCapacity.storage.k8s.io",
	"VolumeAttachment.storage.k8s.io", "ResourceSlice.resource.k8s.io",
)

// components are the field managers of Kubernetes and its installers.
var components = sets.New(
	"kube-apiserver", "kube-controller-manager", "kube-scheduler", "kubelet", "kube-proxy",
	"kubeadm", "cloud-controller-manager", "kube-aggregator", "apiextensions",
	"api-priority-and-fairness-config-producer-v1", "api-priority-and-fairness-config-consumer-v1", "kwok",
)

const (
	// simulatedProvisioner is the provisioner of the default StorageClass in local clusters.
	simulatedProvisioner = "local.refloat.dev/simulated"
	bootstrapping        = "kubernetes.io/bootstrapping"
	autoManaged          = "kube-aggregator.kubernetes.io/automanaged"
	autoUpdated          = "apf.kubernetes.io/autoupdate-spec"
	mirrorPod            = "kubernetes.io/config.mirror"
)

// addons are the add-ons of kubeadm by kind. They are matched by name, because cluster upgrades
// with other tools also write them.
var addons = map[string][]string{
	"Deployment.apps": {"coredns"},
	"DaemonSet.apps":  {"kube-proxy"},
	"Service":         {"kube-dns"},
	"ServiceAccount":  {"coredns", "kube-proxy"},
	"ConfigMap": {
		"coredns", "kube-proxy", "kubeadm-config", "kubelet-config",
		"extension-apiserver-authentication",
		"kube-apiserver-legacy-service-account-token-tracking",
	},
	"Secret":                                {"kubeadm-certs"},
	"Role.rbac.authorization.k8s.io":        {"kube-proxy"},
	"RoleBinding.rbac.authorization.k8s.io": {"kube-proxy"},
}

// ofSystem returns the reason if Kubernetes creates the object, or an empty string.
func ofSystem(s stray) string {
	switch {
	case systemKinds.Has(s.id.GroupKind().String()):
		return "written only by nodes and the control plane"
	case bornWithNamespace(s.id):
		return BornWithNamespace
	case s.labels[bootstrapping] != "" || s.labels[autoManaged] != "" || s.annotations[autoUpdated] != "":
		return "managed by the API server"
	case byComponents(s.managers):
		return "written only by Kubernetes"
	case s.annotations[mirrorPod] != "" && s.id.Kind == "Pod":
		return "a static pod of a node"
	case addon(s):
		return "an add-on of the cluster"
	}
	return named(s)
}

// UpdatedAddOn reports whether an object differs from the inventory, but may be a part of an add-on that
// its provider has updated: a changed workload, or a system object with the label of an add-on that no user wrote.
func (l *Live) UpdatedAddOn() bool {
	altered := l.Reason == Altered
	if !altered && l.Reason != NotInInventory {
		return false
	}
	system := (l.ID.Namespace == "" || l.ID.Namespace == "kube-system") && l.ID.Kind != "Secret"
	ofUser := slices.ContainsFunc(l.Writers, Writer.ByHand) || l.Annotations["meta.helm.sh/release-name"] != ""
	return altered && l.ID.Group == "apps" || system && !ofUser && addon(stray{id: l.ID, labels: l.Labels})
}

func addon(s stray) bool {
	for _, label := range kinds.Collect(func(p *kinds.Product) []string { return p.AddOnLabels }) {
		if s.labels[label] != "" {
			return true
		}
	}
	return s.id.Namespace == "kube-system" && slices.Contains(addons[s.id.GroupKind().String()], s.id.Name)
}

// named handles objects that can only be recognized by name and kind.
func named(s stray) string {
	name := s.id.Name
	const fixed = "a built-in object of Kubernetes"
	switch s.id.Group {
	case "rbac.authorization.k8s.io":
		return when(builtInRBAC(s), fixed)
	case "scheduling.k8s.io":
		return when(name == "system-node-critical" || name == "system-cluster-critical", fixed)
	case "storage.k8s.io":
		return when(s.provisioner == simulatedProvisioner, "the default storage of the cluster")
	case "networking.k8s.io":
		return when(s.id.Kind == "ServiceCIDR" && name == "kubernetes", fixed)
	case "certificates.k8s.io":
		return when(s.id.Kind == "ClusterTrustBundle" && strings.HasPrefix(name, "kubernetes.io:"), fixed)
	case "":
		return when(coreOfSystem(s), fixed)
	}
	return ""
}

// builtInRBAC leaves out what only users wrote, and what "oc adm policy" names after a role.
func builtInRBAC(s stray) bool {
	byUsers := len(s.managers) > 0 && !slices.ContainsFunc(s.managers, func(m string) bool { return !ByHand(m) })
	return builtInRoleName(s.id) && !byUsers && !grantedWithOC(s)
}

func builtInRoleName(id manifests.ID) bool {
	return id.Group == "rbac.authorization.k8s.io" && text.HasAnyPrefix(id.Name, "system:", "kubeadm:")
}

// bornWithNamespace reports whether every namespace contains the object.
func bornWithNamespace(id manifests.ID) bool {
	return id.Group == "" && (id.Kind == "ServiceAccount" && id.Name == "default" ||
		id.Kind == "ConfigMap" && id.Name == "kube-root-ca.crt")
}

func coreOfSystem(s stray) bool {
	switch s.id.Kind {
	case "Namespace":
		return builtin.Namespace(s.id.Name)
	case "Service", "Endpoints":
		return s.id.Namespace == "default" && s.id.Name == "kubernetes"
	case "Secret":
		return s.id.Namespace == "kube-system" && strings.HasPrefix(s.id.Name, "bootstrap-token-")
	case "ServiceAccount":
		// The ServiceAccounts of the controllers have only a name, so managedFields is empty.
		return s.id.Namespace == "kube-system" && len(s.managers) == 0
	case "ConfigMap":
		return s.id.Namespace == "kube-public" && s.id.Name == "cluster-info"
	}
	return false
}

// byComponents reports whether only Kubernetes components wrote the object.
func byComponents(managers []string) bool {
	for _, m := range managers {
		if !components.Has(m) {
			return false
		}
	}
	return len(managers) > 0
}
