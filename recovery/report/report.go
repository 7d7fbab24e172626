// Package report is the record of a run for users and scripts: what was requested, the result, how
// long each part took, and how the live cluster compared with the repository.
//
// It is stored compressed in a ConfigMap that the run owns. It never contains a value of a Secret.
package report

import (
	"encoding/json"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/drill"
	"github.com/refloat-dev/refloat/manifests/loss"
	"github.com/refloat-dev/refloat/manifests/verify"
	"github.com/refloat-dev/refloat/recovery/data"
)

// Report is the report of one run. Durations are in seconds.
type Report struct {
	Result v1beta1.Result `json:"result,omitempty"` // empty until the run has finished
	// Outcome is the result of a drill.
	Outcome   v1beta1.DrillOutcome `json:"outcome,omitempty"`
	Operation v1beta1.Operation    `json:"operation"`
	Plan      string               `json:"plan"`
	Namespace string               `json:"namespace"`
	Run       string               `json:"run"`
	Cluster   string               `json:"cluster,omitempty"`
	Reason    string               `json:"reason,omitempty"`
	// RequestedBy is the user who requested the run. Schedule is set when a schedule did.
	RequestedBy string                 `json:"requestedBy,omitempty"`
	Schedule    *v1beta1.ScheduledTime `json:"schedule,omitempty"`
	// Proposal is set when a failover policy started the run because of an outage.
	Proposal    *v1beta1.Proposal `json:"proposal,omitempty"`
	Approval    *Approval         `json:"approval,omitempty"`
	RequestedAt *time.Time        `json:"requestedAt,omitempty"`
	// Overrides are the protections that the run was allowed to ignore. HoldsOverridden were
	// active.
	Overrides       []v1beta1.Override `json:"overrides,omitempty"`
	HoldsOverridden []Hold             `json:"holdsOverridden,omitempty"`
	// Blockers are the blockers that did not stop the run.
	Blockers []v1beta1.Finding `json:"blockers,omitempty"`
	// CommitAgeSeconds is the age of Commit when the run started.
	Commit           string                 `json:"commit,omitempty"`
	CommitTime       *time.Time             `json:"commitTime,omitempty"`
	CommitAgeSeconds *float64               `json:"commitAgeSeconds,omitempty"`
	Origin           Origin                 `json:"origin,omitzero"`
	RenderDigest     string                 `json:"renderDigest,omitempty"`
	Sources          []v1beta1.PinnedSource `json:"sources,omitempty"`
	Simulated        bool                   `json:"simulated,omitempty"`
	// Retried is the failed run that this run continued or repeated.
	Retried    *v1beta1.RetriedRun `json:"retried,omitempty"`
	StartedAt  *time.Time          `json:"startedAt,omitempty"`
	FinishedAt *time.Time          `json:"finishedAt,omitempty"`
	// RecoveryTimeSeconds is from the start of the first attempt until the cluster was verified;
	// absent when it was not.
	RecoveryTimeSeconds *float64   `json:"recoveryTimeSeconds,omitempty"`
	Objective           *Objective `json:"objective,omitempty"`
	// DownSince is the first failed probe of an outage, and DowntimeSeconds the time from then until the recovery.
	DownSince       *time.Time `json:"downSince,omitempty"`
	DowntimeSeconds *float64   `json:"downtimeSeconds,omitempty"`
	// Checks are the results of the plan's own checks.
	Checks []CheckResult `json:"checks,omitempty"`
	// Rehearsed is the plan whose failover a drill rehearsed.
	Rehearsed string `json:"rehearsed,omitempty"`
	// Data is what the run backed up or restored. DataObjective is absent if there was nothing to compare.
	Data          *data.Record   `json:"data,omitempty"`
	DataObjective *DataObjective `json:"dataObjective,omitempty"`
	Phases        []Phase        `json:"phases"`
	Waves         []Wave         `json:"waves"`
	Verification  *Verification  `json:"verification,omitempty"`
	// LostWritesLimitSeconds is the plan's recovery point objective, also if the run did not test it.
	LostWritesLimitSeconds *float64 `json:"lostWritesLimitSeconds,omitempty"`
	// Volumes names all claims and databases of the manifests, except for disposable ones.
	Volumes []string `json:"volumes,omitempty"`
	// GitOpsSuspended is true if the run kept Flux and Argo CD from acting. For a drill, Drilled says that.
	GitOpsSuspended bool `json:"gitOpsSuspended,omitempty"`
	// Traffic is set if a failover has not sent users to the new cluster. It says what is left to do.
	Traffic string `json:"traffic,omitempty"`
	// VerifiedKey is the ID of the key with which this process verified the report. No file can claim that.
	VerifiedKey string `json:"-"`
	// Loss is what was, or would have been, lost with the previous cluster.
	Loss *loss.Preview `json:"loss,omitempty"`
	// Deleted names the objects on the management cluster that were deleted with the previous cluster.
	Deleted []string `json:"deleted,omitempty"`
	// Calls are the calls of hooks and hubs.
	Calls []v1beta1.CallRecord `json:"calls,omitempty"`
	// Drilled are the changes that the drill profile made to the workload manifests.
	Drilled []drill.Change `json:"drilled,omitempty"`
	// Exposure is set if the plan is marked as compromised.
	Exposure *Exposure `json:"exposure,omitempty"`
	// AsBefore says whether all that ran in the old cluster runs in the new one; absent if the run verified none.
	AsBefore *metav1.Condition `json:"asBefore,omitempty"`
	// LossUnknown is why the loss is unknown; empty when it is known.
	LossUnknown string `json:"lossUnknown,omitempty"`
	// Attestation is a DSSE envelope with the final report as it was stored; absent if that is not signed.
	Attestation json.RawMessage  `json:"attestation,omitempty"`
	Failure     *v1beta1.Failure `json:"failure,omitempty"`
	// CleanedUp is absent when the run had nothing to delete.
	CleanedUp *bool `json:"cleanedUp,omitempty"`
	// CriticalPath shows where the time was spent. Deviations lists what was unusual.
	CriticalPath *Path       `json:"criticalPath,omitempty"`
	Deviations   []Deviation `json:"deviations,omitempty"`
	// History are the plan's earlier runs, the oldest first.
	History []Past   `json:"history,omitempty"`
	Notes   []string `json:"notes,omitempty"`
	// Unread are the charts and sources that the run skipped. Only the drill of refloat try skips any.
	Unread []manifests.Problem `json:"unread,omitempty"`
	// Truncated describes what was left out to limit the size of the report.
	Truncated string `json:"truncated,omitempty"`
}

