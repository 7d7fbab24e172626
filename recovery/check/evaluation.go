package check

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"k8s.io/client-go/rest"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/api/v1beta1/admission"
	"github.com/refloat-dev/refloat/internal/helper"
	"github.com/refloat-dev/refloat/manifests/lint"
	"github.com/refloat-dev/refloat/providers/capi"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/check/verdict"
	"github.com/refloat-dev/refloat/recovery/controller/rendering"
	"github.com/refloat-dev/refloat/recovery/controller/work"
	"github.com/refloat-dev/refloat/recovery/engine"
	"github.com/refloat-dev/refloat/recovery/gates"
	"github.com/refloat-dev/refloat/recovery/queue"
)

const (
	// evaluationLimit is the time limit of one evaluation. Checks that did not run by then are
	// unknown.
	evaluationLimit = 5 * time.Minute
	// probeEach limits the request to one remote of the repository, checkEach the checks on the
	// management cluster, and renderLimit fetching and rendering.
	probeEach   = 20 * time.Second
	checkEach   = 30 * time.Second
	renderLimit = 4 * time.Minute
)

// evaluation checks whether a plan's cluster could be rebuilt. It makes the checks of a rebuild's
// preflight, with a run that exists only in memory, and does not stop at the first fault. It sends
// only reads and dry runs.
type evaluation struct {
	*Checker
	run   *v1beta1.RecoveryRun
	facts verdict.Facts
	// plan is the plan whose cluster is created, with its status.
	plan    *v1beta1.RecoveryPlan
	fetched fetched

	access    engine.Access
	manifests *rendering.Result
	// found is what the checks of the preflight found so far.
	found *Findings
	// locked is true without credentials for the repository, blind if something is missing for the
	// rendering, and cutOff without access to the management cluster.
	locked, blind, cutOff bool
	// deletes is true in the preflight of a run that would delete an existing cluster.
	deletes bool
	// unavailable is the error if refloat-helper could not be used.
	unavailable error
	// expired are warnings about dates that have passed.
	expired []string
	// findings are those of lint.
	findings []lint.Finding
	// present is access to the cluster that a run would replace; nil if it cannot be asked.
	present *rest.Config
}

// Evaluate checks whether the cluster of a plan could be rebuilt now. It does not stop at a fault. It shares the
// answers that Git servers and the management cluster gave after since; with a zero time, it asks them.
func (c *Checker) Evaluate(ctx context.Context, plan *v1beta1.RecoveryPlan, since time.Time) verdict.Facts {
	c = new(*c)
	c.Renderer = new(*c.Renderer)
	c.Renderer.Since = since
	ctx, cancel := context.WithTimeout(capi.Advisory(ctx, since), evaluationLimit)
	defer cancel()
	e := &evaluation{
		Checker: c,
		run:     rebuildOf(plan),
		facts:   objectives(plan, c.Clock.Now()),
		plan:    plan,
		fetched: forPlan(plan),
		found:   &Findings{},
	}
	for _, one := range checks {
		before := len(e.facts.Faults)
		e.take(ctx, one.evaluated)
		if one.of&(deletions|detaching) == 0 { // what stops no deletion is no blocker
			for i := before; i < len(e.facts.Faults); i++ {
				e.facts.Faults[i].Warning = true
			}
		}
	}
	e.facts.Deletes = e.found.deletion.Summary()
	return e.facts
}

// step is one check of an evaluation, with its time limit.
type step struct {
	limit time.Duration
	check verdict.Check
	do    func(*evaluation, context.Context) error
}

// commitChecks check a plan and its rendered commit. Evaluations and the preflights of runs that delete a cluster
// share them, so both find the same blockers.
var commitChecks = []step{
	{checkEach, verdict.CheckActive, (*evaluation).serves},
	{checkEach, verdict.CheckAfter, (*evaluation).ordered},
	{checkEach, verdict.CheckClusterAPI, (*evaluation).earlierFindings},
	{checkEach, verdict.CheckSources, (*evaluation).logins},
	{imagesLimit, verdict.CheckImages, (*evaluation).pullable},
	{renderLimit, verdict.CheckLint, (*evaluation).lint},
	{checkEach, verdict.CheckExpiry, (*evaluation).expiring},
	{rehearsalLimit, verdict.CheckValidation, (*evaluation).creatable},
	{checkEach, verdict.CheckOldCluster, (*evaluation).namesOldCluster},
	{checkEach, verdict.CheckVersion, (*evaluation).offered},
	{checkEach, verdict.CheckLastDrill, (*evaluation).failing},
}

