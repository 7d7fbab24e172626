package gitops

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/gitops/argocd"
	"github.com/refloat-dev/refloat/manifests/gitops/releases"
	"github.com/refloat-dev/refloat/manifests/index"
	"github.com/refloat-dev/refloat/manifests/kinds/builtin"
	"github.com/refloat-dev/refloat/manifests/redact"
	"github.com/refloat-dev/refloat/manifests/render"
	"github.com/refloat-dev/refloat/manifests/source/git"
)

// argoTool expands definitions of Argo CD. Any unit may render its settings. When they change, the
// tool expands the definitions that used them again.
type argoTool struct {
	snapshot *git.Snapshot
	renderer *argoRenderer
	state    *state

	settings *argocd.Settings
	expander *argocd.Expander
	// version is the content of the settings.
	version         string
	settingWarnings []string
	// adopted maps the canonical form of an address to the address. adopt decided that it means
	// this repository, although it is not among the known addresses.
	adopted map[string]string
	options ArgoOptions
	// elsewhere maps each Application to the other cluster that it deploys to; "" for this one.
	elsewhere map[manifests.ID]string

	// generated maps each Application that an ApplicationSet generates to the ApplicationSet. after
	// lists what such an Application waits for in a rolling sync.
	generated map[manifests.ID]manifests.ID
	after     map[manifests.ID][]manifests.Dependency
	used      map[manifests.ID]*basis
	current   *basis // of the current expansion
}

// basis is the input of an expansion besides the definition.
type basis struct {
	version string
	scopes  map[schema.GroupKind]scope
}

// scope is the scope of a kind, if known.
type scope struct{ namespaced, known bool }

func newArgoTool(snap *git.Snapshot, o Options, inner render.Options, charts *Charts) *argoTool {
	t := &argoTool{
		snapshot: snap, state: newState(), adopted: map[string]string{},
		generated: map[manifests.ID]manifests.ID{}, after: map[manifests.ID][]manifests.Dependency{},
		used: map[manifests.ID]*basis{}, current: newBasis(""), options: o.ArgoCD, elsewhere: map[manifests.ID]string{},
	}
	t.renderer = newArgoRenderer(t, o, inner, charts)
	t.set(&argocd.Settings{})
	return t
}

func newBasis(version string) *basis {
	return &basis{version: version, scopes: map[schema.GroupKind]scope{}}
}

func (*argoTool) name() string { return "Argo CD" }

func (t *argoTool) owns(gk schema.GroupKind) bool { return t.defines(gk) || gk == index.AppProject }

func (*argoTool) defines(gk schema.GroupKind) bool {
	return gk == index.Application || gk == index.ApplicationSet
}

func (t *argoTool) set(s *argocd.Settings) {
	t.settings = s
	t.expander = argocd.NewExpander(t.renderer, s, argocd.Options{
		Scope: t.scope, Clusters: t.options.Clusters, Sync: t.options.Sync, Assume: t.renderer.options.Assume,
	})
}

// begin reads the settings from all known objects and decides which address means this repository.
func (t *argoTool) begin(s *state) {
	t.state = s
	t.adopt(s)
	home := t.home(s)
	objects := settingsObjects(s, t.options.Namespace)
	release := argoRelease(s, home)
	version := home + string(release) + versionOf(objects)
	if version == t.version {
		return
	}
	t.version = version
	settings, warnings := argocd.ReadSettings(objects)
	t.settingWarnings, settings.Namespace, settings.Release = warnings, home, release
	// If Argo CD is installed from outside, its options are unknown. A user whose kustomizations have charts has this one.
	if t.renderer.options.Mode.skips() && !slices.ContainsFunc(objects, isSettings) {
		settings.EnableHelm = true
	}
	if !release.Has(releases.ArgoTracksByAnnotation) {
		settings.TrackingMethod = cmp.Or(settings.TrackingMethod, "label")
	}
	t.renderer.credentials, t.renderer.trust = credentialsOf(objects), trustOf(objects)
	t.set(settings)
}

var argoNamespace = regexp.MustCompile(`argo|gitops|cd$`)

