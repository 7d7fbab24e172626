package loss

import (
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/util/sets"

	"github.com/refloat-dev/refloat/internal/nested"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/index"
	"github.com/refloat-dev/refloat/manifests/kinds"
)

// wholeKinds are read with all their fields: volumes, Services that may serve them,
// ServiceAccounts without managedFields, HelmReleases for their release, and ReplicaSets for their images. Workloads that may
// store data on nodes and custom resources that represent external data are also read completely.
var wholeKinds = sets.New(
	"ServiceAccount", "Service", "PersistentVolume", "PersistentVolumeClaim", "HelmRelease.helm.toolkit.fluxcd.io", replicaSet,
)

func whole(gk schema.GroupKind, categories []string) bool {
	return wholeKinds.Has(gk.String()) || kinds.Of(gk).DataOnNodes || holdsOutside(gk, categories) != nil || counted(gk)
}

// needed reports whether all fields of an object are needed. For workloads, this is only the
// case if they store data on nodes.
func needed(o *unstructured.Unstructured) bool {
	gk := o.GroupVersionKind().GroupKind()
	if gk.String() == replicaSet {
		return nested.Int(o.Object, 0, "status", "readyReplicas") > 0
	}
	if !kinds.Of(gk).DataOnNodes {
		return gk != index.EndpointSlice && gk.Kind != "DaemonSet" // these are only counted
	}
	paths, _ := directories(o)
	return len(paths) > 0
}

// Backup says whether the last backup before the deletion would have the data of a claim.
type Backup struct {
	// By names the object that configures the backup, and Address is the URL of its server, if that is known.
	By, Address string
	// WhyNot is empty if it would.
	WhyNot string
}

// backedUp reports whether the data of a claim comes back, and why. Other backups do not count, because they
// lack the last writes and no run restores them.
func (j *judge) backedUp(claim manifests.ID) (covered bool, why string) {
	b, protected := j.Backups[claim]
	host := index.HostOf(b.Address)
	switch {
	case j.Backups == nil:
		return false, "to back it up and restore it, set spec.data in the plan"
	case !protected:
		return false, "no backup tool of the repository protects it"
	case b.WhyNot != "":
		return false, b.By + " does not help: " + b.WhyNot
	case j.serves(host) || host != "" && !strings.ContainsAny(host, ".:"):
		return false, b.By + " stores its backups in the cluster itself"
	}
	return true, "the next cluster restores it with " + b.By
}