func (e *evaluation) take(ctx context.Context, steps []step) {
	for _, step := range steps {
		bounded, cancel := context.WithTimeout(ctx, step.limit)
		err := work.Safely(bounded, func() error { return step.do(e, bounded) })
		cancel()
		if err != nil {
			e.fault(err, step.check)
		}
	}
}

// rebuildOf returns the rebuild that would be started now.
func rebuildOf(plan *v1beta1.RecoveryPlan) *v1beta1.RecoveryRun {
	run := &v1beta1.RecoveryRun{
		Spec: v1beta1.RecoveryRunSpec{PlanRef: v1beta1.PlanReference{Name: plan.Name}, Operation: v1beta1.OperationRebuild},
	}
	run.Namespace, run.Name, run.UID = plan.Namespace, plan.Name, plan.UID
	run.Status.Pinned = &v1beta1.PinnedInputs{PlanUID: plan.UID, PlanGeneration: plan.Generation, Plan: *plan.Spec.DeepCopy()}
	run.Status.Pinned.CompromisedSince = plan.CompromisedSince()
	return run
}

// objectives returns the objectives of a plan, and what was measured.
func objectives(plan *v1beta1.RecoveryPlan, now time.Time) verdict.Facts {
	f := verdict.Facts{Now: now, Failed: plan.Status.FailedCommit}
	if age := plan.Spec.Check.MaxDrillAge; age != nil {
		f.MaxDrillAge = age.Duration
	}
	if objective := plan.Spec.Objective.RecoveryTime; objective != nil {
		f.Objective = objective.Duration
	}
	if last := recovery.LastDrill(plan); last != nil {
		f.LastDrill = last.FinishedAt.Time
		if took, err := time.ParseDuration(last.RecoveryTime); err == nil {
			f.RecoveryTime = took
		}
	}
	return f
}

// serves checks that it is known which cluster is active. After a failover that is another one, which is a normal state.
func (e *evaluation) serves(ctx context.Context) error {
	fault, err := e.Active.Replaced(ctx, e.plan)
	switch {
	case fault == nil:
		return err
	case fault.Reason != v1beta1.ReasonNotActive:
		return fault
	}
	e.warn(verdict.CheckActive, fault.Message)
	return nil
}

// lookUpSecrets checks the Secrets that the plan names, except the bootstrap Secrets.
func (e *evaluation) lookUpSecrets(ctx context.Context) error {
	var err error
	if e.access, err = e.Checker.Source(ctx, e.run, e.run.Status.Pinned.Plan.Source); err != nil {
		e.blind, e.locked = true, true
		e.fault(err, verdict.CheckSecrets)
	}
	if _, err := e.Mirrors(ctx, e.run); err != nil {
		e.blind = true
		e.fault(err, verdict.CheckSecrets)
	}
	_, err = e.SigningKey(ctx, e.run)
	return err
}

func (e *evaluation) lookUpBootstrapSecrets(ctx context.Context) error {
	for i := range e.run.Status.Pinned.Plan.BootstrapSecrets {
		if _, err := e.BootstrapSecretAt(ctx, e.run, i); err != nil {
			e.blind = true
			e.fault(err, verdict.CheckBootstrapSecrets)
		}
	}
	return nil
}

// probe checks each remote of the repository, unless the credentials are missing.
func (e *evaluation) probe(ctx context.Context) error {
	plan := e.run.Status.Pinned.Plan
	if e.locked {
		return nil
	}
	request := engine.RequestFor(plan, e.run.Namespace, plan.Cluster.Name, "", e.access)
	request.Since = e.Renderer.Since
	answers, err := e.Engine.Probe(ctx, request, probeEach)
	for _, a := range answers {
		remote := verdict.Remote{URL: a.URL, Tip: a.Tip}
		if a.Err != nil {
			remote.Fault = a.Err.Error()
		}
		e.facts.Remotes = append(e.facts.Remotes, remote)
	}
	return err
}

