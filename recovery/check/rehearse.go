package check

import (
	"context"
	"fmt"
	"time"

	"k8s.io/client-go/rest"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/manifests/apply/rehearsal"
	"github.com/refloat-dev/refloat/providers/capi"
	"github.com/refloat-dev/refloat/providers/capi/template"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/controller/access"
)

const (
	// rehearsalLimit limits the dry runs of all manifests.
	rehearsalLimit = 90 * time.Second
	// stageLimit limits the search for a cluster for the dry runs, which may be dead.
	stageLimit = 10 * time.Second
)

// creatable finds objects that the API server of a new cluster would refuse. The present cluster
// may have them, because updates of existing objects can pass.
func (e *evaluation) creatable(ctx context.Context) error {
	if e.manifests == nil {
		return nil
	}
	// An unreachable cluster blocks nothing: it may be dead, and a rebuild is the way to replace
	// it.
	present, why := e.dryRunCluster(ctx, e.run)
	e.present = present
	result, err := e.Engine.Rehearse(ctx, e.manifests.Rendered, present, e.deletes)
	if result == nil {
		return err
	}
	release := template.KubernetesVersion(e.manifests.Rendered.Cluster)
	for _, r := range result.Refusals {
		e.facts.Refusals = append(e.facts.Refusals, refused(r, release))
	}
	for _, gap := range result.Gaps {
		text := gap.String()
		if why != nil {
			text += ": " + why.Error()
		}
		e.facts.Unrehearsed = append(e.facts.Unrehearsed, text)
	}
	return err
}

func refused(r rehearsal.Refusal, release string) string {
	by := "the API server"
	if release != "" {
		by = "Kubernetes " + release
	}
	return fmt.Sprintf("%s (%s) cannot be created, because %s rejects it: %s", r.ID, r.Origin, by, r.Message)
}

// dryRunCluster returns access to the cluster that a run would replace, for dry runs; nil if there is none
// or it cannot be asked.
func (c *Checker) dryRunCluster(ctx context.Context, run *v1beta1.RecoveryRun) (*rest.Config, error) {
	if !recovery.IntentOf(run).Graceful() {
		return nil, nil //nolint:nilnil // the run takes the cluster for dead
	}
	ctx, cancel := context.WithTimeout(ctx, stageLimit)
	defer cancel()
	plan := &v1beta1.RecoveryPlan{Spec: recovery.OutgoingPlan(run)}
	plan.Namespace, plan.Name = run.Namespace, recovery.OutgoingSide(run).Plan
	config, inc, err := c.Live(ctx, plan)
	if err != nil || config == nil || c.AssumeRole == nil {
		return config, err
	}
	// If no run created the cluster, Refloat creates no account in it unasked. A dry run writes
	// nothing.
	if made, err := access.IdentityOf(ctx, c.Reader, inc); err != nil || made == "" {
		return config, err
	}
	return c.AssumeRole(ctx, config, capi.RoleApplier)
}
