package lint

import (
	"cmp"
	"slices"
	"strings"

	"github.com/refloat-dev/refloat/api/keys"
	"github.com/refloat-dev/refloat/internal/sortedmap"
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
	// patches is true for the objects that may be only a part of what a cluster gets.
	patches map[manifests.ID]bool
}

// finding is a Finding before it is reported. Empty fields are filled in from the rule.
type finding struct {
	rule     string
	severity Severity
	subject  string
	message  string
	why      string
	fix      string
	// scope takes the place of the unit in groups. It is optional.
	scope string
	// missing is the object that does not exist, if that is the problem.
	missing manifests.ID
	// by are the objects that were not rendered and could contain the missing object.
	by []*item
	// caveat says why the problem is not certain, and so makes a warning of an error. It may be empty.
	caveat string
	// gap and limit are as in Finding.
	gap   string
	limit *kinds.Limit
	// stuck is the tool that never gets past the problem, although Refloat does. It may be nil.
	stuck *gitopsTool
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
	whole := func(it *item) bool { return !r.patches[it.ID] }
	isError := cmp.Or(f.severity, rule(f.rule).Severity) == Error
	if isError && f.missing.Name == "" && !slices.ContainsFunc(items, whole) { // what a patch refers to is needed all the same
		f.caveat, f.gap = "it may be a patch for an object from outside Git", "a patch for an object from outside Git was not checked"
	}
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

// allUnits is the scope of a cause that is the same in all units.
const allUnits = "*"

// groups collects the items for each rule, subject and unit. The first finding stands for all of them.
type groups map[string]*group

type group struct {
	finding
	items []*item
}

func (g groups) add(it *item, f finding) {
	key := f.rule + "\x00" + f.subject + "\x00" + cmp.Or(f.scope, it.Origin.Unit)
	if g[key] == nil {
		g[key] = &group{finding: f}
	}
	g[key].items = append(g[key].items, it)
}

// report adds the findings. In a message, {each} stands for the objects, before a verb in the singular.
func (g groups) report(c *checker) {
	for _, group := range sortedmap.All(g) {
		items, each := slices.Compact(group.items), "{}"
		if len(items) > 1 {
			each = "each of {}"
		}
		group.message = strings.Replace(group.message, "{each}", each, 1)
		c.reportAll(items, group.finding)
	}
}

func (f finding) about(items []*item) Finding {
	r := rule(f.rule)
	first := items[0].ID.String()
	out := Finding{Why: cmp.Or(f.why, r.Why), Limit: f.limit, Gap: f.gap,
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
	if f.stuck != nil {
		f.stuck.stopAt(&out)
	}
	if f.by = explaining(f.by, f.missing); len(f.by) > 0 {
		f.message += out.excuse(f.by)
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
