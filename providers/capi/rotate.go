package capi

import (
	"context"

	"sigs.k8s.io/cluster-api/util/secret"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/internal/sortedmap"
	"github.com/refloat-dev/refloat/providers/capi/template"
)

// Rotates returns an error unless the next cluster gets new keys: an InputError if the manifests have
// keys, and a RefusedError if a Secret with keys would outlive the observed cluster.
func (c *Checks) Rotates(ctx context.Context, obs Observation, m *template.Manifests) error {
	for _, src := range m.Others {
		if m.HasSigningKey(src.Object) {
			return src.Errorf("has a private key of the cluster, but spec.cluster.ca is Rotate. " +
				"Remove the Secret from the repository; to use your own keys, set the field to Keep and create it on the management cluster")
		}
	}
	line := c.catalog.lineage(obs.Incarnation)
	for purpose, key := range sortedmap.All(template.SigningKeys) {
		live, err := c.catalog.identitySecret(ctx, obs.Namespace, obs.Name, purpose)
		if err != nil {
			return err
		}
		if live == nil || len(live.Data[key]) == 0 {
			continue
		}
		// Some providers generate the keys through a kind that Refloat may not read, as Kamaji does. If such
		// a Secret stays all the same, the fingerprint of the new CA shows it.
		if obs.Exists && len(live.OwnerReferences) > 0 && !live.CreationTimestamp.Time.Before(obs.CreatedAt) {
			continue
		}
		stays, err := line.stays(ctx, live)
		if err != nil {
			return err
		}
		if stays {
			return refusedf(v1beta1.ReasonCANotRotated,
				"Secret %s/%s is not deleted with the Cluster, so the next one would get the same keys, although spec.cluster.ca is Rotate. "+
					"If you provided these keys, set the field to Keep; otherwise delete the Secret", live.Namespace, live.Name)
		}
	}
	return nil
}

// CACertificate returns the CA certificate of a cluster as PEM; nil if its provider has no such Secret.
func (c *Catalog) CACertificate(ctx context.Context, inc Incarnation) ([]byte, error) {
	held, err := c.identitySecret(ctx, inc.Namespace, inc.Name, string(secret.ClusterCA))
	if err != nil || held == nil {
		return nil, err
	}
	return held.Data[secret.TLSCrtDataName], nil
}
