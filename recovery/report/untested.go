package report

import (
	"fmt"
	"slices"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/drill"
	"github.com/refloat-dev/refloat/recovery/data"
)

// Untested returns what a reader could take for proven, although the run did not try it. Data comes first.
func Untested(r *Report) (rows []Row) {
	if r.Operation == v1beta1.OperationTeardown {
		return nil
	}
	add := func(name, value string) { rows = append(rows, Row{Name: name, Value: value}) }
	add("data", untestedData(r))
	if r.Verification == nil {
		add("cluster", "The run verified no cluster.")
	}
	if r.Simulated {
		add("nodes", "The nodes were simulated: no container ran, and the times are not those of a real cluster.")
	}
	if len(checksWith(r, CheckPassed))+len(checksWith(r, CheckFailed)) == 0 {
		add("applications", "No check tested whether the applications answer.")
	} else if skipped := checksWith(r, CheckNotProvable); len(skipped) > 0 {
		add("applications", text.Count(len(skipped), "check")+" could not run: "+named(skipped, ", ")+".")
	}
	add("health", untestedHealth(r.Verification))
	add("comparison", untestedComparison(r))
	add("GitOps", untestedGitOps(r))
	add("drill changes", untestedByDrill(r))
	if slices.ContainsFunc(r.Drilled, restrictsConnections) {
		add("connections", "The drill added policies that restrict connections from the copy to other systems, if the network enforces policies.")
	}
	if len(r.Unread) > 0 {
		add("sources", fmt.Sprintf("Charts or sources that could not be read, and were left out: %d.", len(r.Unread)))
	}
	return filled(rows)
}

// notRestored returns the claims and databases of the manifests that are known to have got no data from a backup.
func notRestored(r *Report) []string {
	left := slices.Clone(r.Volumes)
	switch {
	case r.Operation == v1beta1.OperationTeardown, volumesUnknown(r):
		return nil
	case r.NoRestore():
		return left
	}
	for _, backup := range r.Data.Backups {
		for _, restored := range backup.Volumes {
			// A claim and a database can have the same name, and one backup stands for only one of them.
			if i := slices.IndexFunc(left, func(name string) bool { return strings.TrimPrefix(name, "database ") == restored }); i >= 0 {
				left = slices.Delete(left, i, i+1)
			}
		}
	}
	return left
}

// volumesUnknown reports whether a report cannot tell which volumes were restored. It may have lost the details of the restore.
func volumesUnknown(r *Report) bool {
	return restoreUnknown(r) || !r.NoRestore() && len(r.Data.Backups) == 0
}

// restoreUnknown reports whether a run ended while it may have been restoring data. It records only a restore that is complete.
func restoreUnknown(r *Report) bool {
	began := slices.ContainsFunc(r.Phases, func(p Phase) bool { return p.Name == v1beta1.PhaseWaves })
	return began && r.NoRestore() && r.Verification == nil && !r.Simulated
}

// notCompared returns the restored volumes in whose namespace no proof has facts from before the backup.
func notCompared(record *data.Record) (names []string) {
	for _, backup := range record.Backups {
		names = append(names, backup.Volumes...)
	}
	for _, proof := range record.Proofs {
		if len(proof.Before) > 0 {
			namespace, _, _ := strings.Cut(proof.Name, "/")
			names = slices.DeleteFunc(names, func(name string) bool { return strings.HasPrefix(name, namespace+"/") })
		}
	}
	return names
}

func untestedData(r *Report) string {
	var sentences []string
	switch {
	case restoreUnknown(r):
		sentences = append(sentences, "The run recorded no complete restore of data.")
	case r.NoRestore():
		sentences = append(sentences, "No backup was restored.")
	case len(r.Data.Backups) == 0:
		sentences = append(sentences, "This report does not say which volumes were restored.")
	case len(r.Data.Proofs) == 0:
		sentences = append(sentences, "The contents of the restored data were not checked.")
	case len(notCompared(r.Data)) > 0:
		volumes := text.Count(len(notCompared(r.Data)), "restored volume")
		sentences = append(sentences, "The contents of "+volumes+" were not compared with the original.")
	}
	if left := notRestored(r); len(left) > 0 {
		// They need not be empty: an operator, a kept disk or a standby can have filled them.
		sentences = append(sentences, fmt.Sprintf("Refloat did not restore %s: %s.", text.Count(len(left), "volume"), named(left, ", ")))
	}
	return strings.Join(append(sentences, "Databases and storage outside the cluster are not covered."), " ")
}

func untestedHealth(v *Verification) string {
	if v == nil || v.NotProvable+v.NotReported == 0 {
		return ""
	}
	sentence := "The health of " + text.Count(v.NotProvable+v.NotReported, "object") + " could not be proven"
	var names []string
	for _, f := range slices.Concat(v.Details.NotProvable, v.Details.NotReported) {
		names = append(names, f.ID)
	}
	if len(names) != v.NotProvable+v.NotReported { // a large report keeps the counts, but not all findings
		return sentence + "."
	}
	return sentence + ": " + named(names, ", ") + "."
}

func untestedComparison(r *Report) string {
	const sentence = "The cluster was not compared with what ran before"
	switch c := r.AsBefore; {
	case c == nil && r.Verification != nil:
		return sentence + "."
	case c != nil && c.Status == metav1.ConditionUnknown:
		return sentence + ": " + text.Line(c.Message, maxShort) + "."
	}
	return ""
}

// The rules of the drill profile that the summary treats separately.
const ruleGitOps, ruleGuard = "GitOps", "Guard"

// guardsOf counts the objects that the drill added to those of the repository.
func guardsOf(r *Report) (count int) {
	for _, c := range r.Drilled {
		if c.Rule == ruleGuard {
			count++
		}
	}
	return count
}

// restrictsConnections is false for the guards against load balancers, which a drill with open egress has too.
func restrictsConnections(c drill.Change) bool {
	return c.Rule == ruleGuard && c.Object.Kind == "NetworkPolicy"
}

func untestedGitOps(r *Report) string {
	suspended := r.GitOpsSuspended
	for _, c := range r.Drilled {
		suspended = suspended || c.Rule == ruleGitOps
	}
	switch v := r.Verification; {
	case suspended:
		return "Flux or Argo CD was suspended and never reached Git, so its credentials and its sync were not tested."
	case v != nil && v.UnprovenHandover != "":
		return "The hand-over is not proven: " + text.Line(v.UnprovenHandover, maxLine)
	case slices.ContainsFunc(r.Notes, func(note string) bool { return strings.Contains(note, manifests.NoSync) }):
		return "The manifests do not install Flux or Argo CD, so its objects were read but not applied, and the cluster does not sync from Git."
	}
	return ""
}

func untestedByDrill(r *Report) string {
	var changes []string
	for _, c := range r.Drilled {
		if c.Rule != ruleGitOps && c.Rule != ruleGuard {
			changes = append(changes, c.Object.String()+" "+c.Change)
		}
	}
	if len(changes) == 0 {
		return ""
	}
	made := text.Count(len(r.Drilled), "change") // as in the details
	if len(changes) < len(r.Drilled) {
		made += fmt.Sprintf(", %d of them to the workloads", len(changes))
	}
	return fmt.Sprintf("To protect production, the drill made %s: %s.", made, named(changes, "; "))
}
