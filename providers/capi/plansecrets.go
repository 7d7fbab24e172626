package capi

import (
	"context"
	"slices"

	"github.com/refloat-dev/refloat/api/v1beta1"
)

// SecretsStay returns a RefusedError if a plan names a Secret of the manifests, which would be deleted with the
// cluster. Prove checks only the Secrets that exist.
func (c *Clusters) SecretsStay(ctx context.Context, m *Manifests) error {
	var secrets []string
	for _, src := range m.others {
		if src.Object.GetKind() == "Secret" {
			secrets = append(secrets, src.Object.GetName())
		}
	}
	secret, plan, err := c.neededByPlan(ctx, m.Namespace, secrets)
	if plan == "" {
		return err
	}
	return inUse(m.others[m.indexOf("Secret", secret)], m.Name, "plan "+plan+" uses it")
}

// sparesPlans returns a RefusedError if a plan names a deleted Secret that the next cluster does not have again.
func (c *Clusters) sparesPlans(ctx context.Context, namespace string, deleted *cascade, deletion Deletion) error {
	var secrets []string
	for _, o := range deletion {
		if o.Kind == "Secret" && !deleted.comesBack(o) {
			secrets = append(secrets, o.Name)
		}
	}
	secret, plan, err := c.neededByPlan(ctx, namespace, secrets)
	if plan == "" {
		return err
	}
	o := deleted.byName[nameOf("Secret", secret)]
	return deleted.refusal(o, v1beta1.ReasonObjectInUse, "plan "+plan+" uses it", deleted.share(o))
}

// neededByPlan returns the first of the Secrets that a plan names, and that plan. Both are empty if there is none.
func (c *Clusters) neededByPlan(ctx context.Context, namespace string, secrets []string) (secret, plan string, err error) {
	if len(secrets) == 0 || c.Home != nil { // the plans and their Secrets are on the management cluster that Refloat runs on
		return "", "", nil
	}
	// No cache has the plans of all shards.
	plans, err := c.listShared(ctx, c.Reader, query{kind: v1beta1.GroupVersion.WithKind("RecoveryPlan"), namespace: namespace, specs: true})
	if err != nil {
		return "", "", err
	}
	for _, name := range secrets {
		wanted := nameOf("Secret", name)
		for _, p := range plans {
			if slices.ContainsFunc(p.references, func(ref reference) bool { return ref.objectName == wanted }) {
				return name, p.Name, nil
			}
		}
	}
	return "", "", nil
}
