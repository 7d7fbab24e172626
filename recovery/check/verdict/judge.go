package verdict

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"
	"unicode"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/internal/text"
)

// Limits for the plan's status.
const (
	maxListed  = 16
	maxMessage = 1024
	// maxLint is how many lint errors are listed. The rest is counted.
	maxLint = 4
	// maxRefusals limits the refused objects, and maxGaps the reasons why a refusal is unknown.
	maxRefusals, maxGaps = 8, 3
)

// Verdict is the result of an evaluation.
type Verdict struct {
	Status  metav1.ConditionStatus
	Reason  string
	Message string
	// Blockers lists blockers first, then warnings, each in the order of the checks.
	Blockers []v1beta1.Finding
	// Commit is the rendered commit, and Infrastructure the kind of infrastructure that it uses.
	Commit, Infrastructure string
	// Expiries has the earliest date first, and at most as many as the status can hold.
	Expiries []v1beta1.Expiry
	// Approvals, Deletes, Volumes and DNS are copied from Facts.
	Approvals *Approvals
	Deletes   []string
	Volumes   *v1beta1.Volumes
	DNS       *v1beta1.PublishedNames
}

// Blocking returns the blockers without the warnings, at most as many as the status can hold.
func (v Verdict) Blocking() []v1beta1.Finding {
	return v.Blockers[:min(Count(v.Blockers, v1beta1.SeverityBlocker), maxListed)]
}

// Passed returns the commit if it has passed all checks; otherwise an empty string.
func (v Verdict) Passed() string {
	if v.Status != metav1.ConditionTrue {
		return ""
	}
	return v.Commit
}

func blocker(check Check, message string) Fault { return Fault{Check: check, Message: message} }

func warning(check Check, message string) Fault {
	return Fault{Check: check, Message: message, Warning: true}
}

func (f Fault) severity() v1beta1.FindingSeverity {
	if f.Warning || f.Unsure {
		return v1beta1.SeverityWarning
	}
	return v1beta1.SeverityBlocker
}

// Truncate replaces the messages beyond a limit by one that counts them, unless there is only one of them.
// moreFormat is that message, with one %d.
func Truncate(messages []string, limit int, moreFormat string) []string {
	if len(messages) <= limit+1 {
		return messages
	}
	return append(slices.Clip(messages[:limit]), fmt.Sprintf(moreFormat, len(messages)-limit))
}

// Judge returns the verdict for the facts.
func Judge(f Facts) Verdict {
	var all []Fault
	for _, part := range []func(Facts) []Fault{
		remotes, faults, rendering, lintErrors, refusals, version, nearExpiries, approvals, drill, recoveryTime,
	} {
		all = append(all, part(f)...)
	}
	slices.SortStableFunc(all, func(a, b Fault) int {
		return cmp.Or(cmp.Compare(weight(a.severity()), weight(b.severity())), cmp.Compare(order[a.Check], order[b.Check]))
	})
	v := Verdict{
		Status:    metav1.ConditionTrue,
		Approvals: f.Approvals,
		Deletes:   f.Deletes,
		Volumes:   f.Volumes,
		DNS:       bounded(f.DNS),
		Expiries:  listed(sorted(f.Expiries), f.Now),
	}
	if f.Rendered != nil {
		v.Commit, v.Infrastructure = f.Rendered.Commit, f.Rendered.Infrastructure
	}
	unsure := ""
	for _, one := range all {
		v.Blockers = append(v.Blockers, v1beta1.Finding{
			Check:    string(one.Check),
			Severity: one.severity(),
			Message:  oneLine(one.Message),
		})
		if one.Unsure && unsure == "" {
			unsure = fmt.Sprintf("%s: %s", one.Check, oneLine(one.Message))
		}
	}
	blockers := Count(v.Blockers, v1beta1.SeverityBlocker)
	switch {
	case blockers > 0:
		v.Status, v.Reason = metav1.ConditionFalse, v1beta1.ReasonUnrecoverable
		v.Message = fmt.Sprintf("%s: first %s: %s", text.Count(blockers, "blocker"), v.Blockers[0].Check, v.Blockers[0].Message)
	case unsure != "":
		v.Status, v.Reason, v.Message = metav1.ConditionUnknown, v1beta1.ReasonCheckFailed, unsure
	case f.Rendered == nil:
		v.Status, v.Reason, v.Message = metav1.ConditionUnknown, v1beta1.ReasonCheckFailed, "nothing was rendered"
	default:
		v.Reason = v1beta1.ReasonAsExpected
		v.Message = fmt.Sprintf("%s at commit %.12s; %s",
			text.Count(f.Rendered.Objects, "object"), v.Commit, text.Count(len(v.Blockers), "warning"))
		if next := nextBlocking(v.Expiries, f.Now); next != nil {
			v.Message += "; " + until(next)
		}
	}
	v.Message = oneLine(v.Message)
	return v
}

