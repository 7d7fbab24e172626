package consent

import (
	"crypto/sha256"
	"encoding/base64"
	"encoding/json"
	"time"

	"k8s.io/apimachinery/pkg/types"

	"github.com/refloat-dev/refloat/api/keys"
	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/manifests/kinds"
	"github.com/refloat-dev/refloat/recovery"
)

const (
	// digestSize is the length of a name or a UID in an entry of ClusterRecord.Requests.
	digestSize = 8
	entrySize  = 2 * digestSize
	// rememberedRequests is the limit for each operation. Runs that Refloat deletes are stored again
	// as the newest, so only those that users deleted can be dropped.
	rememberedRequests = 500
	// rememberedTimes is the limit for scheduled runs. Their names are unique, so only a copy can
	// bring one back, and copies have an annotation.
	rememberedTimes   = 100
	scheduledRequests = "Scheduled"
	// takeovers is the list of the failovers to a cluster. They are runs of another plan.
	takeovers = "Takeover"
)

// Repeated refuses a run that repeats an earlier one: it was created again under its name,
// restored or copied.
func Repeated(o recovery.Observation) *recovery.Fault {
	run := o.Run
	const again = "nothing was done. To do it again, create a run with another name"
	if taken := run.Annotations[keys.AnnotationRequestUID]; taken != "" && taken != string(run.UID) {
		return recovery.Faultf(v1beta1.ReasonDuplicateRun,
			"the run is a copy of an earlier one (annotation %s is %s, not its own UID); %s and without that annotation",
			keys.AnnotationRequestUID, text.Shorten(taken, 64), again)
	}
	for _, label := range kinds.Collect(func(p *kinds.Product) []string { return p.RestoreLabels }) {
		if restore := run.Labels[label]; restore != "" {
			return recovery.Faultf(v1beta1.ReasonDuplicateRun, "the run was restored from a backup (label %s is %s); %s", label, restore, again)
		}
	}
	if o.Plan != nil && another(o.Record, run) {
		return recovery.Faultf(v1beta1.ReasonDuplicateRun,
			"cluster %s already had a run named %s, which was deleted since; %s",
			o.Plan.Spec.Cluster.Name, run.Name, again)
	}
	return nil
}

// another reports whether the record has another run of the same name.
func another(record v1beta1.ClusterRecordSpec, run *v1beta1.RecoveryRun) bool {
	uid, known := requestNamed(record.Requests, run.Name)
	return known && uid != digest(string(run.UID))
}

// Remembers reports whether the record has the name of a run.
func Remembers(record v1beta1.ClusterRecordSpec, run string) bool {
	_, known := requestNamed(record.Requests, run)
	return known
}

// requestNamed returns the digest of the UID that a run of this name had.
func requestNamed(requests map[string]string, name string) (uid string, known bool) {
	want := digest(name)
	for _, list := range requests {
		for ; len(list) >= entrySize; list = list[entrySize:] {
			if list[:digestSize] == want {
				return list[digestSize:entrySize], true
			}
		}
	}
	return "", false
}

// Remember stores the run in the record, as the newest. A known name keeps the UID of its first run,
// so that later ones stay refused.
func Remember(record *v1beta1.ClusterRecordSpec, run *v1beta1.RecoveryRun) {
	if run.Spec.Schedule != nil {
		remember(record, run, scheduledRequests, rememberedTimes)
		return
	}
	remember(record, run, string(run.Spec.Operation), rememberedRequests)
}

// RememberTakeover stores a failover in the record of the cluster that took over.
func RememberTakeover(record *v1beta1.ClusterRecordSpec, run *v1beta1.RecoveryRun) {
	remember(record, run, takeovers, rememberedRequests)
}

// TookOverIn reports whether RememberTakeover has stored a run of this name.
func TookOverIn(record v1beta1.ClusterRecordSpec, run string) bool {
	_, known := requestNamed(map[string]string{takeovers: record.Requests[takeovers]}, run)
	return known
}

func remember(record *v1beta1.ClusterRecordSpec, run *v1beta1.RecoveryRun, list string, limit int) {
	uid, known := requestNamed(record.Requests, run.Name)
	if !known {
		uid = digest(string(run.UID))
	}
	entry := digest(run.Name) + uid
	if record.Requests == nil {
		record.Requests = map[string]string{}
	}
	record.Requests[list] = newest(without(record.Requests[list], entry)+entry, limit)
}

