package check

import (
	"context"
	"time"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/check/verdict"
)

// operations is a set of kinds of runs.
type operations int

const (
	// deletions are rebuilds and teardowns. Refloat deletes no cluster that it cannot rebuild.
	deletions operations = 1 << iota
	drills
	// failovers include failbacks.
	failovers
	// rehearsals are drills of a failover. They make those checks of the failover that change and drain nothing.
	rehearsals
	// detaching is for a check that no preflight makes, because a run learns the same when it detaches the cluster from its hubs.
	detaching
)

// checks is the one list for preflights and for refloat check (design rule 17). A preflight makes those
// of its operation, and stops at the first fault. An evaluation takes the steps of all that a rebuild
// or a drill makes, so that it reports what they would refuse. A check that stops no deletion can only warn.
var checks = []struct {
	of        operations
	preflight check
	evaluated []step
}{
	// The Cluster is the one that the request names.
	{deletions | failovers, (*Checker).asExpected, aboutTheRequest},
	// The cluster belongs to the plan, may be deleted, and is not a management cluster.
	{deletions | failovers | rehearsals, (*Checker).findPrevious, []step{
		{checkEach, verdict.CheckManagement, (*evaluation).managed},
		{checkEach, verdict.CheckOwnership, (*evaluation).previous},
	}},
	// The record of the cluster was not lost.
	{deletions | drills, (*Checker).recordKnowsTheStore, []step{{checkEach, verdict.CheckRecoveryPoint, (*evaluation).recordComplete}}},
	// The Secrets that Git cannot hold are there.
	{deletions | drills | failovers | rehearsals, (*Checker).secretsExist, []step{
		{checkEach, verdict.CheckSecrets, (*evaluation).lookUpSecrets},
		{checkEach, verdict.CheckBootstrapSecrets, (*evaluation).lookUpBootstrapSecrets},
	}},
	// A recovery point of the other plan proves a promoted commit. If not, the run continues with a warning.
	{
		deletions | drills | failovers | rehearsals,
		(*Checker).provePromotion,
		[]step{{renderLimit, verdict.CheckGit, (*evaluation).promoted}},
	},
	// A failover does not bring the commit of an attacker up on the standby.
	{failovers | rehearsals, (*Checker).standbyDistrusts, aboutTheRequest},
	// The commit can be fetched and rendered.
	{deletions | drills | failovers | rehearsals, (*Checker).render, []step{
		{renderLimit, verdict.CheckGit, (*evaluation).probe},
		{renderLimit, verdict.CheckRendering, (*evaluation).renderTwice},
	}},
	// No workload needs an object that waits for it. An evaluation gets this from lint.
	{deletions | drills, ofCommit((*Checker).applyOrderFinishes), nil},
	// The manifests have the CronJobs of the plan's own checks.
	{
		deletions | drills | failovers | rehearsals,
		ofCommit((*Checker).checksDefined),
		same(verdict.CheckRendering, (*Checker).checksDefined),
	},
	// Another run did not do the same a moment ago.
	{deletions, (*Checker).notJustRebuilt, aboutTheRequest},
	// No Cluster has the temporary name, or is left from a drill that reached another cluster. drillable reports the latter.
	{drills, (*Checker).nameFree, aboutTheRequest},
	// The copy shares no address or cloud resource with the live cluster.
	{drills, (*Checker).isolated, []step{{renderLimit, verdict.CheckDrill, (*evaluation).drillable}}},
	// Nor does a cluster that has another name than in Git.
	{
		deletions | failovers | rehearsals,
		ofCommit((*Checker).apartFromOriginal),
		same(verdict.CheckClusterAPI, (*Checker).apartFromOriginal),
	},
	// A compromised cluster belongs to the plan.
	{deletions, (*Checker).findCompromised, []step{{checkEach, verdict.CheckOwnership, (*evaluation).compromised}}},
	{deletions | drills | failovers, (*Checker).findExposure, aboutTheRequest},
	// After the fence, it would be too late to find a broken hook.
	{failovers | rehearsals, (*Checker).hooksUsable, aboutTheRequest},
	// A standby that exists matches the commit.
	{failovers | rehearsals, (*Checker).findStandby, aboutTheRequest},
	// All that is deleted with the Cluster belongs to the plan, and no other cluster uses it.
	{deletions | failovers | rehearsals, (*Checker).proveOwnership, same(verdict.CheckOwnership, (*Checker).proveOwnership)},
	// The management cluster accepts the Cluster API manifests.
	{deletions | drills, ofCommit((*Checker).clusterAccepted), same(verdict.CheckClusterAPI, (*Checker).clusterAccepted)},
	// Flux or Argo CD can be suspended, if it applies them, too.
	{deletions | failovers | rehearsals, (*Checker).findOwners, same(verdict.CheckClusterAPI, (*Checker).findOwners)},
	// The CA keys can be kept or replaced, as the plan says.
	{deletions, (*Checker).caAsPlanned, same(verdict.CheckClusterAPI, (*Checker).caAsPlanned)},
	// No earlier cluster holds an address or a volume of the new one.
	{deletions | drills, (*Checker).noLeftovers, same(verdict.CheckLeftovers, (*Checker).noLeftovers)},
	// Collects the blockers of the commit.
	{deletions, (*Checker).findBlockers, commitChecks},
	// Without a last backup, the backups that there are meet the objective.
	{
		deletions | failovers | rehearsals,
		(*Checker).dataRestorable,
		[]step{{checkEach, verdict.CheckData, (*evaluation).dataProtected}},
	},
	// No data is lost. It is late, to be close to the deletion. refloat loss shows it beforehand.
	{deletions, (*Checker).checkLoss, aboutTheRequest},
	// Again, because the cluster may answer only now.
	{deletions, (*Checker).notJustRebuilt, aboutTheRequest},
	// The new cluster can be created, and no data is lost with the old one.
	{failovers, (*Checker).bothClusters, aboutTheRequest},
	{failovers | rehearsals, (*Checker).samePromotion, aboutTheRequest},
	// The store still has the kept Secrets. It follows the check for losses, which saves them again.
	{deletions | failovers, (*Checker).storeHasItsFiles, []step{{checkEach, verdict.CheckRecoveryPoint, (*evaluation).storeComplete}}},
	// The store has the CA keys, if the plan keeps them.
	{deletions, (*Checker).saveCAKeys, aboutTheRequest},
	// A recovery point can bring the deleted cluster back.
	{deletions | failovers, (*Checker).pointStored, []step{{storeLimit, verdict.CheckRecoveryPoint, (*evaluation).pointReadable}}},
	{deletions | failovers, (*Checker).findConsequences, aboutTheRequest},
	// It is last, because blockers do not protect a dead cluster.
	{deletions | failovers, (*Checker).noBlockers, aboutTheRequest},
	// Each hub would let the cluster go.
	{of: detaching, evaluated: []step{{2 * time.Minute, verdict.CheckHubs, (*evaluation).hubs}}},
	// Advice.
	{evaluated: []step{
		{checkEach, verdict.CheckApprovals, (*evaluation).approvable},
		{checkEach, verdict.CheckSources, (*evaluation).onlyCached},
		{checkEach, verdict.CheckSchedule, (*evaluation).underSchedules},
		{checkEach, verdict.CheckOldCluster, (*evaluation).namesOfOthers},
	}},
}