// Origin is the source of a commit and its signatures.
type Origin struct {
	// From is the URL of the repository or mirror, and Ref the reference that pointed to the commit.
	From      string     `json:"from,omitempty"`
	Ref       string     `json:"ref,omitempty"`
	FetchedAt *time.Time `json:"fetchedAt,omitempty"`
	// SignedBy lists the signatures that were verified.
	SignedBy []string `json:"signedBy,omitempty"`
}

// Objective is the recovery-time objective and whether it was met.
type Objective struct {
	RecoveryTimeSeconds float64 `json:"recoveryTimeSeconds"`
	Met                 bool    `json:"met"`
}

// Phase is one phase of the run.
type Phase struct {
	Name       v1beta1.Phase `json:"name"`
	StartedAt  time.Time     `json:"startedAt"`
	FinishedAt *time.Time    `json:"finishedAt,omitempty"`
	Seconds    float64       `json:"seconds"`
	// StoodStillSeconds is how long the run waited for the controller or for a slot of a budget.
	StoodStillSeconds float64 `json:"stoodStillSeconds,omitempty"`
	Message           string  `json:"message,omitempty"`
}

// Approval is the approval of the run. By and At are empty when it was not given.
type Approval struct {
	// Consequences are what the approver was told.
	Consequences []string   `json:"consequences,omitempty"`
	RequestedAt  time.Time  `json:"requestedAt"`
	By           string     `json:"by,omitempty"`
	At           *time.Time `json:"at,omitempty"`
	Reason       string     `json:"reason,omitempty"`
}

// Wave is one wave of objects.
type Wave struct {
	Number  int      `json:"number"`
	Objects []Object `json:"objects"`
}

// Object is the result of applying one object.
type Object struct {
	ID      string `json:"id"`
	Origin  string `json:"origin,omitempty"`
	Status  string `json:"status"`
	Message string `json:"message,omitempty"`
	// Failed is true if the object was rejected, failed or timed out. Unless it is Optional, this ended
	// the run.
	Failed bool `json:"failed,omitempty"`
	// OutputShown is true if Message has the output of the container that failed.
	OutputShown bool `json:"outputShown,omitempty"`
	// Unpulled are the images without which the object is not provable.
	Unpulled []string `json:"unpulledImages,omitempty"`
	// Cause classifies why the pods of a workload are not ready, for example Crash.
	Cause string `json:"cause,omitempty"`
	// Rejection is why the API server did not accept the object: Invalid, Denied or WebhookFailed.
	// It is empty for other reasons.
	Rejection string `json:"rejection,omitempty"`
	// StartedAt is when the first attempt started. For an adopted object, AppliedAt is the creation
	// time of the live object, and the other times are unknown.
	StartedAt *time.Time `json:"startedAt,omitempty"`
	AppliedAt *time.Time `json:"appliedAt,omitempty"`
	ReadyAt   *time.Time `json:"readyAt,omitempty"`
	// Seconds is from the first attempt until ready.
	Seconds  float64 `json:"seconds"`
	Attempts int     `json:"attempts"`
	// Adopted is true when the object was already applied as rendered now: by this run before a
	// restart, or by the failed run that it continues.
	Adopted bool `json:"adopted,omitempty"`
	// Optional is true when the object may fail.
	Optional bool `json:"optional,omitempty"`
	// Wave is only used to build the report.
	Wave int `json:"-"`
}

