//go:build real

package gitops

import (
	"fmt"
	"maps"
	"math/rand/v2"
	"regexp"
	"slices"
	"strings"
	"testing"
	"text/template"
)

// commitsPerRebuild is low, because a fault of the hand-over shows only at the first change of an object.
const commitsPerRebuild = 20

// TestRandomCommits runs the twin test on COMMITS random commits for each tool. It makes new twins every
// few commits, each time with the next seed from SEED on.
func TestRandomCommits(t *testing.T) {
	for _, tool := range []*tool{argoCD, flux} {
		seed := number(t, "SEED", 1)
		for left := number(t, "COMMITS", 8); left > 0; left -= commitsPerRebuild {
			t.Run(fmt.Sprintf("%s/seed-%d", tool.name, seed), func(t *testing.T) {
				followRandomCommits(start(t, tool), seed, min(left, commitsPerRebuild))
			})
			seed++
		}
	}
}

func followRandomCommits(b *bed, seed, commits int) {
	if b.tool == argoCD {
		b.trackBy(trackingMethods[seed%len(trackingMethods)])
	} else {
		b.separateFlux()
	}
	f := newFleet(b.t, b.tool, seed)
	b.commit(f.files())
	w := b.newTwins()
	for i := range commits {
		before := f.files()
		what, fails := f.change()
		after := f.files()
		for name := range before {
			if _, kept := after[name]; !kept {
				b.Git("rm", "-q", name)
			}
		}
		b.commit(after)
		w.followCommit(fmt.Sprintf("%d (%s)", i+1, what), fails)
	}
}

// separateFlux moves Flux out of root. Otherwise it would spend a third of each commit on comparing its own CRDs.
func (b *bed) separateFlux() {
	b.edit("mkdir install; mv root/flux-system install")
	b.installation, b.entry = "install/flux-system", "install/flux-system"
	b.writePlan("")
}

// fleet is the content of a random repository. Its manifests are in testdata/random.tmpl.
type fleet struct {
	t         testing.TB
	tool      *tool
	random    *rand.Rand
	templates *template.Template
	units     []*unit
	// removed are the units that have left. With Flux their namespaces stay, as they do with Argo CD.
	removed []*unit
	// broken is the unit with an invalid object, or nil.
	broken *unit
	// without has the kinds that it leaves out.
	without []string
	// names counts the names so far.
	names int
}

// unit is an Application, a Kustomization or a HelmRelease.
type unit struct {
	Name, Source string
	// Option is a sync option, or a field of the HelmRelease.
	Option string
	// Setting is a value of a chart, or an annotation for all objects. 0 is none.
	Setting int
	// Version is the minor version of a chart.
	Version int
	// Wave orders it for Argo CD, and DependsOn for Flux.
	Wave      int
	DependsOn string
	objects   []object
}

var sources = []string{"directory", "kustomization", "chart", "published"}

func (u *unit) Chart() bool { return u.Source == "chart" || u.Source == "published" }

func (u *unit) Dir() string {
	if u.Chart() {
		return "charts/" + u.Name
	}
	return "units/" + u.Name
}

// object has the name of a template as "kind", its own name as "name", and the values of its optional fields.
type object map[string]any

var options = map[*tool][]string{
	argoCD: {"", "", "ServerSideApply=true", "Replace=true"},
	flux:   {"", "driftDetection: {mode: enabled}", "install: {serverSideApply: false}", "commonMetadata: {labels: {team: a}}"},
}

func emptyFleet(t testing.TB, tool *tool, seed int) *fleet {
	templates, err := template.New("").Delims("<<", ">>").ParseFiles("testdata/random.tmpl")
	must(t, err)
	return &fleet{t: t, tool: tool, random: rand.New(rand.NewPCG(uint64(seed), 0)), templates: templates}
}

func newFleet(t testing.TB, tool *tool, seed int) *fleet {
	f := emptyFleet(t, tool, seed)
	for _, source := range slices.Concat(sources, []string{pick(f, sources), pick(f, sources)}) {
		f.addUnit(source, 6)
	}
	return f
}

func pick[T any](f *fleet, from []T) T { return from[f.random.IntN(len(from))] }

func (f *fleet) newName(prefix string) string {
	f.names++
	return fmt.Sprint(prefix, "-", f.names)
}

func (f *fleet) addUnit(source string, objects int) *unit {
	u := &unit{Name: f.newName(source), Source: source, Option: pick(f, options[f.tool]), Setting: f.random.IntN(3)}
	for range objects {
		f.addObject(u)
	}
	f.units = append(f.units, u)
	return u
}

// kinds returns the templates that a unit can have.
func (f *fleet) kinds(u *unit) []string {
	kinds := []string{"configmap", "secret", "deployment", "deployment", "statefulset", "service", "widget"}
	// With server-side apply, a Role keeps a removed annotation in the cluster that Argo CD has filled, while
	// Refloat's cluster matches Git. See findings/argo-cd-keeps-a-removed-annotation-on-a-role.sh.
	if u.Option != "ServerSideApply=true" {
		kinds = append(kinds, "role")
	}
	if u.Option != "Replace=true" { // a bound claim cannot be replaced
		kinds = append(kinds, "claim")
	}
	switch {
	case f.tool == argoCD && u.Chart():
		return append(kinds, "migration", "seed", "password")
	case f.tool == argoCD && u.Source == "directory": // kustomize needs a name
		return append(kinds, "presync", "postsync")
	case f.tool == argoCD:
		return append(kinds, "presync")
	case u.Chart():
		return append(kinds, "migration", "seed", "password", "lookup", "hookpassword", "hookclaim")
	}
	return kinds
}

