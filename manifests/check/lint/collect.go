package lint

import (
	"cmp"
	"slices"
	"strings"

	"github.com/refloat-dev/refloat/api/keys"
	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/kinds"
	"github.com/refloat-dev/refloat/manifests/redact"
	"github.com/refloat-dev/refloat/manifests/render/envsubst"
)

// findings collects the results of the rules. It removes private values, and applies the annotations that suppress rules.
type findings struct {
	private        *redact.Texts
	found, ignored []Finding
	expiries       []Expiry
	remarks        []Remark
}

// finding is a Finding before it is reported. Empty fields are filled in from the rule.
type finding struct {
	rule     string
	severity Severity
	subject  string
	message  string
	why      string
	fix      string
	// once is true if the cause is the same in all units.
	once bool
	// missing is the object that does not exist, if that is the problem.
	missing manifests.ID
	// by are the objects that were not rendered and could contain the missing object.
	by []*item
	// caveat says why the problem is not certain, and so makes a warning of an error. It may be empty.
	caveat string
	// decisive and limit are as in Finding.
	decisive bool
	limit    *kinds.Limit
}

// reportCauses adds one finding for each cause. Its message starts with {} and has a verb in the singular.
func (r *findings) reportCauses(together map[cause][]*item) {
	for f, items := range together {
		if items = slices.Compact(items); len(items) > 1 {
			f.message = "each of " + f.message
		}
		r.reportAll(items, finding{rule: f.rule, severity: f.severity, subject: f.subject, message: f.message, fix: f.fix, limit: f.limit})
	}
}

// expires records an expiry of an object, unless its annotation suppresses the rule.
func (r *findings) expires(it *item, e Expiry) {
	if !ignores(it, e.Rule) {
		e.Subject, e.Origin = r.private.Scrub(e.Subject), it.Origin
		r.expiries = append(r.expiries, e)
	}
}

// report adds a finding about an object, unless its annotation suppresses the rule.
func (r *findings) report(it *item, f finding) { r.reportAll([]*item{it}, f) }

// reportAll adds one finding for several objects with the same problem. In the message, {}
// stands for the objects that do not suppress the rule.
func (r *findings) reportAll(items []*item, f finding) {
	f.subject, f.message = r.private.Scrub(f.subject), r.private.Scrub(f.message)
	var rest []*item
	for _, it := range items {
		if ignores(it, f.rule) {
			r.ignored = append(r.ignored, f.about([]*item{it}))
		} else {
			rest = append(rest, it)
		}
	}
	if len(rest) > 0 {
		r.found = append(r.found, f.about(rest))
	}
}

// cause is the same for the objects that share a finding.
type cause struct {
	rule, subject, message, fix string
	severity                    Severity
	limit                       *kinds.Limit
	of                          manifests.ID
}

func (f finding) about(items []*item) Finding {
	r := rule(f.rule)
	first := items[0].ID.String()
	out := Finding{Why: cmp.Or(f.why, r.Why), Limit: f.limit, Decisive: f.decisive,
		Rule: f.rule, Severity: cmp.Or(f.severity, r.Severity), Object: items[0].ID, Origin: items[0].Origin,
		Subject: f.subject, Fix: cmp.Or(f.fix, r.Fix), Missing: f.missing}
	if out.Severity == Error && r.FailsAt == Start && len(items) == 1 {
		f.caveat = cmp.Or(f.caveat, whyNotNeeded(items[0]))
	}
	if f.caveat != "" {
		f.message += "; " + f.caveat
		if out.Severity == Error {
			out.Severity = Warning
		}
	}
	if f.rule == manifests.InvalidObject && envsubst.HasPlaceholder(items[0].Raw) {
		out.Severity = out.Severity.Lowered()
		f.message += "; the cause may be a variable, whose value is unknown here"
	}
	if f.by = explaining(f.by, f.missing); len(f.by) > 0 {
		from := "one of the charts or sources that were not rendered"
		if len(f.by) == 1 {
			from = f.by[0].ID.String() + ", which was not rendered"
		}
		out.Severity = out.Severity.Lowered()
		out.Excusable = true
		f.message += "; it may come from " + from
		out.Why = "This is a problem only if no chart or source creates it."
		out.Fix = "None if it comes from there. Otherwise: " + out.Fix
	}
	out.Message = strings.ReplaceAll(f.message, "{}", text.AndMore(first, len(items)))
	out.aboutOne = strings.ReplaceAll(f.message, "{}", first)
	for _, it := range items[1:] {
		out.Also = append(out.Also, it.ID)
	}
	return out
}

// withoutObject returns a finding about a place, with the severity and the advice of its rule.
func withoutObject(name string, at manifests.Origin, message string) Finding {
	r := rule(name)
	return Finding{Rule: name, Severity: r.Severity, Origin: at, Message: message, Fix: r.Fix, Why: r.Why}
}

// ignores reports whether the annotation of the object suppresses a rule.
func ignores(it *item, rule string) bool {
	return slices.Contains(text.SplitList(it.Annotations[keys.AnnotationLintIgnore]), rule)
}
