package handover

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"

	helmrelease "helm.sh/helm/v4/pkg/release/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/utils/clock"

	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/apply"
	"github.com/refloat-dev/refloat/manifests/cluster"
	"github.com/refloat-dev/refloat/manifests/gitops"
	"github.com/refloat-dev/refloat/manifests/health"
	"github.com/refloat-dev/refloat/manifests/index"
	"github.com/refloat-dev/refloat/manifests/render/helm"
)

var secrets = cluster.Builtin(index.Secret.WithVersion("v1"))

// releases writes the records of the Helm releases of a plan.
type releases struct {
	clock   clock.PassiveClock
	objects []manifests.Object
	// ofFlux are written with their HelmRelease. rest have none that the run applies.
	ofFlux map[manifests.ID]gitops.Handover
	rest   []gitops.Handover
	// operated is the part of rest that is written with a FluxInstance, if the run has one.
	operated []gitops.Handover
	// suspended is as in Plan.
	suspended bool
}

func (p Plan) releases(clock clock.PassiveClock) *releases {
	r := &releases{clock: clock, objects: p.Objects, suspended: p.Suspended, ofFlux: map[manifests.ID]gitops.Handover{}}
	for _, h := range p.handovers() {
		switch {
		case h.Release == nil:
		case h.Definition != manifests.ID{} && h.Unapplied == nil:
			r.ofFlux[h.Definition] = h
		default:
			r.rest = append(r.rest, h)
		}
		if h.Unapplied != nil && p.toolsRun() {
			r.operated = append(r.operated, h)
		}
	}
	return r
}

// before implements apply.Options.Before.
func (r *releases) before(ctx context.Context, c *cluster.Client, o manifests.Object, resource cluster.Resource) error {
	var err error
	switch h, isRelease := r.ofFlux[o.ID()]; {
	case isRelease:
		err = r.prepareHelmRelease(ctx, c, h, o, resource)
	case o.GroupKind() == index.FluxKustomization && r.suspended:
		err = r.prepareKustomization(ctx, c, o, resource)
	case o.GroupKind() == index.FluxInstance:
		err = r.prepareFluxInstance(ctx, c, o, resource)
	}
	if _, conflict := errors.AsType[*recordError](err); conflict {
		return apply.Final(err)
	}
	return err
}

// check fails before anything is applied if a release exists with another chart.
func (r *releases) check(ctx context.Context, c *cluster.Client) error {
	for _, h := range slices.AppendSeq(slices.Clone(r.rest), maps.Values(r.ofFlux)) {
		found, err := revisions(ctx, c, h)
		if err == nil && len(found) > 0 {
			_, err = readOwn(&found[0], h)
		}
		if err != nil {
			return failureOf(h, err)
		}
	}
	return nil
}

// recordRest writes the records that no HelmRelease was applied with.
func (r *releases) recordRest(ctx context.Context, c *cluster.Client) error {
	for _, h := range r.rest {
		// The namespace of a HelmRelease that is not applied need not exist.
		if _, err := r.record(ctx, c, h); err != nil && !apierrors.IsNotFound(err) {
			return failureOf(h, err)
		}
	}
	return nil
}

// failureOf returns an *apply.Error if a retry cannot help.
func failureOf(h gitops.Handover, err error) error {
	if conflict, ok := errors.AsType[*recordError](err); ok {
		failed := apply.ObjectResult{ID: conflict.secret, Status: health.Failed, Failed: true, Message: conflict.Error()}
		return &apply.Error{Failed: []apply.ObjectResult{failed}}
	}
	return fmt.Errorf("record Helm release %s/%s: %w", h.StorageNamespace, h.Release.Name, err)
}

// recordError means that a release cannot be recorded until a user changes something.
type recordError struct {
	secret  manifests.ID
	message string
}

func (e *recordError) Error() string { return e.message }

// record creates the first revision of a release, unless the release has one. It returns that revision if it is the
// only one and a run wrote it. Otherwise it returns nil, and the release is the business of its installer.
func (r *releases) record(ctx context.Context, c *cluster.Client, h gitops.Handover) (*helmrelease.Release, error) {
	found, err := revisions(ctx, c, h)
	if err != nil {
		return nil, err
	}
	if len(found) == 0 {
		created, err := r.create(ctx, c, h)
		if err != nil {
			return nil, err
		}
		found = append(found, *created)
	}
	stored, err := readOwn(&found[0], h)
	byRun := func(m metav1.ManagedFieldsEntry) bool { return m.Manager == manifests.FieldManager }
	if err != nil || len(found) > 1 || !slices.ContainsFunc(found[0].GetManagedFields(), byRun) {
		return nil, err
	}
	return stored, nil
}

// revisions returns up to two records of a release, which is enough to tell whether it has more than one.
func revisions(ctx context.Context, c *cluster.Client, h gitops.Handover) ([]unstructured.Unstructured, error) {
	return c.ListSome(ctx, secrets, h.StorageNamespace, metav1.ListOptions{LabelSelector: h.Release.RecordSelector(), Limit: 2})
}

// readOwn returns the revision in a Secret, unless that is of another chart.
func readOwn(secret *unstructured.Unstructured, h gitops.Handover) (*helmrelease.Release, error) {
	stored, err := helm.ReadRecord(secret)
	if err != nil {
		return nil, &recordError{manifests.IDOf(secret), fmt.Sprintf("%v; delete it, or use another release name", err)}
	}
	if chart := stored.Chart.Name(); chart != h.Release.Chart {
		return nil, &recordError{manifests.IDOf(secret), fmt.Sprintf(
			"Helm release %s/%s already exists with chart %.64q, and an upgrade to chart %q would delete its objects; use another release name",
			h.StorageNamespace, h.Release.Name, chart, h.Release.Chart)}
	}
	return stored, nil
}

func (r *releases) create(ctx context.Context, c *cluster.Client, h gitops.Handover) (*unstructured.Unstructured, error) {
	id := manifests.ID{Kind: secrets.Kind, Namespace: h.StorageNamespace, Name: h.Release.Name}
	secret, err := h.Release.Record(h.StorageNamespace, r.clock.Now().UTC())
	if err != nil {
		return nil, &recordError{id, err.Error()}
	}
	w, err := cluster.NewWrite(secret, secrets, manifests.FieldManager)
	if err != nil {
		return nil, &recordError{id, err.Error()}
	}
	w.Answer = true
	created, err := c.Create(ctx, w)
	if apierrors.IsInvalid(err) || apierrors.IsRequestEntityTooLargeError(err) {
		return nil, &recordError{id, fmt.Sprintf("the API server refuses the record of Helm release %s/%s, as it would for Helm: %s",
			h.StorageNamespace, h.Release.Name, cluster.Explain(err, cluster.Secret, nil))}
	}
	return created, err
}