// home returns the namespace of Argo CD. It is the namespace of the settings, else of the objects
// that Argo CD reads only in its own namespace, else of the definitions. These can also be in the
// namespace of a team, so its name must suggest Argo CD.
func (t *argoTool) home(s *state) string {
	if t.options.Namespace != "" {
		return t.options.Namespace
	}
	const usual = "argocd"
	likely := func(o manifests.Object) bool { return argoNamespace.MatchString(o.GetNamespace()) }
	for _, sign := range []struct {
		kind schema.GroupKind
		is   func(manifests.Object) bool
	}{
		{index.ConfigMap, isSettings}, {index.AppProject, nil},
		{index.Secret, func(o manifests.Object) bool { return o.GetLabels()[secretType] != "" }},
		{index.ApplicationSet, likely}, {index.Application, likely},
	} {
		found := map[string]bool{}
		first := ""
		for _, o := range s.List(sign.kind) {
			if ns := o.GetNamespace(); ns != "" && (sign.is == nil || sign.is(o)) {
				found[ns] = true
				first = cmp.Or(first, ns)
			}
		}
		switch {
		case found[usual]:
			return usual
		case len(found) == 1, len(found) > 0 && sign.kind == index.ConfigMap: // the settings of the first one count
			return first
		}
	}
	return usual
}

// settingsObjects returns the objects that may configure Argo CD. If its namespace is set, only
// those in that namespace.
func settingsObjects(s *state, namespace string) []manifests.Object {
	all := allSettings(s)
	if namespace == "" {
		return all
	}
	return slices.DeleteFunc(all, func(o manifests.Object) bool { return o.GetNamespace() != namespace })
}

func allSettings(s *state) []manifests.Object {
	var all []manifests.Object
	for _, o := range s.List(index.ConfigMap) {
		if slices.Contains([]string{argocd.SettingsName, "argocd-cmd-params-cm", knownHostsName, tlsCertsName}, o.GetName()) {
			all = append(all, o)
		}
	}
	for _, o := range s.List(index.Secret) {
		if o.GetLabels()[secretType] != "" {
			all = append(all, o)
		}
	}
	return append(all, s.List(index.AppProject)...)
}

// versionOf returns the content of the settings: labels, data and spec, but not the annotations.
func versionOf(objects []manifests.Object) string {
	var all []any
	for _, o := range objects {
		labels := o.GetLabels()
		all = append(all, o.ID(), labels, o.Object["data"], o.Object["stringData"], o.Object["spec"])
	}
	text, err := json.Marshal(all)
	if err != nil {
		return fmt.Sprintf("%d objects", len(objects)) // content that no API server accepts
	}
	return string(text)
}

// scope looks a kind up and records the answer, so that stale can compare it later.
func (t *argoTool) scope(gk schema.GroupKind) (namespaced, known bool) {
	if k := builtin.Lookup(gk); k != nil {
		return k.Namespaced, true
	}
	namespaced, known = t.state.scopes[gk]
	t.current.scopes[gk] = scope{namespaced, known}
	return namespaced, known
}

// content returns the definition and what the ApplicationSet that generated it adds.
func (t *argoTool) content(def manifests.Object) any {
	metadata := map[string]any{
		"name": def.GetName(), "namespace": def.GetNamespace(), "labels": def.GetLabels(), "annotations": def.GetAnnotations(),
	}
	return []any{metadata, def.Object["spec"], def.Object["operation"], t.after[def.ID()]}
}

// stale names a setting or a scope that has changed since a definition of Argo CD was expanded; "" if there is none.
func (t *argoTool) stale(id manifests.ID, s *state) string {
	if !t.defines(id.GroupKind()) {
		return ""
	}
	t.state = s
	b := t.used[id]
	if b == nil || b.version != t.version {
		return "a setting of Argo CD"
	}
	for gk, was := range b.scopes {
		namespaced, known := s.scopes[gk]
		if was != (scope{namespaced, known}) {
			return "the definition of " + gk.String()
		}
	}
	return ""
}

func (t *argoTool) warnings() []string {
	all := append(slices.Clone(t.settingWarnings), t.noneHere()...)
	for _, url := range t.adopted {
		all = append(all, fmt.Sprintf("%s is treated as this repository, because it is the only one that the Applications name; "+
			"if it is another one, set the address of this one with git remote add origin URL", redact.URL(url)))
	}
	return all
}

// destinations returns the other clusters that Applications deploy to, and whether one deploys to this cluster.
func (t *argoTool) destinations() (others []string, here bool) {
	for _, o := range t.state.List(index.Application) {
		switch cluster, known := t.elsewhere[o.ID()]; {
		case cluster != "":
			others = append(others, cluster)
		case known:
			here = true
		}
	}
	return text.Distinct(others), here
}