// remotes checks the repository and its mirrors. An unreachable one is a warning if another one or
// the cache has the commit, which the plan must then name by its hash.
func remotes(f Facts) []Fault {
	var dead, texts []string
	served := ""
	for _, r := range f.Remotes {
		if r.Fault == "" {
			served = cmp.Or(served, r.URL)
			continue
		}
		dead, texts = append(dead, r.URL), append(texts, r.Fault)
	}
	switch {
	case len(f.Remotes) == 0:
		return nil
	case served == "" && f.Rendered == nil:
		return []Fault{blocker(CheckGit, "neither the repository nor a mirror can be read: "+strings.Join(texts, "; "))}
	case served == "":
		return []Fault{warning(CheckGit, fmt.Sprintf("neither the repository nor a mirror can be read; commit %.12s is only in the cache: %s",
			f.Rendered.Commit, strings.Join(texts, "; ")))}
	}
	var out []Fault
	for i, url := range dead {
		out = append(out, warning(CheckGit, fmt.Sprintf("%s; a rebuild would use %s instead of %s", texts[i], served, url)))
	}
	return append(out, behind(f.Remotes)...)
}

// behind returns a warning for each mirror that differs from the first remote that answers.
func behind(all []Remote) []Fault {
	var out []Fault
	var first *Remote
	for i := range all {
		r := &all[i]
		switch {
		case r.Fault != "" || r.Tip == "":
		case first == nil:
			first = r
		case r.Tip != first.Tip:
			out = append(out, warning(CheckGit,
				fmt.Sprintf("mirror %s is at %.12s, but %s is at %.12s; update the mirror, or a rebuild from it uses another commit",
					r.URL, r.Tip, first.URL, first.Tip)))
		}
	}
	return out
}

func faults(f Facts) []Fault {
	out := slices.Clone(f.Faults)
	for i, one := range out {
		if one.Unsure {
			out[i].Message = "could not be checked; retrying: " + one.Message
		}
	}
	return out
}

func rendering(f Facts) []Fault {
	if r := f.Rendered; r != nil && r.Unsteady {
		return []Fault{blocker(CheckRendering,
			fmt.Sprintf("commit %.12s renders differently each time, so a run may fail after a restart of the controller; "+
				"look for a remote base or a chart with random values", r.Commit))}
	}
	return nil
}

func lintErrors(f Facts) []Fault {
	if f.Lint == nil {
		return nil
	}
	var out []Fault
	for _, text := range Truncate(f.Lint.Errors, maxLint, "%d more errors: see refloat lint") {
		out = append(out, blocker(CheckLint, text))
	}
	if n := f.Lint.Warnings; n > 0 {
		out = append(out, warning(CheckLint, text.Count(n, "lint warning")+": see refloat lint"))
	}
	return out
}

