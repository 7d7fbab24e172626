// Package verdict decides whether a plan's cluster could be rebuilt now. It turns the results of
// checks into messages and a condition, and decides when to check again. It has no side effects.
//
// A blocker means that a rebuild would fail now. A warning means that it would succeed, but late,
// without a recent test, or with a single point of failure. If a check could not run, the condition
// is Unknown, unless there is a blocker.
package verdict

import (
	"time"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/schedules"
)

// Check is the name of a check.
type Check string

// The checks, in the order in which they are listed.
const (
	CheckActive           Check = "Active"
	CheckAfter            Check = "After"
	CheckOwnership        Check = "Ownership"
	CheckGit              Check = "Git"
	CheckSecrets          Check = "Secrets"
	CheckBootstrapSecrets Check = "BootstrapSecrets"
	CheckDecryption       Check = "Decryption"
	CheckCharts           Check = "Charts"
	CheckSources          Check = "Sources"
	CheckImages           Check = "Images"
	CheckRendering        Check = "Rendering"
	CheckLint             Check = "Lint"
	CheckOldCluster       Check = "OldCluster"
	CheckSchedule         Check = schedules.Check
	CheckValidation       Check = "Validation"
	CheckManagement       Check = "ManagementCluster"
	CheckClusterManifest  Check = "ClusterManifests"
	CheckClusterAPI       Check = "ClusterAPI"
	CheckRights           Check = "Rights"
	CheckVersion          Check = "KubernetesVersion"
	CheckLeftovers        Check = "Leftovers"
	CheckRecoveryPoint    Check = "RecoveryPoint"
	CheckData             Check = "Data"
	CheckExpiry           Check = "Expiry"
	CheckHubs             Check = "Hubs"
	CheckApprovals        Check = "Approvals"
	CheckDrill            Check = "Drill"
	CheckLastDrill        Check = "LastDrill"
	CheckRecoveryTime     Check = "RecoveryTime"
	// CheckItself reports a bug in the evaluation.
	CheckItself Check = "Evaluation"
)

var order = map[Check]int{}

func init() { //nolint:gochecknoinits // a table of the constants above
	for i, c := range []Check{
		CheckActive, CheckAfter, CheckOwnership, CheckGit, CheckSecrets, CheckBootstrapSecrets, CheckDecryption, CheckCharts,
		CheckSources, CheckImages, CheckRendering, CheckLint, CheckOldCluster, CheckValidation, CheckManagement,
		CheckClusterManifest, CheckRights, CheckClusterAPI, CheckVersion, CheckLeftovers, CheckRecoveryPoint, CheckData,
		CheckExpiry, CheckSchedule, CheckHubs, CheckApprovals, CheckDrill, CheckLastDrill, CheckRecoveryTime, CheckItself,
	} {
		order[c] = i
	}
}

// Facts are the results of the checks. Zero values were not checked.
type Facts struct {
	Now time.Time
	// Remotes are the repository and its mirrors, in this order.
	Remotes []Remote
	// Rendered is nil when rendering failed.
	Rendered *Rendered
	// BrokenCommit is the commit that was fetched and did not render, if any.
	BrokenCommit string
	// Faults are problems that already have a message.
	Faults []Fault
	// Deletes names what a teardown would delete on the management cluster.
	Deletes []string
	// DNS is what the cluster publishes; nil if that is nothing.
	DNS *v1beta1.PublishedNames
	// Volumes is nil when rendering failed.
	Volumes *v1beta1.Volumes
	// Lint is nil when lint did not run.
	Lint *Lint
	// Refusals are objects that the API server of a new cluster would refuse, one sentence each.
	Refusals []string
	// Unrehearsed are objects for which this is unknown, with the reason.
	Unrehearsed []string
	// Expiries are past and future dates, in any order. The check that finds one reports it as a
	// fault once it has passed.
	Expiries []Expiry
	// Version is nil when the available versions are unknown.
	Version *Version
	// Approvals is nil when deleting the cluster needs no approval, or when it is unknown whether
	// approvals count.
	Approvals *Approvals
	// LastDrill is when a rebuild or drill last succeeded; zero for never. MaxDrillAge is the limit
	// of the plan; 0 for none.
	LastDrill   time.Time
	MaxDrillAge time.Duration
	// Failed is the last commit with which a rebuild or drill failed; nil for none.
	Failed *v1beta1.FailedCommit
	// RecoveryTime is the duration of the last recovery, and Objective its limit; 0 for none.
	RecoveryTime, Objective time.Duration
}

// Remote is the result of checking the repository or a mirror.
type Remote struct {
	// URL contains no credentials.
	URL string
	// Tip is the commit that the reference points to; empty when it was not checked.
	Tip string
	// Fault is why it did not answer; empty when it did.
	Fault string
}

// Rendered is the result of rendering the commit.
type Rendered struct {
	Commit string
	// Digest identifies the manifests, which another commit can share.
	Digest  string
	Objects int
	// Infrastructure is the kind of the cluster's infrastructure; empty when unknown.
	Infrastructure string
	// Unsteady is true when rendering the same commit twice gave different results.
	Unsteady bool
}

// Fault is a problem whose message says what is wrong and how to fix it.
type Fault struct {
	Check   Check
	Message string
	// Unsure is true when the check could not run, so the plan may be fine.
	Unsure bool
	// Warning is true when a rebuild works despite the problem.
	Warning bool
}

// Expiry is a date at which something that a rebuild needs stops working.
type Expiry struct {
	// Subject names the thing, for example "certificate in Secret web/tls". It contains no secret.
	Subject string
	At      time.Time
	// Blocks is true if a rebuild fails after that date.
	Blocks bool
}

// Lint is the result of lint.
type Lint struct {
	// Errors has one sentence for each error.
	Errors   []string
	Warnings int
}

// Approvals are the approvals that deleting the cluster needs.
type Approvals struct {
	// Unproven is why approvals do not count; empty when they do.
	Unproven string
}

// Version is the Kubernetes version of the cluster and those of its ClusterClass.
type Version struct {
	Wanted, Class string
	Offered       []string
}