// noneHere warns when every Application deploys to another cluster. Then the names of this
// cluster are probably missing from the plan.
func (t *argoTool) noneHere() []string {
	names, here := t.destinations()
	if here || len(names) == 0 || t.renderer.options.Assume {
		return nil
	}
	const shown = 5
	return []string{fmt.Sprintf("no Application deploys to this cluster, only to %s; if one of these is the rebuilt cluster, "+
		"add it to spec.argoCD.clusters of a RecoveryPlan or use --argocd-cluster", strings.Join(names[:min(shown, len(names))], ", "))}
}

// expand implements tool.
func (t *argoTool) expand(ctx context.Context, def manifests.Object, s *reads, _ bool) (*declaration, error) {
	t.state = s.state
	id := def.ID()
	t.current = newBasis(t.version)
	t.used[id] = t.current
	t.renderer.begin(unitName(id))
	if id.Kind == argocd.KindApplicationSet {
		return t.applicationSet(ctx, def)
	}
	return t.application(ctx, def)
}

func (t *argoTool) application(ctx context.Context, def manifests.Object) (*declaration, error) {
	id := def.ID()
	x, err := t.expander.Application(ctx, def, t.after[id])
	if err != nil {
		return nil, err
	}
	t.elsewhere[id] = x.Elsewhere
	if x.Unit == nil {
		err := fmt.Errorf("%s: %s: %s", def.Origin, unitName(id), x.LeftOut)
		if unfetched := (*manifests.UnfetchedError)(nil); errors.As(x.Cause, &unfetched) {
			err = &manifests.UnfetchedError{Message: err.Error(), Server: unfetched.Server}
		}
		return nil, &skippedError{OnPurpose: x.OnPurpose, Err: err, Cause: x.Cause}
	}
	d := &declaration{waved: true, apart: !t.settings.ApplicationHealth}
	d.Unit, d.Objects = *x.Unit, x.Objects
	d.hasWindow = x.HasWindow
	d.atCommit = slices.Contains(x.Revisions, t.snapshot.Commit)
	if set, ok := t.generated[id]; ok {
		d.Unit.Definition = set // Argo CD applies the ApplicationSet, not the Application
	}
	if x.Namespace != nil {
		d.created = []manifests.Object{*x.Namespace}
	}
	if d.onHub = t.options.Spoke && x.InCluster; d.onHub {
		d.Objects, d.created = t.onlyOwn(d.Objects), nil
	}
	d.Ownership = t.ownership()
	d.Warnings = slices.Concat(x.Warnings, manifests.Warnings(t.renderer.warnings...), manifests.Warnings(leftAlone(x.Objects)...))
	return d, nil
}

// onlyOwn removes the objects that are neither definitions nor settings of Argo CD.
func (t *argoTool) onlyOwn(objects []manifests.Object) []manifests.Object {
	return slices.DeleteFunc(objects, func(o manifests.Object) bool {
		return !t.owns(o.GroupKind()) && !isSettings(o) && o.GetLabels()[secretType] == ""
	})
}

func (t *argoTool) applicationSet(ctx context.Context, def manifests.Object) (*declaration, error) {
	g, err := t.expander.ApplicationSet(ctx, def)
	if err != nil {
		return nil, err
	}
	for app, set := range t.generated {
		if set == def.ID() {
			delete(t.generated, app)
			delete(t.after, app)
		}
	}
	for _, app := range g.Applications {
		t.generated[app.ID()] = def.ID()
		if after := g.After[app.ID()]; len(after) > 0 {
			t.after[app.ID()] = after
		}
	}
	d := &declaration{generator: true}
	if len(g.LeftOut) > 0 {
		d.leftOut = &skippedError{Err: fmt.Errorf("%s: %s: %s", def.Origin, unitName(def.ID()), strings.Join(g.LeftOut, "; ")), Cause: g.Cause}
	}
	d.Objects = g.Applications
	d.Warnings = manifests.Warnings(slices.Concat(g.Warnings, t.renderer.warnings)...)
	if len(g.Applications) == 0 && d.leftOut != nil {
		return nil, d.leftOut
	}
	return d, nil
}

// ownership returns the labels and annotations that tie an object to its Application.
func (t *argoTool) ownership() []string {
	keys := []string{"argocd.argoproj.io/tracking-id", "argocd.argoproj.io/installation-id"}
	if t.settings.TrackingMethod == "label" || t.settings.TrackingMethod == "annotation+label" {
		keys = append(keys, t.settings.InstanceLabel())
	}
	return keys
}

func isSettings(o manifests.Object) bool { return o.GetName() == argocd.SettingsName }