// appliesServerSide reports whether Argo CD or Helm uses server-side apply for a unit.
func (f *fleet) appliesServerSide(u *unit) bool {
	if f.tool == argoCD {
		return u.Option == "ServerSideApply=true"
	}
	return u.Chart() && u.Option != "install: {serverSideApply: false}"
}

func (f *fleet) addObject(u *unit) object {
	kind := pick(f, slices.DeleteFunc(f.kinds(u), func(kind string) bool { return slices.Contains(f.without, kind) }))
	// With server-side apply, Argo CD and Helm keep a key that was removed from stringData, while Refloat's cluster
	// matches Git. So only the value of such a key changes. See docs/decisions/gitops.md.
	o := object{"kind": kind, "name": f.newName(kind), "serverSide": f.appliesServerSide(u)}
	for _, field := range f.fields(kind) {
		o[field] = f.random.IntN(4)
	}
	u.objects = append(u.objects, o)
	return o
}

var optionalField = regexp.MustCompile(`with \.(\w+)|template "(\w+)"`)

// fields returns the optional fields of a template, and of those that it includes.
func (f *fleet) fields(name string) (fields []string) {
	for _, match := range optionalField.FindAllStringSubmatch(f.templates.Lookup(name).Root.String(), -1) {
		if match[1] != "" {
			fields = append(fields, match[1])
		} else {
			fields = append(fields, f.fields(match[2])...)
		}
	}
	return fields
}

// change makes the changes of one commit, and says whether the tool must fail on it.
func (f *fleet) change() (what string, fails bool) {
	if u := f.broken; u != nil {
		f.broken = nil
		u.Version++
		return "repair " + u.Name + ", " + f.changeObjects(u), false
	}
	u := pick(f, f.units)
	switch n := f.random.IntN(20); {
	case n < 2:
		return "add " + f.addUnit(pick(f, sources), 3).Name, false
	case n < 4 && len(f.units) > len(sources):
		f.units = slices.DeleteFunc(f.units, func(other *unit) bool { return other == u })
		f.removed = append(f.removed, u)
		return "remove " + u.Name, false
	case n < 7 && (u.Source != "directory" || f.tool == flux):
		// This changes no manifests, because Flux would then upgrade once or twice, by chance.
		u.Setting = (u.Setting + 1) % 3
		return fmt.Sprintf("setting %d for %s", u.Setting, u.Name), false
	case n >= 17 && u.Chart():
		f.broken = u
		u.Version++
		return "break " + u.Name + ", " + f.changeObjects(u), true
	}
	u.Version++
	return "in " + u.Name + ", " + f.changeObjects(u), false
}

// changeObjects changes many objects of a unit at once, because the first sync hides the faults of all of them.
func (f *fleet) changeObjects(u *unit) string {
	var changes []string
	var kept []object
	for _, o := range u.objects {
		n := f.random.IntN(8)
		if n == 0 {
			changes = append(changes, fmt.Sprint("remove ", o["name"]))
			continue
		}
		kept = append(kept, o)
		if n <= 4 && f.changeFields(o) {
			changes = append(changes, fmt.Sprint("change ", o["name"]))
		}
	}
	u.objects = kept
	if len(changes) == 0 || f.random.IntN(2) == 0 {
		changes = append(changes, fmt.Sprint("add ", f.addObject(u)["name"]))
	}
	return strings.Join(changes, ", ")
}

// changeFields removes a third of the fields of an object, and gives a third a random value.
func (f *fleet) changeFields(o object) (changed bool) {
	before := maps.Clone(o)
	for _, field := range f.fields(o["kind"].(string)) {
		o[field] = pick(f, []any{0, 1 + f.random.IntN(3), o[field]})
	}
	return !maps.Equal(before, o)
}

func (f *fleet) render(name string, data any) string {
	var text strings.Builder
	must(f.t, f.templates.ExecuteTemplate(&text, name, data))
	return text.String()
}

func (f *fleet) files() map[string]string {
	files := map[string]string{"root/definition.yaml": f.render("definition", nil)}
	for _, u := range f.units {
		files["root/"+u.Name+".yaml"] = f.render(f.tool.name, u)
		maps.Copy(files, f.filesOfUnit(u))
	}
	if f.tool == flux {
		for _, u := range slices.Concat(f.units, f.removed) {
			files["root/namespace-"+u.Name+".yaml"] = f.render("namespace", u)
		}
	}
	return files
}

func (f *fleet) filesOfUnit(u *unit) map[string]string {
	documents := []string{f.render("about", u)}
	for _, o := range u.objects {
		documents = append(documents, f.render(o["kind"].(string), o))
	}
	if u == f.broken {
		documents = append(documents, f.render("invalid", nil))
	}
	manifests := strings.Join(documents, "---\n")
	dir := u.Dir()
	switch {
	case u.Chart():
		chart := fmt.Sprintf("apiVersion: v2\nname: %s\nversion: 1.%d.0\n", u.Name, u.Version)
		return map[string]string{dir + "/Chart.yaml": chart, dir + "/templates/all.yaml": manifests}
	case u.Source == "kustomization":
		return map[string]string{dir + "/kustomization.yaml": "resources: [all.yaml]\n", dir + "/all.yaml": manifests}
	}
	return map[string]string{dir + "/all.yaml": manifests}
}
