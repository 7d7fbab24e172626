// Package openshift describes what an OpenShift cluster has before anything is applied to it, and
// what the Operator Lifecycle Manager (OLM) adds for a Subscription.
package openshift

import (
	_ "embed"
	"maps"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/refloat-dev/refloat/internal/nested"
	"github.com/refloat-dev/refloat/manifests"
)

// Kinds that several packages look for.
var (
	// ClusterVersion exists on every OpenShift cluster and on no other. As a known kind, it
	// declares that the cluster runs OpenShift.
	ClusterVersion = schema.GroupKind{Group: "config.openshift.io", Kind: "ClusterVersion"}
	Project        = schema.GroupKind{Group: "project.openshift.io", Kind: "Project"}

	DeploymentConfig = schema.GroupKind{Group: "apps.openshift.io", Kind: "DeploymentConfig"}

	MachineConfig     = schema.GroupKind{Group: "machineconfiguration.openshift.io", Kind: "MachineConfig"}
	MachineConfigPool = schema.GroupKind{Group: MachineConfig.Group, Kind: "MachineConfigPool"}
)

//go:embed kinds.txt
var kindsFile string

// kinds has true for namespaced kinds.
var kinds = parse(kindsFile)

func parse(text string) map[schema.GroupKind]bool {
	table := map[schema.GroupKind]bool{}
	for line := range strings.Lines(text) {
		fields := strings.Fields(line)
		if len(fields) == 0 || fields[0] == "#" {
			continue
		}
		for _, field := range fields[1:] {
			kind, wide := strings.CutSuffix(field, ":cluster")
			table[schema.GroupKind{Group: fields[0], Kind: kind}] = !wide
		}
	}
	return table
}

// Declared reports whether the known kinds of a cluster say that it runs OpenShift.
func Declared(known map[schema.GroupKind]bool) bool {
	_, declared := known[ClusterVersion]
	return declared
}

// Complete adds the kinds of OpenShift to known kinds that declare it. It returns others unchanged.
func Complete(known map[schema.GroupKind]bool) map[schema.GroupKind]bool {
	if !Declared(known) {
		return known
	}
	return With(known)
}

// With returns a copy of known kinds with those of OpenShift. The value is true for namespaced kinds.
func With(known map[schema.GroupKind]bool) map[schema.GroupKind]bool {
	all := make(map[schema.GroupKind]bool, len(known)+len(kinds))
	maps.Copy(all, known)
	maps.Copy(all, kinds)
	return all
}

// Namespaced reports whether a kind is a namespaced kind of OpenShift.
func Namespaced(gk schema.GroupKind) bool { return kinds[gk] }

// Own reports whether OpenShift serves a kind in one of its own API groups.
func Own(gk schema.GroupKind) bool {
	_, served := kinds[gk]
	return served && strings.HasSuffix(gk.Group, ".openshift.io")
}

// Sign returns the first object that works only on OpenShift. A kind does not count if the objects
// include its CRD, because some kinds can be installed on other clusters.
func Sign(objects []manifests.Object) (sign manifests.ID, found bool) {
	defined := map[string]bool{}
	for _, o := range objects {
		if o.GetKind() == "CustomResourceDefinition" {
			defined[nested.String(o.Object, "spec", "group")] = true
		}
	}
	for _, o := range objects {
		id := o.ID()
		own := Own(id.GroupKind()) && !defined[id.Group]
		subscribed := id.GroupKind() == Subscription && nested.String(o.Object, "spec", "sourceNamespace") == Marketplace
		if (own || subscribed || Namespace(id.Namespace)) && (!found || id.Compare(sign) < 0) {
			sign, found = id, true
		}
	}
	return sign, found
}

// namespaces are the names after "openshift-", from ocp-namespaces.ConfigMap.yaml in
// openshift/managed-cluster-config, without those of single platforms. Other names with this prefix
// belong to operators that users install.
var namespaces = strings.Fields(`apiserver apiserver-operator authentication authentication-operator
	cloud-controller-manager cloud-controller-manager-operator cloud-credential-operator cloud-network-config-controller
	cluster-csi-drivers cluster-machine-approver cluster-node-tuning-operator cluster-samples-operator cluster-storage-operator
	config config-managed config-operator console console-operator console-user-settings controller-manager
	controller-manager-operator dns dns-operator etcd etcd-operator host-network image-registry ingress ingress-canary
	ingress-operator insights kube-apiserver kube-apiserver-operator kube-controller-manager kube-controller-manager-operator
	kube-scheduler kube-scheduler-operator kube-storage-version-migrator kube-storage-version-migrator-operator machine-api
	machine-config-operator marketplace monitoring multus network-diagnostics network-operator oauth-apiserver
	operator-lifecycle-manager operators ovn-kubernetes route-controller-manager service-ca service-ca-operator
	user-workload-monitoring`)

// Namespace reports whether a new OpenShift cluster has a namespace that Kubernetes does not.
func Namespace(name string) bool {
	rest, prefixed := strings.CutPrefix(name, "openshift-")
	return name == "openshift" || prefixed && slices.Contains(namespaces, rest)
}

// Operator reports whether a program is an operator of OpenShift itself. Each is named after one of
// its namespaces, as cluster-etcd-operator after openshift-etcd.
func Operator(program string) bool {
	name, suffixed := strings.CutSuffix(program, "-operator")
	name = strings.TrimPrefix(strings.TrimPrefix(name, "cluster-"), "openshift-")
	return suffixed && slices.ContainsFunc(namespaces, func(ns string) bool {
		return strings.TrimPrefix(strings.TrimSuffix(ns, "-operator"), "cluster-") == name
	})
}