// Verification is the comparison of the live cluster with the rendered manifests.
type Verification struct {
	Rendered    int `json:"rendered"`
	Matched     int `json:"matched"`
	Missing     int `json:"missing"`
	Changed     int `json:"changed"`
	Extra       int `json:"extra"`
	Healthy     int `json:"healthy"`
	Unhealthy   int `json:"unhealthy"`
	NotProvable int `json:"notProvable"`
	// NotReported counts objects whose status was not written by a controller, so that their health
	// is unknown.
	NotReported int `json:"notReported,omitempty"`
	// Weak counts matching objects of which only the rendered fields could be compared.
	Weak int `json:"weak,omitempty"`
	// Skipped counts objects that a rule allows to be missing. Exempt counts each use of a rule.
	Skipped int `json:"skipped,omitempty"`
	Exempt  int `json:"exempt,omitempty"`
	// UnprovenHandover says why Flux or Argo CD could not confirm the commit, if it could not.
	UnprovenHandover string `json:"unprovenHandover,omitempty"`
	// Thorough is true when every object was compared with a dry run.
	Thorough bool `json:"thorough,omitempty"`
	// StableSeconds is how long all objects stayed healthy.
	StableSeconds float64 `json:"stableSeconds,omitempty"`
	Details       Details `json:"details"`
	// Others counts live objects that are neither rendered nor extra, by the reason why they exist.
	Others []Group `json:"others,omitempty"`
}

// Matches reports whether the cluster matches the repository: at least one object matches, none is
// missing unless a rule allows it, none is different, and none is unhealthy. Extra objects do not
// count, because controllers and users create some.
func (v *Verification) Matches() bool {
	return v != nil && v.Matched > 0 && v.Matched+v.Skipped == v.Rendered && v.Missing == 0 && v.Changed == 0 && v.Unhealthy == 0
}

// Details lists the objects behind the counts.
type Details struct {
	Missing     []Finding `json:"missing,omitempty"`
	Changed     []Finding `json:"changed,omitempty"`
	Extra       []Finding `json:"extra,omitempty"`
	Unhealthy   []Finding `json:"unhealthy,omitempty"`
	NotProvable []Finding `json:"notProvable,omitempty"`
	NotReported []Finding `json:"notReported,omitempty"`
	Weak        []Finding `json:"weak,omitempty"`
	Exempt      []Finding `json:"exempt,omitempty"`
}

func (d *Details) lists() []*[]Finding {
	return []*[]Finding{&d.Missing, &d.Changed, &d.Extra, &d.Unhealthy, &d.NotProvable, &d.NotReported, &d.Weak, &d.Exempt}
}

// FindingList has the findings of one kind.
type FindingList struct {
	Name     string
	Findings []Finding
	// Mismatch is true when such findings make the comparison fail.
	Mismatch bool
}

// Named returns all lists of findings, the most important first.
func (d *Details) Named() []FindingList {
	return []FindingList{
		{"missing", d.Missing, true}, {"changed", d.Changed, true}, {"unhealthy", d.Unhealthy, true},
		{"not provable", d.NotProvable, false}, {"weak evidence", d.NotReported, false}, {"extra", d.Extra, false},
		{"compared by rendered fields only", d.Weak, false}, {"exempt", d.Exempt, false},
	}
}

// Finding is a finding about one object.
type Finding struct {
	ID     string `json:"id"`
	Origin string `json:"origin,omitempty"`
	Detail string `json:"detail,omitempty"`
	// Progressing is true for an unhealthy object that may still become healthy by itself.
	Progressing bool `json:"progressing,omitempty"`
	// Unpulled are the images without which the object is not provable.
	Unpulled []string `json:"unpulledImages,omitempty"`
	// Rule exempts the object, for exempt findings.
	Rule string `json:"rule,omitempty"`
	// Changes are the fields that differ, for changed findings.
	Changes []Change `json:"changes,omitempty"`
}

// Group counts live objects that exist for the same reason.
type Group struct {
	Class   string `json:"class"`
	Reason  string `json:"reason"`
	Count   int    `json:"count"`
	Example string `json:"example"`
}

// Hold is a hold that a run ignored.
type Hold struct {
	Name   string       `json:"name"`
	Reason string       `json:"reason,omitempty"`
	Until  *metav1.Time `json:"until,omitempty"`
}

// Change is one field that differs. Its values are absent when the field does not exist, and for Secrets.
type Change = verify.Change
