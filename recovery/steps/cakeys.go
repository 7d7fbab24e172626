package steps

import (
	"crypto/sha256"
	"crypto/x509"
	"encoding/hex"
	"encoding/pem"
	"fmt"
	"time"

	"k8s.io/apimachinery/pkg/types"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/gates"
)

// ImportedName returns the name of the Secret with the CA keys that a user imported for a plan.
// The dot keeps it apart from those of runs.
func ImportedName(plan string) string {
	const end = ".ca-keys"
	return recovery.Bounded(plan, recovery.MaxReportName-len(end)) + end
}

// HandedOnName returns the name of the Secret with the CA keys that a deleted run left to its plan.
func HandedOnName(plan string) string {
	const end = ".kept-ca-keys"
	return recovery.Bounded(plan, recovery.MaxReportName-len(end)) + end
}

// KeepsCAKeys reports whether the next cluster gets the CA keys of the cluster that the run
// deletes. After a teardown, the next rebuild creates that cluster.
func KeepsCAKeys(run *v1beta1.RecoveryRun) bool {
	s := run.Status
	return (run.Spec.Operation == v1beta1.OperationRebuild || run.Spec.Operation == v1beta1.OperationTeardown) &&
		s.Pinned != nil && s.Pinned.Plan.Cluster.CA == v1beta1.CAKeep && !recovery.AfterAttack(run)
}

// keepFirst copies the CA keys into a Secret of the run, before the cluster is touched: those of the
// cluster, or those that the preflight found elsewhere. It returns nil if that is done or not
// wanted.
func keepFirst(o recovery.Observation) *recovery.Decision {
	elsewhere := o.Run.Status.CA
	switch {
	case !KeepsCAKeys(o.Run),
		elsewhere == nil && !gates.NeedsSlot(o.Run),
		elsewhere != nil && elsewhere.SecretName == recovery.CAKeysName(o.Run):
		return nil
	}
	return &recovery.Decision{Action: recovery.KeepCA}
}

// HeldCA refers to CA keys that are stored outside of any cluster.
type HeldCA struct {
	v1beta1.KeptCA
	// Run that stored them; empty if a user imported them.
	Run string
}

func (h HeldCA) String() string {
	s := "the imported CA keys"
	if h.Run != "" {
		s = "the CA keys saved by run " + h.Run
	}
	if h.Fingerprint != "" {
		s += " (cluster CA " + h.Fingerprint + ")"
	}
	return s
}

// NewestCAKeys returns the stored CA keys for the new cluster; nil if it gets those of the
// cluster that it replaces, or if none are known. The latest creation, stored copy or import counts.
// live is when the existing cluster was created; zero if there is none.
func NewestCAKeys(run *v1beta1.RecoveryRun, live time.Time, imported *HeldCA, others []v1beta1.RecoveryRun) *HeldCA {
	newest, since := imported, live
	if imported != nil {
		if !imported.KeptAt.After(live) {
			return nil
		}
		since = imported.KeptAt.Time
	}
	if !live.IsZero() {
		return newest
	}
	for i := range others {
		o := &others[i]
		at := identityOf(o)
		if o.UID == run.UID || o.Status.Pinned == nil || o.Status.Pinned.PlanUID != run.Status.Pinned.PlanUID || !at.After(since) {
			continue
		}
		newest, since = nil, at
		if kept := o.Status.CA; kept != nil {
			newest = &HeldCA{KeptCA: *kept, Run: o.Name}
		}
	}
	return newest
}

// KeptOf returns the copy of a cluster's CA keys that a run made before it deleted the cluster;
// nil if there is none. The cluster's own Secrets may be gone before the Cluster.
func KeptOf(inc types.UID, others []v1beta1.RecoveryRun) *HeldCA {
	var newest *HeldCA
	for i := range others {
		kept, p := others[i].Status.CA, others[i].Status.Previous
		if kept == nil || p == nil || p.UID != inc || p.DeleteRequestedAt == nil || others[i].Status.FinishedAt == nil {
			continue
		}
		if newest == nil || kept.KeptAt.After(newest.KeptAt.Time) {
			newest = &HeldCA{KeptCA: *kept, Run: others[i].Name}
		}
	}
	return newest
}

