package openshift

import (
	"slices"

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
	return manifests.ID{
		Group:     olm,
		Kind:      CatalogSource.Kind,
		Namespace: nested.String(spec, "sourceNamespace"),
		Name:      nested.String(spec, "source"),
	}
}

// DefaultCatalog reports whether a new OpenShift cluster has a CatalogSource.
func DefaultCatalog(id manifests.ID) bool {
	return id.Namespace == Marketplace &&
		slices.Contains([]string{"redhat-operators", "certified-operators", "community-operators", "redhat-marketplace"}, id.Name)
}
