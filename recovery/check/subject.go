// Package check has the checks that show whether a cluster can be rebuilt. The preflight of a run and refloat check take
// them from one list, which is in checks.go. No check deletes anything, and those of refloat check change no cluster.
//
// To add a check, write a Func and add a line to that list.
package check

import (
	"cmp"
	"context"
	"time"

	"k8s.io/client-go/rest"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/manifests/check/lint"
	"github.com/refloat-dev/refloat/manifests/source/git"
	"github.com/refloat-dev/refloat/providers/capi/proof"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/check/verdict"
	"github.com/refloat-dev/refloat/recovery/consent"
	"github.com/refloat-dev/refloat/recovery/controller/access"
	"github.com/refloat-dev/refloat/recovery/controller/rendering"
	"github.com/refloat-dev/refloat/recovery/controller/work"
	"github.com/refloat-dev/refloat/recovery/data"
	"github.com/refloat-dev/refloat/recovery/engine"
	"github.com/refloat-dev/refloat/recovery/failover"
	"github.com/refloat-dev/refloat/recovery/point"
	"github.com/refloat-dev/refloat/recovery/record"
	"github.com/refloat-dev/refloat/recovery/report"
	"github.com/refloat-dev/refloat/recovery/teardown"
)

// Checker checks runs and plans.
type Checker struct {
	*access.Access
	Engine   engine.Engine
	Renderer *rendering.Renderer
	Active   *record.Records
	Hooks    *failover.Caller
	// Work remembers how long a cluster has not answered. Only CheckRun and CheckAgain need it.
	Work *work.Pool
	// Demand is the approval that every deletion needs; nil if the plans decide.
	Demand *recovery.Demand
	Images ImageOptions
}

// Subject is what is checked, with what earlier checks have learned about it.
type Subject struct {
	*Checker
	Result

	// run is the run that is checked. It is nil for refloat check, whose checks read scope instead.
	run *v1beta1.RecoveryRun
	// plan is the plan whose cluster is created, with its status, and now is when it was read. A run has them only for
	// the checks of its commit.
	plan *v1beta1.RecoveryPlan
	now  time.Time
	// verdict collects what the status of the plan shows besides findings. A run ignores it.
	verdict verdict.Verdict

	// blind is true if something is missing for the rendering, and cutOff without access to the management cluster.
	// A run ends as soon as one of them is true.
	blind, cutOff bool
	// credentials are those of the repository; nil if they are missing.
	credentials *engine.Access

	// point replaces Git; nil if it does not.
	point *point.Point
	// badCommit is true if the error of the preflight is that of the commit, and silent if Git or a chart server did
	// not answer. Both decide whether a run falls back to a recovery point.
	badCommit, silent bool
	// remotes are the answers of the repository and its mirrors, in this order.
	remotes []git.Probed
	// renderErr is why the commit did not render, and unsteady is true if it renders differently each time.
	renderErr error
	unsteady  bool
	// registries says how to ask for images, and withImages are the manifests with the answers.
	registries registryUse
	withImages *engine.Rendered
	// linted is the report of lint; nil if it did not run.
	linted *lint.Report
	// failed is the last commit with which a rebuild or drill failed; nil for none.
	failed *v1beta1.FailedCommit

	// deletes is true if a run would delete an existing cluster, and neverUp if that cluster never came up.
	deletes, neverUp bool
	// present is access to that cluster; nil if it cannot be asked.
	present *rest.Config
	// nightIsNear is true if a schedule announces a teardown before the check after the next one.
	nightIsNear bool
	// deletion is what the proof of ownership found, and unproven is true if it failed.
	deletion proof.Deletion
	unproven bool
	// successor is set if another plan gets the data of the previous cluster.
	successor *data.Successor
	// again is set if a webhook would not accept an existing object again, or a quota has no room for it.
	again error
	// caDates are the dates of the CA keys that the new cluster gets.
	caDates []verdict.Expiry
}

// Result is what a preflight has learned, and the run records.
type Result struct {
	Manifests *rendering.Result
	// Located is the run with what the checks have pinned, such as the identities of its management clusters.
	Located *v1beta1.RecoveryRun
	// Previous is the cluster that the run deletes or replaces; nil if there is none.
	Previous *v1beta1.Incarnation
	// Deletes names the objects that are deleted with it.
	Deletes []string
	// Compromised is the cluster that the run isolates, and exposure what an attacker could reach.
	Compromised *v1beta1.CompromisedCluster
	exposure    *report.Exposure
	// OldCAFingerprint is as in PinnedInputs.
	OldCAFingerprint string
	// Target is set if the run continues with the cluster of a failed one. Retried is also set for a repetition.
	Target  *v1beta1.Incarnation
	Retried *v1beta1.RetriedRun
	// Standby is true if Target only has to be verified again.
	Standby bool
	// Loss lists what would be lost with the previous cluster. CheckAgain sets LookedAt.
	Loss     teardown.LossFound
	LookedAt time.Time
	// Owners are the Flux and Argo CD objects that the run suspends or resumes.
	Owners []v1beta1.GitOpsOwner
	// Statement has the consequences of the run that its status does not show.
	Statement consent.Statement
	// FallbackFrom is as in PinnedInputs.
	FallbackFrom v1beta1.Phase
	// PointUse is set if the run uses a recovery point.
	PointUse recovery.PointUse
	// Notes become events. Warnings are those that users must act on during the run, so its phase shows them, too.
	Notes, Warnings []string
	// Blockers are those that refloat check would report.
	Blockers []v1beta1.Finding
}

// Details returns the function that adds the losses and the exposure to a report; nil if the report gets nothing new.
func (r *Result) Details() func(*report.Report) {
	if r == nil || r.Manifests == nil && !r.MustBeReported() {
		return nil
	}
	return func(earlier *report.Report) {
		earlier.Exposure = cmp.Or(r.exposure, earlier.Exposure)
		if r.Loss != (teardown.LossFound{}) {
			earlier.Loss = r.Loss.Preview
		}
	}
}

// MustBeReported reports whether the run has to wait until its report has the details. The origin of the commit alone
// must not keep a cluster from coming up.
func (r *Result) MustBeReported() bool {
	drilled := r.Manifests != nil && len(r.Manifests.Rendered.Drilled) > 0
	return drilled || r.Loss != (teardown.LossFound{}) || r.exposure != nil
}

// subject returns the subject for a run.
func (c *Checker) subject(run *v1beta1.RecoveryRun) *Subject {
	return &Subject{Checker: c, run: run, Located: run}
}

// scope returns the plans that are checked, with what the run has pinned so far.
func (s *Subject) scope() recovery.Scope {
	if s.run == nil {
		return recovery.PlanScope(s.plan)
	}
	return recovery.ScopeOf(s.run)
}

// record reads the ClusterRecord of the cluster that the run creates.
func (s *Subject) record(ctx context.Context) (v1beta1.ClusterRecordSpec, error) {
	return s.ClusterRecord(ctx, s.scope().Namespace, s.scope().Cluster)
}
