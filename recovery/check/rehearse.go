package check

import (
	"context"
	"fmt"
	"time"

	"k8s.io/client-go/rest"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/providers/capi"
	"github.com/refloat-dev/refloat/providers/capi/template"
	"github.com/refloat-dev/refloat/recovery/check/verdict"
	"github.com/refloat-dev/refloat/recovery/record"
)

const (
	// rehearsalLimit limits the dry runs of all manifests.
	rehearsalLimit = 90 * time.Second
	// stageLimit limits the search for a cluster for the dry runs, which may be dead.
	stageLimit = 10 * time.Second
	// maxRefusals limits the refused objects that are listed, and maxGaps the reasons why a refusal is unknown.
	maxRefusals, maxGaps = 8, 3
)

// objectsAccepted finds objects that the API server of a new cluster would refuse. The present cluster
// may have them, because updates of existing objects can pass.
func objectsAccepted(ctx context.Context, s *Subject) []Finding {
	// An unreachable cluster blocks nothing: it may be dead, and a rebuild is the way to replace
	// it.
	present, why := dryRunCluster(ctx, s)
	s.present = present
	result, err := s.Engine.Rehearse(ctx, s.Manifests.Rendered, present)
	found := failure(err)
	if result == nil {
		return found
	}
	release := template.KubernetesVersion(s.Manifests.Rendered.Cluster)
	var refusals []string
	for _, r := range result.Refusals {
		refusals = append(refusals, refused(r, release))
	}
	found = append(found, findingsOf(Blocker, verdict.Truncate(refusals, maxRefusals, "%d more objects would be refused"))...)
	for _, gap := range result.Gaps[:min(len(result.Gaps), maxGaps)] {
		message := gap.String()
		if why != nil {
			message += ": " + why.Error()
		}
		found = append(found, warning(message, "")...)
	}
	return found
}

func refused(r manifests.Problem, release string) string {
	by := "the API server"
	if release != "" {
		by = "Kubernetes " + release
	}
	return fmt.Sprintf("%s (%s) cannot be created, because %s rejects it: %s", r.Object, r.Origin, by, r.Message)
}

// dryRunCluster returns access to the cluster that a run would replace, for dry runs; nil if there is none
// or it cannot be asked.
func dryRunCluster(ctx context.Context, s *Subject) (*rest.Config, error) {
	scope := s.scope()
	if !scope.Intent.Graceful() {
		return nil, nil //nolint:nilnil // the run takes the cluster for dead
	}
	ctx, cancel := context.WithTimeout(ctx, stageLimit)
	defer cancel()
	plan := &v1beta1.RecoveryPlan{Spec: scope.Old.Spec}
	plan.Namespace, plan.Name = scope.Namespace, scope.Old.Plan
	config, inc, err := s.Live(ctx, plan)
	if err != nil || config == nil || s.AssumeRole == nil {
		return config, err
	}
	// If no run created the cluster, Refloat creates no account in it unasked. A dry run writes
	// nothing.
	if made, err := record.IdentityOf(ctx, s.Reader, inc); err != nil || made == "" {
		return config, err
	}
	return s.AssumeRole(ctx, config, capi.RoleApplier)
}