// identityOf returns when a finished run created its plan's cluster, or else stored the keys of the
// previous one; zero if it did neither.
func identityOf(run *v1beta1.RecoveryRun) time.Time {
	s := run.Status
	standby := s.Failover != nil && s.Failover.Standby
	made := s.Target != nil && s.Target.UID != "" && s.Retried == nil && !standby
	switch {
	case s.FinishedAt == nil || run.Spec.Operation == v1beta1.OperationDrill:
		return time.Time{}
	case made && s.Target.CreatedAt != nil:
		return s.Target.CreatedAt.Time
	case made:
		return s.FinishedAt.Time
	case s.CA != nil:
		return s.CA.KeptAt.Time
	}
	return time.Time{}
}

// RecordCAKeys stores where the CA keys are kept.
func RecordCAKeys(run *v1beta1.RecoveryRun, kept v1beta1.KeptCA) {
	run.Status.CA = &kept
}

// MustLeaveCAKeys reports whether a deleted run has to leave its CA keys to the plan: no cluster has the
// keys, and the run's Secret is deleted with it. It gives up after ReportTimeout.
func MustLeaveCAKeys(o recovery.Observation) bool {
	s, plan := o.Run.Status, o.Plan
	if o.Run.DeletionTimestamp == nil || s.CA == nil || s.CA.SecretName != recovery.CAKeysName(o.Run) {
		return false
	}
	if plan == nil || plan.DeletionTimestamp != nil || plan.UID != s.Pinned.PlanUID {
		return false // no plan needs it any more
	}
	oldRemains := s.Previous != nil && s.Previous.UID != "" && s.Previous.DeleteRequestedAt == nil &&
		recovery.Entered(o.Run, v1beta1.PhaseProvision) == nil
	made := s.Target != nil && s.Target.UID != ""
	return !oldRemains && !made && o.Now.Before(s.FinishedAt.Add(recovery.ReportTimeout))
}

// HandedOn returns a deleted run with the data that it left to its plan.
func HandedOn(run string, secret, plan, previous types.UID, kept v1beta1.KeptCA) v1beta1.RecoveryRun {
	gone := v1beta1.RecoveryRun{}
	gone.Name, gone.UID = run, secret
	gone.Status = v1beta1.RecoveryRunStatus{
		FinishedAt: &kept.KeptAt, Pinned: &v1beta1.PinnedInputs{PlanUID: plan}, CA: &kept,
		Previous: &v1beta1.Incarnation{UID: previous, DeleteRequestedAt: &kept.KeptAt},
	}
	return gone
}

// OtherAuthority returns a message if the kubeconfig of a new cluster has another CA than the one
// that was kept for it; empty if not, or if that is unknown.
func OtherAuthority(run *v1beta1.RecoveryRun, certificate []byte) string {
	kept, got := run.Status.CA, Fingerprint(certificate)
	if kept == nil || kept.Fingerprint == "" || got == "" || got == kept.Fingerprint {
		return ""
	}
	return fmt.Sprintf("Cluster %s has cluster CA %s instead of the saved one (%s), because its provider creates its own keys; "+
		"update the clients of the old cluster",
		run.Status.Target.Name, got, kept.Fingerprint)
}

// Fingerprint returns the SHA-256 of the first certificate in PEM, as tools show it; empty for
// anything else.
func Fingerprint(certificate []byte) string {
	block, _ := pem.Decode(certificate)
	if block == nil || block.Type != "CERTIFICATE" {
		return ""
	}
	if _, err := x509.ParseCertificate(block.Bytes); err != nil {
		return ""
	}
	sum := sha256.Sum256(block.Bytes)
	return hex.EncodeToString(sum[:])
}
