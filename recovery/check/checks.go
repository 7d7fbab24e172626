package check

import (
	"cmp"
	"context"
	"slices"
	"time"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/check/verdict"
	"github.com/refloat-dev/refloat/recovery/controller/work"
	"github.com/refloat-dev/refloat/recovery/teardown"
	"github.com/refloat-dev/refloat/schedules"
)

// Func is a check. It returns the problems that it finds, and may add what it learns to the subject.
type Func func(context.Context, *Subject) []Finding

// line is one line of the list.
type line struct {
	// name is shown with the findings, as one CamelCase word. A check that only runs make needs none.
	name string
	do   Func
	in   occasions
	// needs is what the check cannot do without. refloat check skips it if an earlier check found that missing.
	needs needs
	// limit replaces defaultLimit. It does not apply where a run stops at the first blocker.
	limit time.Duration
}

// occasions says when a check is made.
type occasions int

const (
	// commits is for most new checks. refloat check makes them, and so does a run that deletes a cluster or creates a
	// standby. Their blockers protect only a working cluster, and a run continues if such a check cannot be made.
	commits occasions = 1 << iota
	// plans is for refloat check. What stops no deletion can only warn there.
	plans
	// forecasts is for refloat check, too. It predicts a step of a deletion that it must not take, so it can block.
	forecasts

	// The rest are for runs, which stop at the first blocker, and wait until each check could be made.

	// deletions are rebuilds and teardowns. Refloat deletes no cluster that it cannot rebuild.
	deletions
	drills
	// failovers include failbacks.
	failovers
	// rehearsals are drills of a failover. They make those checks of the failover that change and drain nothing.
	rehearsals
	// retries continue with the cluster of a failed run.
	retries
	// secondLook follows a wait before a deletion, for example for an approval.
	secondLook

	// replacements are the runs that have a previous cluster, and starts all that begin with nothing.
	replacements = deletions | failovers | rehearsals
	starts       = replacements | drills
)

// needs is a set of things that earlier checks provide.
type needs int

const (
	// rendered means that the subject has its Manifests.
	rendered needs = 1 << iota
	// management means that the management cluster can be used.
	management
	// ownership means that the proof of ownership has not failed. Without it, it is unknown what remains of the cluster,
	// and the advice of a check could be harmful.
	ownership

	everything = rendered | management | ownership
)

// defaultLimit limits a check that only asks the management cluster.
const defaultLimit = 30 * time.Second

// list returns all checks in the order in which they are made and shown (design rule 17).
func list() []line {
	return []line{
		{name: "ManagementCluster", do: managementUsable, in: forecasts},
		{do: asExpected, in: deletions | failovers},
		{do: findPrevious, in: replacements},
		{name: verdict.CheckOwnership, do: previousOwned, in: forecasts, needs: management},
		{do: stillDeletable, in: secondLook},
		{name: checkRecoveryPoint, do: recordKnowsTheStore, in: deletions | drills | failovers | secondLook | plans},

		{name: checkSecrets, do: credentialsExist, in: forecasts},
		{name: "BootstrapSecrets", do: ofCommit(bootstrapSecretsExist), in: starts | secondLook | plans},
		{name: checkSecrets, do: signingKeyExists, in: starts | secondLook | plans},

		{name: verdict.CheckGit, do: provePromotion, in: starts | retries | plans, limit: renderLimit},
		{do: checkRetry, in: retries},
		{do: standbyDistrusts, in: failovers | rehearsals},
		{do: commitRenders, in: starts},
		{name: verdict.CheckGit, do: askRemotes, in: forecasts, limit: renderLimit},
		{name: verdict.CheckRendering, do: rendersTwice, in: forecasts, limit: renderLimit},
		{name: verdict.CheckGit, do: remotesAnswer, in: forecasts},
		{do: ofCommit(applyOrderFinishes), in: deletions | drills}, // refloat check gets this from lint
		{name: verdict.CheckRendering, do: ofCommit(smokeTestsDefined), in: starts | plans, needs: everything},

		{do: notJustRebuilt, in: deletions},
		{do: nameFree, in: drills},
		{do: isolated, in: drills},
		{name: "Drill", do: drillable, in: plans, needs: rendered | management, limit: renderLimit},
		{name: checkClusterAPI, do: ofCommit(apartFromOriginal), in: replacements | plans, needs: everything},
		{do: findCompromised, in: deletions},
		{name: verdict.CheckOwnership, do: attackKnown, in: forecasts},
		{do: findExposure, in: deletions | drills | failovers},
		{do: hooksUsable, in: failovers | rehearsals}, // after the fence, it would be too late
		{do: findStandby, in: failovers | rehearsals},

		{name: verdict.CheckOwnership, do: proveOwnership, in: replacements | secondLook | plans, needs: everything},
		{name: checkClusterAPI, do: ofCommit(clusterAccepted), in: deletions | drills | secondLook | plans, needs: everything},
		{name: checkClusterAPI, do: findOwners, in: replacements | retries | secondLook | plans, needs: everything},
		{name: checkClusterAPI, do: caAsPlanned, in: deletions | plans, needs: everything},
		{name: "Leftovers", do: noLeftovers, in: deletions | drills | plans, needs: everything},

		// A run makes the checks of its commit here, and judges their blockers in noBlockers.
		{do: findBlockers, in: deletions},
		{do: findBlockersAgain, in: secondLook},
		{name: "Active", do: activeKnown, in: commits},
		{name: "After", do: orderPossible, in: commits},
		{name: checkSources, do: loginsWork, in: commits, needs: rendered},
		{name: "Images", do: imagesPullable, in: commits, needs: rendered, limit: imagesLimit},
		{name: verdict.CheckRendering, do: rendersAlike, in: commits, needs: rendered},
		{name: "Lint", do: passesLint, in: commits, limit: renderLimit},
		{name: "Validation", do: objectsAccepted, in: commits, needs: rendered, limit: rehearsalLimit},
		{name: checkOldCluster, do: oldClusterUnnamed, in: commits, needs: rendered | management},
		{name: checkClusterAPI, do: acceptedAgain, in: commits},
		{name: "KubernetesVersion", do: versionOffered, in: commits, needs: rendered | management},
		{name: "Expiry", do: nothingExpires, in: commits},
		{name: "LastDrill", do: commitCameUp, in: commits},
		{name: "LastDrill", do: recordKnowsLastTest, in: commits},

		{do: dataRestorable, in: replacements},
		{name: "Data", do: dataProtected, in: plans, needs: rendered | management},
		{do: checkLoss, in: deletions},      // late, to be close to the deletion; refloat loss shows it beforehand
		{do: notJustRebuilt, in: deletions}, // again, because the cluster may answer only now
		{do: bothClusters, in: failovers},
		{do: checkLossAgain, in: secondLook},
		{do: samePromotion, in: failovers | rehearsals},
		{do: standbyCreatable, in: rehearsals},
		{do: failoverPossible, in: drills},

		{do: storeHasItsFiles, in: deletions | failovers}, // after the check for losses, which saves the Secrets again
		{name: checkRecoveryPoint, do: storeComplete, in: forecasts},
		{do: saveCAKeys, in: deletions | secondLook},
		{do: pointStored, in: deletions | failovers | secondLook},
		{name: checkRecoveryPoint, do: pointReadable, in: forecasts, limit: storeLimit},
		{do: oldRecordKnowsLastTest, in: failovers | secondLook},
		{do: findConsequences, in: deletions | failovers},
		{do: noBlockers, in: deletions | failovers}, // late, because blockers do not protect a dead cluster
		{do: noBlockersAgain, in: secondLook},
		{do: drilledFirst, in: deletions | failovers},
		{name: teardown.CheckLoss, do: drillIsDue, in: plans, needs: management},
		{do: snapshotStored, in: deletions | failovers | secondLook}, // after all refusals, so that these use no space
		{name: "Hubs", do: hubsLetGo, in: forecasts, needs: management, limit: 2 * time.Minute},

		{name: "Approvals", do: approvalsCount, in: plans},
		{name: checkSources, do: onlyCached, in: plans, needs: rendered},
		{name: schedules.Check, do: underSchedules, in: plans, needs: rendered},
		{name: teardown.CheckLoss, do: roomForSnapshot, in: plans},
		{name: teardown.CheckLoss, do: asItRuns, in: plans, needs: rendered | management, limit: lossTimeout},
		{name: checkOldCluster, do: namesOfOthers, in: plans, needs: rendered},
		{name: "Jobs", do: jobsRunAgain, in: plans, needs: rendered},
		{name: "Standby", do: actsTwice, in: plans, needs: rendered},
		{name: "RecoveryTime", do: recoveredInTime, in: plans},
	}
}