// refusals returns the objects that the API server would refuse. An unknown result is a warning.
func refusals(f Facts) []Fault {
	var out []Fault
	for _, text := range Truncate(f.Refusals, maxRefusals, "%d more objects would be refused") {
		out = append(out, blocker(CheckValidation, text))
	}
	for _, text := range f.Unrehearsed[:min(len(f.Unrehearsed), maxGaps)] {
		out = append(out, warning(CheckValidation, text))
	}
	return out
}

func version(f Facts) []Fault {
	v := f.Version
	if v == nil || v.Wanted == "" || len(v.Offered) == 0 || slices.Contains(v.Offered, v.Wanted) {
		return nil
	}
	shown := v.Offered[:min(len(v.Offered), 8)]
	return []Fault{blocker(CheckVersion,
		fmt.Sprintf("ClusterClass %s does not offer Kubernetes %s, only %s; choose one of them in the cluster's manifests",
			v.Class, v.Wanted, strings.Join(shown, ", ")))}
}

// approvals that do not count are a warning: a lost cluster can be rebuilt without one.
func approvals(f Facts) []Fault {
	if f.Approvals == nil || f.Approvals.Unproven == "" {
		return nil
	}
	return []Fault{warning(CheckApprovals, "no run can delete the cluster, because approvals do not count: "+f.Approvals.Unproven)}
}

func drill(f Facts) []Fault {
	if failed := f.Failed; failed != nil && f.Rendered != nil && failed.Has(f.Rendered.Commit, f.Rendered.Digest) {
		same := ""
		if failed.Commit != f.Rendered.Commit {
			same = ", which has the same manifests"
		}
		return []Fault{blocker(CheckLastDrill,
			fmt.Sprintf("run %s could not bring up commit %.12s%s, %s: %s; fix it, or test it again with refloat drill",
				failed.Run, failed.Commit, same, ago(f.Now, failed.FinishedAt.Time), failed.Message))}
	}
	switch {
	case f.MaxDrillAge <= 0:
		return nil
	case f.LastDrill.IsZero():
		return []Fault{warning(CheckLastDrill, "no rebuild or drill has succeeded yet: run refloat drill")}
	case f.Now.Sub(f.LastDrill) > f.MaxDrillAge:
		return []Fault{warning(CheckLastDrill,
			fmt.Sprintf("the last rebuild or drill that succeeded was %s, and spec.check.maxDrillAge is %s: run refloat drill",
				ago(f.Now, f.LastDrill), text.Duration(f.MaxDrillAge)))}
	}
	return nil
}

func recoveryTime(f Facts) []Fault {
	if f.Objective <= 0 || f.RecoveryTime <= f.Objective {
		return nil
	}
	return []Fault{warning(CheckRecoveryTime,
		fmt.Sprintf("the last recovery took %s, longer than the objective of %s: "+
			"see where the time goes with refloat report, or change spec.objective.recoveryTime",
			text.Duration(f.RecoveryTime), text.Duration(f.Objective)))}
}

// Count returns how many entries have a severity.
func Count(all []v1beta1.Finding, severity v1beta1.FindingSeverity) int {
	n := 0
	for _, b := range all {
		if b.Severity == severity {
			n++
		}
	}
	return n
}

func weight(s v1beta1.FindingSeverity) int {
	if s == v1beta1.SeverityBlocker {
		return 0
	}
	return 1
}

// ago formats how long ago something happened, roughly.
func ago(now, then time.Time) string {
	if then.IsZero() {
		return "at an unknown time"
	}
	switch d := max(now.Sub(then), 0); {
	case d < 2*time.Hour:
		return text.Count(int(d.Minutes()), "minute") + " ago"
	case d < 48*time.Hour:
		return text.Count(int(d.Hours()), "hour") + " ago"
	default:
		return text.Count(int(d.Hours()/24), "day") + " ago"
	}
}

// oneLine removes control characters and limits the length.
func oneLine(s string) string {
	s = strings.Map(func(c rune) rune {
		if unicode.IsControl(c) || c == unicode.ReplacementChar {
			return ' '
		}
		return c
	}, s)
	return text.Shorten(s, maxMessage)
}
