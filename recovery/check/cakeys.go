package check

import (
	"context"
	"fmt"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/providers/capi"
	"github.com/refloat-dev/refloat/recovery/controller/access"
	"github.com/refloat-dev/refloat/recovery/steps"
)

// caAsPlanned checks that the next cluster gets the keys that spec.cluster.ca asks for.
func (c *Checker) caAsPlanned(ctx context.Context, run *v1beta1.RecoveryRun, f *Findings) error {
	if steps.KeepsCAKeys(run) {
		return c.caKeepable(ctx, run, f)
	}
	clusters, obs, err := c.Observe(ctx, run, f.Manifests.Cluster.Name)
	if err != nil {
		return err
	}
	if f.Previous != nil && obs.Exists {
		certificate, err := clusters.CACertificate(ctx, obs.Incarnation)
		if err != nil {
			return err
		}
		f.Previous.CAFingerprint = steps.Fingerprint(certificate)
	}
	return clusters.Rotates(ctx, obs, f.Manifests.Cluster)
}

// caKeepable checks in the preflight that the CA keys can be kept. It also finds stored ones,
// if the new cluster does not get those of the previous cluster.
func (c *Checker) caKeepable(ctx context.Context, run *v1beta1.RecoveryRun, f *Findings) error {
	if err := f.Manifests.Cluster.HoldsCAKeys(); err != nil {
		return err
	}
	held, err := c.CAKeys.Stored(ctx, run, f.Previous)
	live := f.previousExists()
	switch {
	case err != nil:
		return err
	case held != nil:
		return c.caFits(ctx, run, held, f)
	case live:
		id, err := c.CAKeys.OfCluster(ctx, run, f.Previous)
		f.caDates = caDates(f.Previous.Name, id)
		return err
	case run.Spec.Operation == v1beta1.OperationRebuild:
		f.Notes = append(f.Notes, "there are no CA keys to keep; the new cluster gets new ones")
	}
	return nil
}

// caFits takes stored CA keys, if they still exist and nothing blocks them.
func (c *Checker) caFits(ctx context.Context, run *v1beta1.RecoveryRun, held *steps.HeldCA, f *Findings) error {
	id, err := c.CAKeys.Read(ctx, run, &held.KeptCA)
	if err != nil {
		return err
	}
	inc := capi.Incarnation{Namespace: run.Namespace, Name: run.Status.Pinned.Plan.Cluster.Name}
	if f.Previous != nil {
		inc = access.Incarnation(run, f.Previous)
	}
	f.CA, f.caDates = &held.KeptCA, caDates(inc.Name, id)
	if run.Spec.Operation == v1beta1.OperationTeardown {
		return nil
	}
	f.Notes = append(f.Notes, fmt.Sprintf("the new cluster gets %s", held))
	clusters, err := c.ClustersOf(ctx, run, inc.Name)
	if err != nil {
		return err
	}
	return clusters.Fits(ctx, inc, id)
}