// The names that several checks share.
const (
	checkSecrets       = "Secrets"
	checkSources       = "Sources"
	checkClusterAPI    = "ClusterAPI"
	checkOldCluster    = "OldCluster"
	checkRecoveryPoint = "RecoveryPoint"
)

// occasionOf returns which checks the preflight of a run makes.
func occasionOf(run *v1beta1.RecoveryRun) occasions {
	switch {
	case run.Spec.Rebuild.RetryOf != "":
		return retries
	case recovery.FailsOver(run):
		return failovers
	case run.IsDrill():
		return drills
	}
	return deletions
}

// untilBlocked makes the checks of an occasion, and returns the error of the first one that blocks or cannot be made.
func (s *Subject) untilBlocked(ctx context.Context, occasion occasions) error {
	for _, l := range list() {
		if l.in&occasion == 0 {
			continue
		}
		if err := errorOf(l.do(ctx, s)); err != nil {
			return err
		}
	}
	return nil
}

// inTurn makes some checks, and returns the findings of the first one that blocks or cannot be made.
func (s *Subject) inTurn(ctx context.Context, checks ...Func) []Finding {
	for _, do := range checks {
		if found := do(ctx, s); errorOf(found) != nil {
			return found
		}
	}
	return nil
}

// all makes each check of an occasion that can be made, and returns all findings.
func (s *Subject) all(ctx context.Context, occasion occasions) (findings []Finding) {
	for _, l := range list() {
		if l.in&occasion == 0 || l.needs&s.missing() != 0 {
			continue
		}
		for _, f := range l.make(ctx, s) {
			// Several checks can meet the same error.
			repeated := f.err != nil && slices.ContainsFunc(findings, func(other Finding) bool { return other.Message == f.Message })
			if !repeated {
				findings = append(findings, f)
			}
		}
	}
	return findings
}

// make makes the check within its time limit, and names its findings.
func (l line) make(ctx context.Context, s *Subject) (found []Finding) {
	ctx, cancel := context.WithTimeout(ctx, cmp.Or(l.limit, defaultLimit))
	defer cancel()
	panicked := work.Safely(ctx, func() error {
		found = l.do(ctx, s)
		return nil
	})
	found = append(found, failure(panicked)...)
	for i := range found {
		f := &found[i]
		f.Check = cmp.Or(f.Check, l.name)
		if f.Severity == Blocker && l.in&(deletions|commits|forecasts) == 0 {
			f.Severity = Warning
		}
	}
	return found
}

// missing returns what the earlier checks could not provide.
func (s *Subject) missing() (missing needs) {
	if s.Manifests == nil {
		missing |= rendered
	}
	if s.cutOff {
		missing |= management
	}
	if s.unproven {
		missing |= ownership
	}
	return missing
}
