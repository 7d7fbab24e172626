package check

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/check/lint"
	"github.com/refloat-dev/refloat/manifests/loss"
	"github.com/refloat-dev/refloat/recovery/check/verdict"
	"github.com/refloat-dev/refloat/recovery/engine"
	"github.com/refloat-dev/refloat/recovery/point"
)

// maxLint is how many lint errors are listed. The rest is counted.
const maxLint = 4

// passesLint checks the manifests. If they did not render, it checks the units that do, so that one that cannot be fetched
// does not hide the problems of the others.
func passesLint(ctx context.Context, s *Subject) []Finding {
	var objects *engine.Rendered
	broken, fetched := errors.AsType[*engine.CommitError](s.renderErr)
	switch {
	case s.withImages != nil:
		objects = s.withImages
	case s.Manifests != nil:
		objects = s.Manifests.Rendered
	case fetched:
		s.verdict.BrokenCommit = broken.Commit
		objects, _ = s.Renderer.ForLint(ctx, s.scope()) // the error of the whole rendering is a blocker already
	}
	if objects == nil {
		return nil
	}
	report, err := s.Engine.Lint(objects, s.scope().Spec, s.now)
	if err != nil {
		return failure(err)
	}
	s.linted = report
	return append(staleTable(report), lintFindings(report, s.evidence(ctx, report))...)
}

// evidence returns the recovery point of the last verified rebuild, if what that run has disproved still holds. Otherwise it
// returns zero, also if that is unknown.
func (s *Subject) evidence(ctx context.Context, report *lint.Report) point.Entry {
	if len(report.Disproved(false)) == 0 || s.Manifests == nil || !asksStore(s) {
		return point.Entry{}
	}
	entries, _ := s.points(ctx)
	at := slices.IndexFunc(entries, func(e point.Entry) bool { return e.Rank == v1beta1.RankRebuilt })
	known, err := s.record(ctx)
	if at < 0 || err != nil {
		return point.Entry{}
	}
	rebuilt := entries[at]
	sameCluster := rebuilt.ClusterDigest == s.Manifests.Rendered.ClusterPathDigest // an add-on can have what seems to be missing
	failedSince := known.FailedCommit != nil && known.FailedCommit.FinishedAt.After(rebuilt.Time)
	if !sameCluster || failedSince || s.repairedByHand(ctx, report, rebuilt.Disproved) {
		return point.Entry{}
	}
	return rebuilt
}

// repairedByHand reports whether a user may have given the living cluster an object that a disproved error misses.
func (s *Subject) repairedByHand(ctx context.Context, report *lint.Report, disproved []string) bool {
	var missing []manifests.ID
	for _, f := range report.Findings {
		if slices.Contains(disproved, f.Claim) && f.Missing != (manifests.ID{}) {
			missing = append(missing, f.Missing)
		}
	}
	if len(missing) == 0 {
		return false
	}
	living, err := s.lossOfPlan(ctx, s.plan, s.Manifests)
	if err != nil {
		return !errors.Is(err, ErrNothingToLose)
	}
	byHand := func(lost loss.Item) bool { return lost.By.Person && slices.Contains(missing, lost.ID) }
	return living.LeftOut > 0 || slices.ContainsFunc(living.Lost, byHand)
}

// lintFindings returns a blocker for each of the first errors, and one warning for all warnings. An error that the last
// rebuild has disproved is a warning (design rule 24).
func lintFindings(report *lint.Report, rebuilt point.Entry) (found []Finding) {
	var errs, disproved []string
	warnings := 0
	for _, f := range report.Findings {
		switch {
		case slices.Contains(rebuilt.Disproved, f.Claim):
			disproved = append(disproved, fmt.Sprintf("run %s verified a cluster although lint reports an error: %s", rebuilt.Run, sentence(f)))
		case f.Severity == lint.Error:
			errs = append(errs, sentence(f))
		case f.Severity == lint.Warning && !lint.AboutExpiry(f.Rule): // nothingExpires lists those
			warnings++
		}
	}
	errs = verdict.Truncate(errs, maxLint, "%d more errors: see refloat lint")
	disproved = verdict.Truncate(disproved, maxLint, "that run has disproved %d more errors: see refloat lint")
	found = append(findingsOf(Blocker, errs), findingsOf(Warning, disproved)...)
	if i := slices.IndexFunc(report.Ignored, func(f lint.Finding) bool { return f.Severity == lint.Error && f.IgnoredByFile }); i >= 0 {
		found = append(found, warning(".refloat.yaml ignores errors, such as: "+sentence(report.Ignored[i]), "")...)
	}
	if warnings > 0 {
		found = append(found, warning(text.Count(warnings, "lint warning")+": see refloat lint", "")...)
	}
	return found
}

// sentence describes a finding. For a Secret, which is decrypted here, it gives only the location
// and the rule, unless the finding is about a date.
func sentence(f lint.Finding) string {
	at := f.Object.String()
	if f.Origin.String() != "" {
		at += " (" + f.Origin.String() + ")"
	}
	if f.Object.Kind == "Secret" && !lint.AboutExpiry(f.Rule) {
		return fmt.Sprintf("%s violates rule %s; see refloat lint", at, f.Rule)
	}
	return fmt.Sprintf("%s: %s: %s. %s", at, f.Rule, f.Message, f.Fix)
}

// staleTable warns if the table of retired sources is too old to block, and lists a source as gone.
func staleTable(report *lint.Report) (found []Finding) {
	gone := slices.IndexFunc(report.Findings, func(f lint.Finding) bool { return f.Rule == "source-gone" && f.Severity == lint.Warning })
	for _, remark := range report.Remarks {
		if remark.Subject == "table" && gone >= 0 {
			found = append(found, Finding{
				Check:    checkSources,
				Severity: Warning,
				Message:  fmt.Sprintf("%s may need a source that is gone", report.Findings[gone].Object),
				Remedy:   "see refloat lint. " + remark.Message,
			})
		}
	}
	return found
}
