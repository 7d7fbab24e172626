package check

import (
	"context"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/providers/capi"
	"github.com/refloat-dev/refloat/recovery/controller/access"
	"github.com/refloat-dev/refloat/recovery/point"
)

// caAsPlanned checks that the next cluster gets the keys that spec.cluster.ca asks for.
func caAsPlanned(ctx context.Context, s *Subject) []Finding {
	if point.KeepsCAKeys(s.scope()) {
		return failure(caKeepable(ctx, s))
	}
	clusters, obs, err := s.Observe(ctx, s.scope(), s.Manifests.Cluster.Name)
	if err != nil {
		return failure(err)
	}
	if s.Previous != nil && obs.Exists {
		certificate, err := clusters.Catalog().CACertificate(ctx, obs.Incarnation)
		if err != nil {
			return failure(err)
		}
		s.OldCAFingerprint = capi.Fingerprint(certificate)
	}
	return failure(clusters.Checks().Rotates(ctx, obs, s.Manifests.Cluster))
}

// caKeepable checks that the CA keys can be read from the previous cluster or from the store, and that nothing blocks them.
func caKeepable(ctx context.Context, s *Subject) error {
	scope := s.scope()
	if err := s.Manifests.Cluster.HoldsCAKeys(); err != nil {
		return err
	}
	keys, live, err := s.Renderer.CAKeysOf(ctx, scope, s.Previous)
	inc := capi.Incarnation{Namespace: scope.Namespace, Name: scope.Cluster}
	if s.Previous != nil {
		inc = access.Incarnation(scope.Namespace, s.Previous)
	}
	s.caDates = caDates(inc.Name, keys)
	switch {
	case err != nil || live || scope.Operation == v1beta1.OperationTeardown:
		return err
	case len(keys) == 0:
		s.Notes = append(s.Notes, "there are no CA keys to keep; the new cluster gets new ones")
		return nil
	}
	clusters, err := s.ClustersOf(ctx, scope, inc.Name)
	if err != nil {
		return err
	}
	return clusters.Checks().Fits(ctx, inc, keys)
}

// saveCAKeys copies the CA keys to the store. No override skips it, because they are deleted even with a dead cluster.
func saveCAKeys(ctx context.Context, s *Subject) []Finding {
	if !point.KeepsCAKeys(s.scope()) || !s.Previous.HasCluster() {
		return nil
	}
	ctx, cancel := context.WithTimeout(ctx, storeLimit)
	defer cancel()
	return failure(s.Renderer.SaveCAKeys(ctx, s.scope(), s.Previous))
}
