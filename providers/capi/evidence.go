package capi

import (
	"context"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/keys"
)

// keptPrefix starts keys.AnnotationPlan of a compromised Cluster. No plan can have such a name, so no run deletes it.
const keptPrefix = "compromised/"

// Kept reports whether the Cluster is kept after an attack.
func (o Observation) Kept() bool { return strings.HasPrefix(o.Plan, keptPrefix) }

// Pause stops Cluster API from replacing, adding or deleting anything of a cluster.
func (c *Clusters) Pause(ctx context.Context, inc Incarnation) error {
	return c.edit(ctx, inc, "pause", func(cluster *unstructured.Unstructured) {
		cluster.Object["spec"] = map[string]any{"paused": true}
	})
}

// KeepAsEvidence takes a Cluster away from the plan.
func (c *Clusters) KeepAsEvidence(ctx context.Context, inc Incarnation) error {
	return c.edit(ctx, inc, "mark", func(cluster *unstructured.Unstructured) {
		cluster.SetAnnotations(map[string]string{keys.AnnotationPlan: keptPrefix + c.plan})
	})
}

// edit merges fields into a Cluster. It fails if the Cluster was recreated.
func (c *Clusters) edit(ctx context.Context, inc Incarnation, verb string, set func(*unstructured.Unstructured)) error {
	if c.Destroyer == nil {
		return errNoDestroyer(inc)
	}
	before := c.Catalog().clusterNamed(inc)
	cluster := before.DeepCopy()
	cluster.SetUID(inc.UID)
	set(cluster)
	return unlessChanged(c.Destroyer.Patch(ctx, cluster, client.MergeFrom(before)), inc, verb)
}
