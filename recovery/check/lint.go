package check

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/manifests/check/lint"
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
	return append(staleTable(report), lintFindings(report, s.lastRebuild(ctx, report))...)
}

// lastRebuild returns the recovery point of the last verified rebuild. It is zero if there is none, or if the report has no
// error that it could disprove.
func (s *Subject) lastRebuild(ctx context.Context, report *lint.Report) point.Entry {
	if len(report.Disproved(false)) == 0 || !asksStore(s) {
		return point.Entry{}
	}
	entries, _ := s.points(ctx)
	for _, e := range entries {
		if e.Rank == v1beta1.RankRebuilt {
			return e
		}
	}
	return point.Entry{}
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
	for _, message := range truncate(errs, maxLint, "%d more errors: see refloat lint") {
		found = append(found, blocker(message, "")...)
	}
	for _, message := range truncate(disproved, maxLint, "that run has disproved %d more errors: see refloat lint") {
		found = append(found, warning(message, "")...)
	}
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
