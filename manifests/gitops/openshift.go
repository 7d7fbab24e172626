package gitops

import (
	"context"

	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/gitops/argocd"
	"github.com/refloat-dev/refloat/manifests/kinds"
	"github.com/refloat-dev/refloat/manifests/kinds/openshift"
	"github.com/refloat-dev/refloat/manifests/source/git"
)

// subscribe records the kinds of Argo CD if an object makes OLM install it.
func (s *state) subscribe(o manifests.Object) {
	if !kinds.PackageOf(o.Unstructured).Has(argocd.Group) {
		return
	}
	for _, kind := range []string{argocd.KindApplication, argocd.KindApplicationSet, argocd.KindAppProject, "ArgoCD"} {
		s.scopes[schema.GroupKind{Group: argocd.Group, Kind: kind}] = true
	}
}

// openShiftSign returns an object that shows that the manifests are for OpenShift, if the caller
// asked for that and did not know it.
func (d *driver) openShiftSign() (manifests.ID, bool) {
	if !d.options.DetectOpenShift || openshift.Declared(d.options.KnownKinds) {
		return manifests.ID{}, false
	}
	return openshift.Sign(d.state.all())
}

// expandForOpenShift starts again, because the kinds of the cluster can change what charts render.
func expandForOpenShift(ctx context.Context, snap *git.Snapshot, paths []string, o Options, sign manifests.ID) (*Result, error) {
	o.KnownKinds = openshift.With(o.KnownKinds)
	result, err := Expand(ctx, snap, paths, o)
	if err != nil {
		return nil, err
	}
	result.Detected = o.KnownKinds
	assumed := manifests.Warningf("Refloat assumes OpenShift because of %s. "+
		"In a plan, add {group: config.openshift.io, kind: ClusterVersion, clusterScoped: true} to spec.knownKinds", sign)
	result.Warnings = append(result.Warnings, assumed.Scrubbed(result.Private.Scrub))
	return result, nil
}
