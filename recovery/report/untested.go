package report

import (
	"fmt"
	"slices"
	"strings"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/internal/text"
)

// untested returns what a reader could take for proven, although the run did not try it. Data comes first.
func untested(r *Report) (rows []Row) {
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
	add("GitOps", untestedGitOps(r))
	add("drill changes", untestedByDrill(r))
	if len(r.Unread) > 0 {
		add("sources", fmt.Sprintf("Charts or sources that could not be read, and were left out: %d.", len(r.Unread)))
	}
	return rows
}

// notRestored returns the claims and databases of the manifests that got no data from a backup.
func notRestored(r *Report) []string {
	if r.Operation == v1beta1.OperationTeardown {
		return nil
	}
	left := slices.Clone(r.Volumes)
	if r.NoRestore() {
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

func untestedData(r *Report) string {
	var sentences []string
	if r.NoRestore() {
		sentences = append(sentences, "No data was restored.")
	} else if len(r.Data.Proofs) == 0 {
		sentences = append(sentences, "The contents of the restored data were not checked.")
	}
	if left := notRestored(r); len(left) > 0 {
		fate := "got no data from a backup" // it can still have that of a kept disk, or of a standby
		if r.Operation == v1beta1.OperationDrill && r.Verification != nil {
			fate = "started empty"
		}
		sentences = append(sentences, fmt.Sprintf("%s %s: %s.", text.Count(len(left), "volume"), fate, named(left, ", ")))
	}
	return strings.Join(append(sentences, "Databases and storage outside the cluster are not covered."), " ")
}

func untestedHealth(v *Verification) string {
	if v == nil || v.NotProvable+v.NotReported == 0 {
		return ""
	}
	// A large report keeps the counts, but not all findings.
	names := make([]string, v.NotProvable+v.NotReported)
	findings := slices.Concat(v.Details.NotProvable, v.Details.NotReported)
	for i := range min(len(names), len(findings)) {
		names[i] = findings[i].ID
	}
	return fmt.Sprintf("The health of %s could not be proven: %s.", text.Count(len(names), "object"), named(names, ", "))
}

// The rules of the drill profile that the summary treats separately.
const ruleGitOps, ruleGuard = "GitOps", "Guard"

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
	return fmt.Sprintf("To protect production, the drill made %s: %s.", text.Count(len(changes), "change"), named(changes, "; "))
}
