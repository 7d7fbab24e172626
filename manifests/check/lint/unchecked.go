package lint

import (
	"cmp"
	"slices"
	"strings"

	"github.com/refloat-dev/refloat/internal/nested"
	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/index"
)

// DrillFailed is the rule for problems that only the drill of refloat try finds.
const DrillFailed = "drill-failed"

// NotDeployed is the rule for manifests that refloat try finds in no cluster.
const NotDeployed = "not-deployed"

// unread reports the definitions in Input.Unread.
func unread(c *checker) {
	for _, u := range c.in.Unread {
		obstacle := manifests.ObstacleOf(u.Err)
		cause := cmp.Or(sharedCauses[obstacle], u.Subject)
		c.report(c.itemOf(u), finding{rule: u.Rule, subject: cause, fix: uncheckedFixes[obstacle], message: u.Message})
	}
	for _, it := range c.Items {
		if who := it.Facts().Deploys; who != "" {
			c.report(it, finding{rule: manifests.NotChecked, subject: it.ID.GroupKind().String(), message: "the objects of {} were not read: " + who,
				fix: "Render them with that tool, and check the output: refloat try --rendered DIR."})
		}
	}
}

// sharedCauses has the subjects for the obstacles that one flag removes for all sources.
var sharedCauses = map[manifests.Obstacle]string{
	manifests.Offline: "offline", manifests.RemoteBase: "remote base", manifests.Interrupted: "interrupt",
}

// emptyDefinitions reports the definitions in Input.Empty. Whether one is meant to be empty is unknown, except for a
// root without which Argo CD deploys nothing.
func emptyDefinitions(c *checker) {
	hasFullRoot := slices.ContainsFunc(c.OfKind(index.Application), func(it *item) bool {
		return c.units[it.Origin.Unit].Definition.GroupKind() == index.Application
	})
	for _, o := range c.in.Empty {
		it := c.Get(o.ID())
		written := it != nil
		if !written { // a generator makes it
			it = &item{ID: o.ID(), Object: o}
		}
		unit, known := c.units[o.Origin.Unit]
		inPath := known && unit.Definition == manifests.ID{}
		inChart := strings.Contains("/"+o.Origin.File, "/templates/") // then the chart is the root
		isRoot := written && inPath && it.Is(index.Application) && !inChart
		switch {
		case isRoot && !hasFullRoot && !nested.Bool(it.Spec, "syncPolicy", "automated", "allowEmpty"):
			c.report(it, finding{rule: "empty-root", message: "{} finds no manifests in its source"})
		case switchedOff(it): // it is empty on purpose
		case it.Is(index.ApplicationSet):
			c.report(it, finding{rule: manifests.NotChecked, subject: "no Application", message: "{} generates no Application",
				fix: "Check its generators. If one selects clusters, pass their Secrets with --bootstrap-file."})
		case it.Is(index.FluxKustomization): // Flux reads all directories below the path, so nothing is left out
			c.report(it, finding{rule: "empty-kustomization", message: "{} has no manifests"})
		default:
			c.report(it, finding{rule: manifests.NotChecked, subject: "no objects", message: "{} has no manifests",
				fix: "Check its path. If it is meant to be empty, ignore this finding in .refloat.yaml."})
		}
	}
}

// switchedOff reports whether an object is an ApplicationSet that generates nothing on any cluster.
func switchedOff(it *item) bool {
	return it.Is(index.ApplicationSet) && !slices.ContainsFunc(nested.Maps(it.Spec, "generators"), mayGenerate)
}

// mayGenerate reports whether a generator has no list that is written as empty. In a merge, such a list may only lack overrides.
func mayGenerate(generator map[string]any) bool {
	if generator["merge"] != nil {
		return true
	}
	for _, each := range nested.AllMaps(generator) {
		list := nested.Map(each, "list")
		if elements, written := list["elements"].([]any); written && len(elements) == 0 && list["elementsYaml"] == nil {
			return false
		}
	}
	return true
}

// uncheckedFixes has the fixes for the reasons why something was not read.
var uncheckedFixes = map[manifests.Obstacle]string{
	manifests.Offline:           "Run without --offline (and, for refloat try, without REFLOAT_OFFLINE).",
	manifests.RemoteBase:        "Add --allow-remote-bases.",
	manifests.Interrupted:       "Run the command again.",
	manifests.Unsupported:       "Refloat cannot render it. Check it with another tool.",
	manifests.OtherBranch:       "Check out that branch, and run refloat try there.",
	manifests.NoBootstrapSecret: "Pass the missing object with --bootstrap-file.",
}

// mayNotStart is the gap for what pods need, if little suggests that a new cluster has it.
const mayNotStart = "pods may not start without {}"

// withoutData is the gap for objects that start empty. Here, {} stands for those objects.
const withoutData = "a new cluster lacks the data of {}"

// byUser is the gap of what a page or a script seems to provide.
const byUser = "you have to provide {} yourself"

// Gaps returns those of the findings, each once.
func (r *Report) Gaps() (gaps []string) {
	open := slices.DeleteFunc(slices.Clone(r.Findings), func(f Finding) bool { return f.Gap == "" || f.Excusable || f.Severity == Error })
	for _, same := range text.Group(open, func(f Finding) string { return f.Gap }) {
		var subjects []string
		for _, f := range same {
			switch f.Gap {
			case withoutData:
				f.Subject = f.Object.String()
			case byUser:
				f.Subject = f.lacks()
			}
			subjects = append(subjects, f.Subject)
		}
		gaps = append(gaps, strings.Replace(same[0].Gap, "{}", some(text.Distinct(subjects)), 1))
	}
	return gaps
}

// Unchecked returns a text such as "3 charts could not be checked"; "" if everything was read.
func (r *Report) Unchecked() string {
	n, noun := 0, "chart"
	inputs := map[manifests.ID]bool{}
	for _, f := range r.Findings {
		if !f.Unchecked() || f.Severity == Note {
			continue
		}
		if f.Missing.Name != "" { // the parts that read it were checked with placeholders
			inputs[f.Missing], noun = true, "source"
			continue
		}
		if n += 1 + len(f.Also) + f.Repeats; f.Object.Kind != "HelmRelease" && !f.chart {
			noun = "source"
		}
	}
	if n += len(inputs); n == 0 {
		return ""
	}
	return text.Count(n, noun) + " could not be checked"
}

// Add adds a finding that another check made.
func (r *Report) Add(name string, severity Severity, at manifests.Origin, message string) {
	f := withoutObject(name, at, message)
	f.Severity = severity
	r.Findings = settle(append(r.Findings, f))
}

// Since returns the report without the findings that base has too. Parts that could not be read
// stay, because they may have changed.
func (r *Report) Since(base *Report) *Report {
	newer := *r
	newer.Findings = slices.DeleteFunc(slices.Clone(r.Findings), func(f Finding) bool {
		return !f.Unchecked() && slices.ContainsFunc(base.Findings, func(old Finding) bool {
			return old.Fingerprint == f.Fingerprint && old.Severity.AtLeast(f.Severity) && len(old.Also) >= len(f.Also)
		})
	})
	return &newer
}