// aboutTheRequest marks a check that an evaluation cannot make, because its answer depends on who
// requests what, and when.
var aboutTheRequest []step

// same returns the step that makes a check of a preflight unchanged. Without the proof of ownership it
// is unknown what remains of the cluster, and the advice of later checks could be harmful.
func same(as verdict.Check, do check) []step {
	return []step{{checkEach, as, func(e *evaluation, ctx context.Context) error {
		if e.found.Manifests == nil || e.cutOff || e.found.unproven {
			return nil
		}
		return do(e.Checker, ctx, e.run, e.found)
	}}}
}

func checksOf(run *v1beta1.RecoveryRun) []check {
	switch {
	case run.Spec.Rebuild.RetryOf != "":
		return []check{(*Checker).provePromotion, (*Checker).checkRetry, (*Checker).findOwners}
	case recovery.FailsOver(run):
		return checksFor(failovers)
	case recovery.Rehearses(run):
		return append(checksFor(drills), (*Checker).failoverPossible)
	case run.Spec.Operation == v1beta1.OperationDrill:
		return checksFor(drills)
	}
	return checksFor(deletions)
}

func checksFor(of operations) (chosen []check) {
	for _, one := range checks {
		if one.of&of != 0 {
			chosen = append(chosen, one.preflight)
		}
	}
	return chosen
}
