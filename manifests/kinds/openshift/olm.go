package openshift

import (
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/refloat-dev/refloat/internal/nested"
	"github.com/refloat-dev/refloat/manifests"
)

const olm, olmV1 = "operators.coreos.com", "olm.operatorframework.io"

// Kinds of OLM and of OLM v1.
var (
	Subscription          = schema.GroupKind{Group: olm, Kind: "Subscription"}
	ClusterServiceVersion = schema.GroupKind{Group: olm, Kind: "ClusterServiceVersion"}
	OperatorGroup         = schema.GroupKind{Group: olm, Kind: "OperatorGroup"}
	InstallPlan           = schema.GroupKind{Group: olm, Kind: "InstallPlan"}
	CatalogSource         = schema.GroupKind{Group: olm, Kind: "CatalogSource"}
	ClusterExtension      = schema.GroupKind{Group: olmV1, Kind: "ClusterExtension"}
	ClusterCatalog        = schema.GroupKind{Group: olmV1, Kind: "ClusterCatalog"}
)

const (
	// Marketplace is the namespace of the catalogs that all namespaces can use.
	Marketplace = "openshift-marketplace"
	// Operators is the namespace with the OperatorGroup for operators that watch all namespaces.
	Operators = "openshift-operators"
)

// Installs reports whether OLM installs an operator for objects of a kind.
func Installs(gk schema.GroupKind) bool { return gk == Subscription || gk == ClusterExtension }

// CatalogOf returns the CatalogSource of a Subscription.
func CatalogOf(subscription *unstructured.Unstructured) manifests.ID {
	spec := nested.Map(subscription.Object, "spec")
	return manifests.ID{Group: olm, Kind: CatalogSource.Kind, Namespace: nested.String(spec, "sourceNamespace"), Name: nested.String(spec, "source")}
}

// DefaultCatalog reports whether a new OpenShift cluster has a CatalogSource.
func DefaultCatalog(id manifests.ID) bool {
	return id.Namespace == Marketplace &&
		slices.Contains([]string{"redhat-operators", "certified-operators", "community-operators", "redhat-marketplace"}, id.Name)
}

// Package is what an operator adds to the cluster.
type Package struct {
	// Groups are the API groups of its CRDs, and Namespaces the namespaces that it creates. A group with
	// a leading dot stands for all groups with this suffix.
	Groups, Namespaces []string
}

// Has reports whether the operator has kinds in an API group.
func (p Package) Has(group string) bool {
	return slices.ContainsFunc(p.Groups, func(g string) bool { return g == group || strings.HasPrefix(g, ".") && strings.HasSuffix(group, g) })
}

// PackageOf returns what is known about the package of a Subscription or ClusterExtension.
func PackageOf(u *unstructured.Unstructured) Package {
	switch u.GroupVersionKind().GroupKind() {
	case Subscription:
		return packages[nested.String(u.Object, "spec", "name")]
	case ClusterExtension:
		return packages[nested.String(u.Object, "spec", "source", "catalog", "packageName")]
	}
	return Package{}
}

func groups(names ...string) Package { return Package{Groups: names} }

// packages has operators whose name does not tell their API groups. Each pair is used together in
// redhat-cop/gitops-catalog (commit 7727f24), gnunn-gitops/cluster-config (commit 82a8b34),
// OCP-on-NERC/nerc-ocp-config (commit c257b1cf) or redhat-ai-services/ai-accelerator (commit f241ba2).
var packages = map[string]Package{
	"openshift-gitops-operator":       {Groups: []string{"argoproj.io"}, Namespaces: []string{"openshift-gitops"}},
	"openshift-cert-manager-operator": {Groups: []string{"cert-manager.io"}, Namespaces: []string{"cert-manager"}},
	"rhods-operator":                  {Groups: []string{"opendatahub.io", ".opendatahub.io"}, Namespaces: []string{"redhat-ods-applications", "rhods-notebooks"}},

	"advanced-cluster-management":          groups(".open-cluster-management.io", "agent-install.openshift.io"),
	"ansible-automation-platform-operator": groups("automationcontroller.ansible.com", "automationhub.ansible.com"),
	"businessautomation-operator":          groups("app.kiegroup.org"),
	"cluster-logging":                      groups("logging.openshift.io", "observability.openshift.io"),
	"costmanagement-metrics-operator":      groups("costmanagement-metrics-cfg.openshift.io"),
	"devspaces":                            groups("org.eclipse.che", "controller.devfile.io"),
	"file-integrity-operator":              groups("fileintegrity.openshift.io"),
	"gpu-operator-certified":               groups("nvidia.com"),
	"lightspeed-operator":                  groups("ols.openshift.io"),
	"lvms-operator":                        groups("lvm.topolvm.io"),
	"nvidia-network-operator":              groups("mellanox.com"),
	"odf-operator":                         groups("ocs.openshift.io", "odf.openshift.io", "noobaa.io", "objectbucket.io"),
	"openshift-pipelines-operator-rh":      groups("tekton.dev", ".tekton.dev"),
	"rhacs-operator":                       groups("platform.stackrox.io"),
	"rhbk-operator":                        groups("k8s.keycloak.org"),
	"rhcl-operator":                        groups("kuadrant.io", ".kuadrant.io"),
	"rhsso-operator":                       groups("keycloak.org"),
	"sandboxed-containers-operator":        groups("kataconfiguration.openshift.io"),
	"serverless-operator":                  groups("operator.knative.dev", "operator.serverless.openshift.io"),
	"servicemeshoperator":                  groups("maistra.io"),
	"servicemeshoperator3":                 groups("sailoperator.io"),
	"sriov-network-operator":               groups("sriovnetwork.openshift.io"),
	"web-terminal":                         groups("workspace.devfile.io"),

	"openshift-custom-metrics-autoscaler-operator": groups("keda.sh"),

	"group-sync-operator": groups("redhatcop.redhat.io"),
	"patch-operator":      groups("redhatcop.redhat.io"),

	"leader-worker-set":                              groups("operator.openshift.io"),
	"openshift-external-secrets-operator":            groups("operator.openshift.io", "external-secrets.io"),
	"openshift-zero-trust-workload-identity-manager": groups("operator.openshift.io"),
}