// renderTwice renders as a rebuild would, first without pins and then with the pins of the first
// result.
func (e *evaluation) renderTwice(ctx context.Context) error {
	if e.blind {
		return nil
	}
	confirming := *e.Renderer
	confirming.Confirm = true
	m, err := confirming.RenderFrozen(ctx, e.run, "", nil)
	if err != nil {
		e.fetched.renderErr = err
		return err
	}
	e.rendered(m)
	e.found.Manifests = m
	e.facts.Volumes = volumesOf(m)
	first := m.Rendered
	pinned := e.run.DeepCopy()
	m.PinSources(pinned.Status.Pinned)
	second, err := confirming.RenderFrozen(ctx, pinned, first.Commit, first.Frozen)
	if err != nil {
		return fmt.Errorf("render the same commit again: %w", err)
	}
	e.facts.Rendered.Unsteady = second.Rendered.Digest != first.Digest || second.Rendered.ClusterDigest != first.ClusterDigest
	return nil
}

func (e *evaluation) rendered(m *rendering.Result) {
	e.manifests = m
	first := m.Rendered
	e.facts.Rendered = &verdict.Rendered{
		Commit:         first.Commit,
		Digest:         first.RebuildDigest,
		Objects:        len(first.State),
		Infrastructure: m.Cluster.Infrastructure(),
	}
}

// lint checks the manifests. If they did not render, it checks the units that do, so that one that cannot be fetched
// does not hide the problems of the others.
func (e *evaluation) lint(ctx context.Context) error {
	var rendered *engine.Rendered
	if e.manifests != nil {
		rendered = e.manifests.Rendered
	} else if broken, fetched := errors.AsType[*engine.CommitError](e.fetched.renderErr); fetched {
		e.facts.BrokenCommit = broken.Commit
		rendered, _ = e.Renderer.ForLint(ctx, e.run) // the error of the whole rendering is a blocker already
	}
	if rendered == nil {
		return nil
	}
	report, err := e.Engine.Lint(rendered, e.run.Status.Pinned.Plan, e.facts.Now)
	if err != nil {
		return err
	}
	found := &verdict.Lint{}
	for _, f := range report.Findings {
		switch {
		case f.Severity == lint.Error:
			found.Errors = append(found.Errors, sentence(f))
		case f.Severity == lint.Warning && !lint.AboutExpiry(f.Rule): // the check Expiry lists those
			found.Warnings++
		}
	}
	if i := slices.IndexFunc(report.Ignored, func(f lint.Finding) bool { return f.Severity == lint.Error && f.IgnoredByFile }); i >= 0 {
		e.warn(verdict.CheckLint, ".refloat.yaml ignores errors, such as: "+sentence(report.Ignored[i]))
	}
	e.facts.Lint, e.findings, e.expired = found, report.Findings, expiredInLint(report, e.facts.Now)
	e.facts.Faults = append(e.facts.Faults, staleTable(report)...)
	for _, one := range report.Expiries {
		e.facts.Expiries = append(e.facts.Expiries, verdict.Expiry{Subject: one.Subject, At: one.At, Blocks: one.Severity == lint.Error})
	}
	return nil
}

// sentence describes a finding. For a Secret, which is decrypted here, it gives only the location
// and the rule, unless the finding is about a date.
func sentence(f lint.Finding) string {
	at := f.Object.String()
	if f.Origin.String() != "" {
		at += " (" + f.Origin.String() + ")"
	}
	if f.Object.Kind == "Secret" && !lint.AboutExpiry(f.Rule) {
		return fmt.Sprintf("%s violates rule %s; see refloat lint", at, f.Rule)
	}
	return fmt.Sprintf("%s: %s: %s. %s", at, f.Rule, f.Message, f.Fix)
}

// managed checks that the plan's management cluster can be used.
func (e *evaluation) managed(ctx context.Context) error {
	_, err := e.ClustersOf(ctx, e.run, e.run.Status.Pinned.Plan.Cluster.Name)
	e.cutOff = err != nil
	return err
}

