package check

import (
	"context"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/providers/capi"
	"github.com/refloat-dev/refloat/recovery/controller/access"
	"github.com/refloat-dev/refloat/recovery/point"
)

// caAsPlanned checks that the next cluster gets the keys that spec.cluster.ca asks for.
func (c *Checker) caAsPlanned(ctx context.Context, run *v1beta1.RecoveryRun, f *Findings) error {
	if point.KeepsCAKeys(run) {
		return c.caKeepable(ctx, run, f)
	}
	clusters, obs, err := c.Observe(ctx, run, f.Manifests.Cluster.Name)
	if err != nil {
		return err
	}
	if f.Previous != nil && obs.Exists {
		certificate, err := clusters.Catalog().CACertificate(ctx, obs.Incarnation)
		if err != nil {
			return err
		}
		f.Previous.CAFingerprint = capi.Fingerprint(certificate)
	}
	return clusters.Checks().Rotates(ctx, obs, f.Manifests.Cluster)
}

// caKeepable checks that the CA keys can be read from the previous cluster or from the store, and that nothing blocks them.
func (c *Checker) caKeepable(ctx context.Context, run *v1beta1.RecoveryRun, f *Findings) error {
	if err := f.Manifests.Cluster.HoldsCAKeys(); err != nil {
		return err
	}
	keys, live, err := c.Renderer.CAKeysOf(ctx, run, f.Previous)
	inc := capi.Incarnation{Namespace: run.Namespace, Name: run.Status.Pinned.Plan.Cluster.Name}
	if f.Previous != nil {
		inc = access.Incarnation(run, f.Previous)
	}
	f.caDates = caDates(inc.Name, keys)
	switch {
	case err != nil || live || run.Spec.Operation == v1beta1.OperationTeardown:
		return err
	case len(keys) == 0:
		f.Notes = append(f.Notes, "there are no CA keys to keep; the new cluster gets new ones")
		return nil
	}
	clusters, err := c.ClustersOf(ctx, run, inc.Name)
	if err != nil {
		return err
	}
	return clusters.Checks().Fits(ctx, inc, keys)
}

// saveCAKeys copies the CA keys to the store. No override skips it, because they are deleted even with a dead cluster.
func (c *Checker) saveCAKeys(ctx context.Context, run *v1beta1.RecoveryRun, f *Findings) error {
	if !point.KeepsCAKeys(run) || !f.previousExists() {
		return nil
	}
	ctx, cancel := context.WithTimeout(ctx, storeLimit)
	defer cancel()
	return c.Renderer.SaveCAKeys(ctx, run, f.Previous)
}