func without(list, entry string) string {
	var kept []byte
	for ; len(list) >= entrySize; list = list[entrySize:] {
		if list[:entrySize] != entry {
			kept = append(kept, list[:entrySize]...)
		}
	}
	return string(kept)
}

func newest(list string, limit int) string {
	return list[max(len(list)-limit*entrySize, 0):]
}

func digest(text string) string {
	const bytes = digestSize / 4 * 3
	sum := sha256.Sum256([]byte(text))
	return base64.RawURLEncoding.EncodeToString(sum[:bytes])
}

// JudgeExpectation refuses to delete or fence a Cluster that the request does not name. found is the UID of the
// Cluster; empty if there is none. A run that waited behind another one, or that was restored or applied again, names
// a UID that is gone.
func JudgeExpectation(run *v1beta1.RecoveryRun, found types.UID) *recovery.Fault {
	expected, cluster := run.Spec.Expect.ClusterUID, recovery.OutgoingSide(run).Cluster
	switch {
	case found == "" || found == expected:
		return nil
	case expected == "":
		return recovery.Faultf(v1beta1.ReasonClusterExists,
			"Cluster %s/%s already exists, and the run does not name it; nothing was deleted. "+
				"If you mean this cluster, start another run with refloat, or with spec.expect.clusterUID: %s",
			run.Namespace, cluster, found)
	}
	return recovery.Faultf(v1beta1.ReasonOvertaken,
		"Cluster %s/%s has UID %s, but the %s was requested for an earlier cluster with UID %s; nothing was deleted. "+
			"If you mean the new one, start the %[4]s again",
		run.Namespace, cluster, found, run.Spec.Operation, expected)
}

func unexpected(o recovery.Observation) *recovery.Decision {
	previous := o.Run.Status.Previous
	if previous == nil {
		return nil
	}
	if fault := JudgeExpectation(o.Run, previous.UID); fault != nil {
		return new(recovery.Failed(o, fault))
	}
	return nil
}

// momentAgo is how long a rebuilt cluster is protected from another rebuild from the same
// manifests. Users who react to the same alarm do so within the hour.
const momentAgo = time.Hour

// PlanDigest returns RebuiltCluster.PlanDigest. Unlike a generation, it survives a rename of the plan.
func PlanDigest(plan v1beta1.RecoveryPlanSpec) string {
	plan.Teardown = v1beta1.TeardownPolicy{}
	plan.Source.Ref, plan.Source.PromotedFrom = v1beta1.GitRef{}, nil // a run from a point has others; the commit counts instead
	encoded, _ := json.Marshal(plan)                                  // it was decoded from JSON
	return text.Digest(encoded)
}

// JustRebuilt refuses to replace a healthy cluster that was just rebuilt from the same commit or
// the same manifests. previous has no kube-system UID if the cluster did not answer: a dead cluster
// may always be rebuilt. A scheduled run may repeat another one.
func JustRebuilt(
	run *v1beta1.RecoveryRun, record v1beta1.ClusterRecordSpec, previous *v1beta1.Incarnation, commit, digest string, now time.Time,
) *recovery.Fault {
	if run.Spec.Operation != v1beta1.OperationRebuild || run.Spec.Rebuild.Again {
		return nil
	}
	if previous == nil || previous.KubeSystemUID == "" {
		return nil
	}
	last, pinned := record.IncarnationOf(previous.UID).Rebuilt, run.Status.Pinned
	if last == nil {
		return nil
	}
	changed := last.Commit != commit && last.Digest != digest || last.PlanDigest != PlanDigest(pinned.Plan)
	bothScheduled := last.Scheduled && run.Spec.Schedule != nil
	if changed || bothScheduled || now.Sub(last.At.Time) >= momentAgo {
		return nil
	}
	return recovery.Faultf(v1beta1.ReasonJustRebuilt,
		"Cluster %s/%s was rebuilt from the same manifests %s ago, and it answers (see run %s); nothing was deleted. "+
			"To rebuild it anyway, use --again (spec.rebuild.again: true)",
		run.Namespace, previous.Name, text.Duration(max(now.Sub(last.At.Time), 0).Round(time.Second)), record.Incarnation.Run)
}
