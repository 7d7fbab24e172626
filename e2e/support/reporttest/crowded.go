package reporttest

import (
	"fmt"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/drill"
	"github.com/refloat-dev/refloat/recovery/data"
	"github.com/refloat-dev/refloat/recovery/report"
)

// Crowded returns a report that fills every row of the summary, with long names, long texts and 500 items in each list.
func Crowded() *report.Report {
	const many = 500
	name := strings.Repeat("warehouse-", 7)[:63]
	prose := strings.Repeat("Our Warehouse Management team was not able to complete the migration. ", 60)
	r := Report(many)
	r.Operation, r.Result, r.Simulated, r.CleanedUp = v1beta1.OperationDrill, v1beta1.ResultFailed, true, new(false)
	r.Namespace, r.Plan, r.Run, r.Cluster, r.Rehearsed = name, name, name, name, name
	r.RequestedBy, r.Reason, r.Approval.By, r.Approval.Reason = prose, prose, prose, prose
	r.Failure = &v1beta1.Failure{Phase: v1beta1.PhaseCleanup, Reason: v1beta1.ReasonCleanupFailed, Message: prose}
	r.Data, r.LossUnknown = &data.Record{Summary: prose, Restored: true}, prose
	r.Origin.From = "https://" + strings.Repeat(name+"/", 5)
	r.Exposure = &report.Exposure{Since: T0}
	r.DownSince, r.DowntimeSeconds = r.RequestedAt, r.RecoveryTimeSeconds
	const envelope = `{"payloadType": "application/vnd.refloat.report+json", "payload": "e30=", "signatures": [{"keyid": %q}]}`
	r.Attestation = fmt.Appendf(nil, envelope, strings.Repeat("d0", 100))
	r.Checks, r.Unread = []report.CheckResult{{Name: "front", Outcome: report.CheckPassed}}, []manifests.Problem{{}}
	r.Verification.NotProvable, r.Verification.UnprovenHandover = many, prose
	for i := range many {
		id := manifests.ID{Kind: "StatefulSet", Namespace: name, Name: fmt.Sprint(strings.Repeat(name, 3), i)}
		r.Volumes = append(r.Volumes, id.Namespace+"/"+id.Name)
		r.Notes = append(r.Notes, fmt.Sprint(i, ": ", prose))
		r.Checks = append(r.Checks, report.CheckResult{Name: id.Name, Outcome: report.CheckNotProvable})
		r.Drilled = append(r.Drilled, drill.Change{Object: id, Rule: "KnownController", Change: "has 0 replicas"})
		r.Verification.Details.NotProvable = append(r.Verification.Details.NotProvable, report.Finding{ID: id.String()})
	}
	r.Drilled = append(r.Drilled, drill.Change{Object: manifests.ID{Kind: "NetworkPolicy"}, Rule: "Guard"})
	r.AsBefore = &metav1.Condition{Status: metav1.ConditionUnknown, Message: prose}
	r.Deviations = append([]report.Deviation{{Kind: "NotAsBefore", What: prose}}, report.DeviationsOf(r)...)
	return r
}
