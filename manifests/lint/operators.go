package lint

import (
	"cmp"
	"fmt"
	"path"
	"regexp"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/refloat-dev/refloat/internal/nested"
	"github.com/refloat-dev/refloat/manifests/decay/removals"
	"github.com/refloat-dev/refloat/manifests/gitops/flux"
	"github.com/refloat-dev/refloat/manifests/kinds/openshift"
)

var coreProviderKind = schema.GroupKind{Group: "operator.cluster.x-k8s.io", Kind: "CoreProvider"}

// pin is the version of an operator that an object asks for.
type pin struct {
	by      *item
	version string
	// indirect is true if the CRDs do not have to come with this version.
	indirect bool
}

// operators finds custom resources whose version their operator no longer serves. That is for kinds
// whose CRD was not rendered; kinds checks the others against their CRD. It also finds kinds that their
// operator refuses although it has the CRD.
func (c *checker) operators() {
	var pins map[string][]pin
	var all groups
	for gk, items := range c.byKind {
		_, defined := c.definitions[gk]
		for _, it := range items {
			rows := removals.OfOperators(gk.String())
			if len(rows) == 0 && !defined {
				rows = removals.OfOperators(it.GetAPIVersion())
			}
			if len(rows) > 0 && pins == nil {
				pins = c.pins()
			}
			if f, ok := dropped(rows, pins); ok {
				f.subject = it.GetAPIVersion() + " " + gk.Kind
				all.add(it, f)
			}
		}
	}
	all.report(c)
}

// dropped returns a finding if no pinned version of the operator is known to serve an apiVersion.
func dropped(rows []removals.Dropped, pins map[string][]pin) (f finding, found bool) {
	for _, r := range rows {
		for _, p := range pins[r.Pin] {
			verdict := r.Judge(p.version)
			if verdict == removals.Served {
				return finding{}, false
			}
			if found && f.severity == Error {
				continue
			}
			what, refused := "apiVersion "+r.APIVersion+" of {} is not served", !strings.Contains(r.APIVersion, "/")
			if refused { // by the program itself, so its image decides
				what = "{} cannot be created, because its kind is refused"
			}
			f, found = finding{rule: "version-not-served", severity: Error, fix: "Write it as " + r.Instead + ".",
				message: fmt.Sprintf("%s by version %s and later of its operator, and %s (%s) asks for %s",
					what, r.Since, p.by.id, p.by.Origin, cmp.Or(p.version, "the latest"))}, true
			if verdict == removals.MayBeGone || p.indirect && !refused || p.maySet(r.Unless) {
				f.severity = Warning
			}
		}
	}
	return f, found
}

// pinned reports whether the pins tell if an apiVersion is served. A variable or a branch does not.
func pinned(apiVersion string, pins map[string][]pin) bool {
	rows := removals.OfOperators(apiVersion)
	_, found := dropped(rows, pins)
	return found || slices.ContainsFunc(rows, func(r removals.Dropped) bool {
		return slices.ContainsFunc(pins[r.Pin], func(p pin) bool { return numbered.MatchString(p.version) })
	})
}

// numbered matches a version or a range of versions.
var numbered = regexp.MustCompile(`^[~^=<> v]*\d+\.`)

// maySet reports whether the values of a chart may contain a key.
func (p pin) maySet(key string) bool {
	if key == "" {
		return false
	}
	spec := fmt.Sprint(p.by.spec)
	return strings.Contains(spec, key) || strings.Contains(spec, "valuesFrom:") || strings.Contains(spec, "valueFiles:") || strings.Contains(spec, "valuesSecrets:")
}

// pins returns the versions that the manifests ask for, by removals.Dropped.Pin.
func (c *checker) pins() map[string][]pin {
	out := map[string][]pin{}
	for _, it := range c.opaque {
		for chart, version := range c.chartsOf(it) {
			out["chart:"+chart] = append(out["chart:"+chart], pin{by: it, version: version})
		}
	}
	for _, it := range c.byKind[fluxInstanceKind] {
		out["kind:"+it.id.Kind] = append(out["kind:"+it.id.Kind], pin{by: it, version: nested.String(it.spec, "distribution", "version")})
	}
	for _, it := range c.byKind[coreProviderKind] {
		out["kind:"+it.id.Kind] = append(out["kind:"+it.id.Kind], pin{by: it, version: nested.String(it.spec, "version")})
	}
	for _, it := range c.byKind[openshift.Subscription] {
		// Without this field, the channel decides, which only the catalog knows.
		if name, version, ok := strings.Cut(nested.String(it.spec, "startingCSV"), "."); ok {
			out["olm:"+name] = append(out["olm:"+name], pin{by: it, version: version, indirect: true})
		}
	}
	for _, w := range c.workloads {
		for _, x := range w.containers() {
			image, _, _ := strings.Cut(nested.String(x.raw, "image"), "@")
			if name, tag, ok := strings.Cut(path.Base(image), ":"); ok {
				out["image:"+name] = append(out["image:"+name], pin{by: w.item, version: tag, indirect: true})
			}
		}
	}
	return out
}

// chartsOf returns the version of each chart that an object installs from a chart repository.
func (c *checker) chartsOf(it *item) map[string]string {
	charts := map[string]string{}
	switch it.id.GroupKind() {
	case helmReleaseKind:
		if spec := nested.Map(it.spec, "chart", "spec"); nested.String(spec, "sourceRef", "kind") == "HelmRepository" {
			charts[nested.String(spec, "chart")] = nested.String(spec, "version")
		}
		ref := nested.Map(it.spec, "chartRef")
		source := flux.InlineSource(it.raw)
		if named := c.find(schema.GroupKind{Group: sourceGroup, Kind: nested.String(ref, "kind")}, cmp.Or(nested.String(ref, "namespace"), it.id.Namespace), nested.String(ref, "name")); named != nil {
			source = named.spec
		}
		if source != nil && nested.String(source, "ref", "digest") == "" {
			chart := cmp.Or(nested.String(source, "chart"), nested.String(source, "url"))
			charts[path.Base(chart)] = cmp.Or(nested.String(source, "version"), nested.String(source, "ref", "semver"), nested.String(source, "ref", "tag"))
		}
	case applicationKind:
		for _, source := range append(nested.Maps(it.spec, "sources"), nested.Map(it.spec, "source")) {
			if chart := nested.String(source, "chart"); chart != "" {
				charts[path.Base(chart)] = nested.String(source, "targetRevision")
			}
		}
	}
	if facts := it.facts(); facts.Release != nil {
		charts[path.Base(it.text(facts.Chart))] = it.text(facts.Release.Version)
	}
	return charts
}
