package lint

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/refloat-dev/refloat/internal/nested"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/decay/images"
	"github.com/refloat-dev/refloat/manifests/decay/retired"
	"github.com/refloat-dev/refloat/manifests/gitops/flux"
	"github.com/refloat-dev/refloat/manifests/kinds"
	"github.com/refloat-dev/refloat/manifests/render"
)

// needs returns everything that a new cluster downloads, as far as the manifests show it.
func (c *checker) needs(places *locator) []need {
	all := c.podImages()
	for _, it := range c.withOthers() {
		if it.Rules != nil && it.Rules.Write == manifests.WriteNever {
			continue
		}
		all = append(append(all, c.addressesOf(it)...), operandsOf(it)...)
		if file := it.Origin.File; strings.HasPrefix(file, "https://") && it.Origin.Line == 0 { // a remote resource
			all = append(all, need{by: it, kind: retired.URL, name: file, in: "resources"})
		}
	}
	all = append(all, places.unrenderedImages()...)
	for _, a := range c.in.Sources.Addresses {
		all = append(all, chartInFile(a, manifests.Origin{}))
	}
	return c.withFailures(append(all, c.unreadFiles()...))
}

// withOthers returns the items, followed by those of Sources.Others.
func (c *checker) withOthers() []*item {
	items := slices.Clone(c.items)
	for _, o := range c.in.Sources.Others {
		items = append(items, c.other(o))
	}
	return items
}

// other returns the item for an object of Sources.Others. A generated Application stands for its
// ApplicationSet, which is the object that users can change or annotate.
func (c *checker) other(o manifests.Object) *item {
	it := &item{Object: o, id: o.ID(), spec: nested.Map(o.Object, "spec"), annotations: o.GetAnnotations()}
	for _, set := range c.byKind[applicationSetKind] {
		if it.is(applicationKind) && set.Origin.String() == o.Origin.String() {
			generated := *set
			generated.spec = map[string]any{"template": o.Object}
			return &generated
		}
	}
	return it
}

func (c *checker) podImages() (all []need) {
	for _, u := range images.List(images.Input{Objects: c.in.Objects, Units: c.in.Units, OpaqueSecrets: c.in.OpaqueSecrets}) {
		it := c.byID[u.Object]
		if it == nil || u.Replaced != "" || u.Preloaded() || u.Image == "" || strings.HasPrefix(u.Image, render.Ciphertext) {
			continue
		}
		n := need{by: it, kind: retired.Image, name: u.Image, in: u.In, caveat: u.Caveat}
		// A run does not wait for a CronJob, but its Jobs fail on the new cluster.
		if it.id.Kind != "CronJob" || nested.Bool(it.spec, "suspend") || it.Rules != nil && it.Rules.Optional {
			n.caveat = cmp.Or(n.caveat, it.dispensable())
		}
		var account string
		n.login, account = u.Login()
		if sa := c.find(accountKind, it.id.Namespace, account); sa != nil && nested.Field(sa.raw, "imagePullSecrets") != nil {
			n.login = true
		}
		all = append(all, n)
	}
	return all
}

const fluxSources = "source.toolkit.fluxcd.io"

// addressesOf returns the repositories that an object of a GitOps tool names.
func (c *checker) addressesOf(it *item) []need {
	switch it.id.GroupKind() {
	case applicationKind:
		return argoAddresses(it, it.spec)
	case applicationSetKind:
		return argoAddresses(it, nested.Map(it.spec, "template", "spec"))
	case helmReleaseKind:
		if source := flux.InlineSource(it.raw); source != nil {
			return []need{{by: it, kind: retired.URL, name: nested.String(source, "url"), in: "spec.chart.spec.url", charts: []string{""}, login: source["secretRef"] != nil}}
		}
	}
	fields := kinds.Of(it.id.GroupKind())
	if fields.Repository == "" {
		return nil
	}
	read := func(field kinds.Path) string { return nested.String(it.raw, field.Fields()...) }
	n := need{by: it, kind: retired.URL, name: read(fields.Repository), in: string(fields.Repository), charts: []string{read(fields.Chart)}}
	if n.name == "" && strings.Contains(n.charts[0], "://") {
		n.name, n.in = n.charts[0], string(fields.Chart)
	}
	if it.id.Kind == "HelmRepository" {
		n.charts = c.chartsFrom(it)
	}
	if n.login = nested.Field(it.spec, "secretRef") != nil; nested.Bool(it.spec, "suspend") {
		n.caveat = "it is suspended now"
	}
	return []need{n}
}