// drillable warns if a drill would be refused. A rebuild works all the same.
func (e *evaluation) drillable(ctx context.Context) error {
	if e.manifests == nil || e.cutOff {
		return nil
	}
	drill := e.run.DeepCopy()
	drill.Spec.Operation = v1beta1.OperationDrill
	e.manifests.PinSources(drill.Status.Pinned)
	m, err := e.Renderer.RenderFrozen(ctx, drill, e.manifests.Rendered.Commit, nil)
	if err == nil {
		err = cmp.Or(e.noMisdirectedDrill(ctx, drill), e.isolated(ctx, drill, &Findings{Manifests: m}))
	}
	if fault := recovery.AsFault(err); fault != nil {
		e.warn(verdict.CheckDrill, "a drill would be refused: "+fault.Message)
	}
	return nil // other errors say nothing about a rebuild
}

// earlierFindings takes over what the checks before those of the commit left to them.
func (e *evaluation) earlierFindings(context.Context) error {
	e.keptCA(e.found.caDates)
	return e.found.again
}

// failing finds a drill of the plan that failed and is still deleting its cluster. The plan's
// status names it only after that.
func (e *evaluation) failing(ctx context.Context) error {
	if e.facts.Rendered == nil {
		return nil
	}
	plan, rendered := recovery.IncomingSide(e.run).Plan, e.facts.Rendered
	found, err := e.RunsThat(ctx, e.run.Namespace, func(run *v1beta1.RecoveryRun) bool {
		if run.Status.FinishedAt != nil || run.Spec.Operation != v1beta1.OperationDrill {
			return false
		}
		failed := gates.FailedCommitOf(run, e.facts.Now)
		// A run that ended well since then may have brought the commit up.
		return failed != nil && failed.Has(rendered.Commit, rendered.Digest) && e.facts.LastDrill.Before(run.Status.StartedAt.Time)
	}, queue.OfPlan(plan), queue.Present())
	if known := e.facts.Failed; len(found) > 0 && (known == nil || !known.Has(rendered.Commit, rendered.Digest)) {
		e.facts.Failed = gates.FailedCommitOf(&found[0], e.facts.Now)
	}
	return err
}

// offered compares the requested version with those that the cluster's class offers, if the class
// lists any.
func (e *evaluation) offered(ctx context.Context) error {
	if e.manifests == nil || e.cutOff {
		return nil
	}
	clusters, err := e.ClustersOf(ctx, e.run, e.manifests.Cluster.Name)
	if err != nil {
		return err
	}
	offer, err := clusters.Checks().Offered(ctx, e.manifests.Cluster)
	if err != nil || offer == nil {
		return err
	}
	e.facts.Version = &verdict.Version{Wanted: offer.Wanted, Class: offer.Class, Offered: offer.Versions}
	return nil
}

// approvable checks that approvals count, if the deletion of the cluster needs one.
func (e *evaluation) approvable(ctx context.Context) error {
	if e.Demand == nil && e.run.Status.Pinned.Plan.Teardown.Policy != v1beta1.TeardownNeedsApproval {
		return nil
	}
	why, err := admission.Unproven(ctx, e.Reader, time.Time{})
	if err == nil {
		e.facts.Approvals = &verdict.Approvals{Unproven: why}
	}
	return err
}

// fault records the error of a check. If no remote of the repository has a commit, that is reported
// only once.
func (e *evaluation) fault(err error, otherwise verdict.Check) {
	if _, missing := errors.AsType[*helper.UnavailableError](err); missing {
		e.unavailable = err
	}
	check, unsure := classify(err, e.facts.Remotes, otherwise)
	silent := true
	for _, r := range e.facts.Remotes {
		silent = silent && r.Fault != ""
	}
	if check == verdict.CheckGit && silent && len(e.facts.Remotes) > 0 && !unsure {
		return
	}
	// Several checks can stumble over the same thing.
	if !slices.ContainsFunc(e.facts.Faults, func(f verdict.Fault) bool { return f.Message == err.Error() }) {
		e.facts.Faults = append(e.facts.Faults, verdict.Fault{Check: check, Message: err.Error(), Unsure: unsure})
	}
}

// warn records a problem that does not stop a rebuild.
func (e *evaluation) warn(check verdict.Check, message string) {
	e.facts.Faults = append(e.facts.Faults, verdict.Fault{Check: check, Message: message, Warning: true})
}
