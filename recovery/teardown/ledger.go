package teardown

import (
	"fmt"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/teardown/drain"
)

// NewLedger lists the external resources of a running cluster; nil if it has none.
func NewLedger(entries []drain.Entry, now time.Time) *v1beta1.OutsideLedger {
	if len(entries) == 0 {
		return nil
	}
	return &v1beta1.OutsideLedger{
		SeenAt:    metav1.NewTime(now),
		Count:     int32(len(entries)),
		Resources: listed(entries, func(drain.Entry) string { return "" }),
	}
}

// Ledgerless reports whether the external resources of a deleted cluster are unknown.
func Ledgerless(record *v1beta1.DrainRecord) bool {
	return record == nil || record.Outcome == v1beta1.DrainUnreachable && record.LeftCount == 0
}

// RecordLedger stores the last known external resources of a cluster that is gone and was not
// drained. Nothing released them.
func RecordLedger(run *v1beta1.RecoveryRun, seen *v1beta1.OutsideLedger, now time.Time) {
	record := run.Status.Deletion.Drain
	if record == nil {
		record = &v1beta1.DrainRecord{StartedAt: *recovery.Micro(now)}
		outcome, message := v1beta1.DrainUnreachable, "the cluster could not be drained"
		if recovery.OutgoingPlan(run).Teardown.Drain.Policy == v1beta1.DrainSkip {
			outcome, message = v1beta1.DrainSkipped, "the cluster was not drained"
		}
		end(record, outcome, message, now)
		run.Status.Deletion.Drain = record
	}
	at := text.Timestamp(seen.SeenAt)
	record.Found, record.LeftCount, record.Left = seen.Count, seen.Count, nil
	for _, resource := range seen.Resources {
		resource.Why = "the cluster was not drained, and still used it at " + at
		record.Left = append(record.Left, resource)
	}
	record.Message = text.Shorten(fmt.Sprintf("%s; its external resources were last listed at %s", record.Message, at), recovery.MaxMessage)
}