// chartsFrom returns the names of the charts that Flux takes from a HelmRepository.
func (c *checker) chartsFrom(repository *item) (names []string) {
	add := func(it *item, spec map[string]any) {
		ref := nested.Map(spec, "sourceRef")
		if nested.String(ref, "kind") == repository.id.Kind && nested.String(ref, "name") == repository.id.Name &&
			cmp.Or(nested.String(ref, "namespace"), it.id.Namespace) == repository.id.Namespace {
			names = append(names, nested.String(spec, "chart"))
		}
	}
	for _, it := range c.byKind[helmReleaseKind] {
		add(it, nested.Map(it.spec, "chart", "spec"))
	}
	for _, it := range c.byKind[schema.GroupKind{Group: fluxSources, Kind: "HelmChart"}] {
		add(it, it.spec)
	}
	return names
}

// argoSources returns the sources of an Application. Argo CD ignores source if there is a list.
func argoSources(spec map[string]any) []map[string]any {
	if list := nested.Maps(spec, "sources"); len(list) > 0 {
		return list
	}
	return []map[string]any{nested.Map(spec, "source")}
}

func argoAddresses(it *item, spec map[string]any) (all []need) {
	for i, source := range argoSources(spec) {
		address, chart := nested.String(source, "repoURL"), nested.String(source, "chart")
		if chart != "" || strings.Contains(address, "://") { // otherwise it is user@host:path
			all = append(all, need{by: it, kind: retired.URL, name: address, in: fmt.Sprintf("repoURL of source %d", i+1), charts: []string{chart}})
		}
	}
	return all
}

func inFile(at manifests.Origin) *item { return &item{Object: manifests.Object{Origin: at}} }

func chartInFile(a manifests.Address, otherwise manifests.Origin) need {
	if a.File != "" {
		otherwise = manifests.Origin{File: a.File}
	}
	return need{by: inFile(otherwise), kind: retired.URL, name: a.URL, in: strings.TrimSpace("the entry for chart " + a.Chart), charts: []string{a.Chart}}
}

// unreadFiles returns the remote resources of kustomizations that were not read.
func (c *checker) unreadFiles() (all []need) {
	add := func(at manifests.Origin, url string) {
		if url != "" {
			all = append(all, need{by: inFile(at), kind: retired.URL, name: url, in: "resources"})
		}
	}
	for _, f := range c.in.Faults {
		add(manifests.Origin{File: f.File, Line: f.Line}, f.URL)
	}
	for _, u := range c.in.Unread {
		add(u.Origin, u.URL)
	}
	return all
}

// fetchRule returns the rule for a fault, which depends on the address if a chart could not be fetched.
func (c *checker) fetchRule(f Fault) string {
	if f.Fetch == nil || c.in.Now.IsZero() {
		return f.Rule
	}
	n := chartInFile(f.Fetch.Address, manifests.Origin{})
	if c.mirrored(n) {
		return NotChecked // lint does not have the credentials of a plan's mirror
	}
	if row, _ := n.row(c.table()); f.Fetch.NoIndex || row.Status == retired.Gone {
		return sourceGone
	}
	return f.Rule
}

// withFailures marks the addresses that a fetch showed to be gone, so that the finding is where the
// address is written, not where the chart is used.
func (c *checker) withFailures(all []need) []need {
	for _, f := range c.in.Faults {
		if c.fetchRule(f) != sourceGone {
			continue
		}
		failed, found := chartInFile(f.Fetch.Address, manifests.Origin{File: f.File, Line: f.Line}), false
		failed.failure = f.Fetch.Err.Error()
		for i, n := range all {
			if n.kind == retired.URL && n.key() == failed.key() && (f.Fetch.NoIndex || f.Fetch.Chart == "" || slices.Contains(n.charts, f.Fetch.Chart)) {
				all[i].failure, found = failed.failure, true
			}
		}
		if !found {
			all = append(all, failed)
		}
	}
	return all
}
