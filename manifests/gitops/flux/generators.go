package flux

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"regexp"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/health"
	"github.com/refloat-dev/refloat/manifests/render"
)

// GeneratorKind is the kind that makes ExternalArtifacts from other sources.
var GeneratorKind = schema.GroupKind{Group: extensionGroup, Kind: "ArtifactGenerator"}

// maxArtifacts limits the artifacts that the pathPattern of one generator makes.
const maxArtifacts = 10_000

// generator is an ArtifactGenerator.
type generator struct {
	manifests.Object
	spec generatorSpec
	// unknown are the fields of the spec that Refloat does not know.
	unknown []string
}

func generatorOf(o manifests.Object) (g generator, err error) {
	g.Object = o
	if g.unknown, err = decode(o, &g.spec); err != nil {
		return g, g.errorf("spec cannot be read: %w", err)
	}
	for i, a := range g.spec.Artifacts {
		g.spec.Artifacts[i].Namespace = cmp.Or(a.Namespace, o.GetNamespace())
	}
	return g, nil
}

func (g generator) errorf(format string, args ...any) error {
	return fmt.Errorf("%s: %s: %w", g.Origin, g.ID(), fmt.Errorf(format, args...))
}

// capture matches a placeholder such as {app} in a text that regexp.QuoteMeta has escaped.
var capture = regexp.MustCompile(`\\\{([A-Za-z_]\w*)\\\}`)

// patternOf converts a text with placeholders. Each stands for one name in a path.
func patternOf(text string) *regexp.Regexp {
	return regexp.MustCompile("^" + capture.ReplaceAllString(regexp.QuoteMeta(strings.ToValidUTF8(text, "")), "(?P<$1>[^/]+)") + "$")
}

// Generates reports whether an ArtifactGenerator may create an ExternalArtifact. With a pathPattern,
// the directories of its source decide in the end.
func Generates(o manifests.Object, id manifests.ID) bool {
	g, err := generatorOf(o)
	return err == nil && g.mayMake(id)
}

// mayMake counts an unknown field as a way to name an artifact.
func (g generator) mayMake(id manifests.ID) bool {
	return len(g.unknown) > 0 || slices.ContainsFunc(g.spec.Artifacts, func(a artifact) bool {
		if g.spec.PathPattern == "" {
			return a.is(id)
		}
		return patternOf(a.Namespace + "/" + a.Name).MatchString(id.Namespace + "/" + id.Name)
	})
}

func (a artifact) is(id manifests.ID) bool { return a.Name == id.Name && a.Namespace == id.Namespace }

// externalArtifact finds the ArtifactGenerator of an artifact and builds the artifact.
func (e *Expander) externalArtifact(ctx context.Context, r *reader, field string, id manifests.ID, above []string) (*sourceTree, error) {
	var unsure error
	for _, o := range r.state.List(GeneratorKind) {
		g, err := generatorOf(o)
		if err != nil && o.GetNamespace() == id.Namespace {
			return nil, err
		}
		if err != nil || !g.mayMake(id) {
			continue
		}
		all, err := e.artifacts(ctx, r, field, g, above)
		if at := slices.IndexFunc(all, func(a artifact) bool { return a.is(id) }); at >= 0 {
			return e.generate(ctx, r, field, g, all[at], above)
		}
		if err == nil && len(g.unknown) > 0 {
			err = r.unsupportedf(field, "names %s, which %s may create with spec.%s, which is %w", id, o.ID(), g.unknown[0], manifests.Unsupported)
		}
		unsure = cmp.Or(unsure, err)
	}
	if _, written := r.state.Get(id); written && unsure == nil {
		return nil, r.unsupportedf(field, "names %s, which is %w, because it does not come from an ArtifactGenerator", id, manifests.Unsupported)
	}
	return nil, cmp.Or[error](unsure, &NotYetError{
		LeftToTool: true,
		Err:        r.faultf(field, "names %s, which no ArtifactGenerator in the repository creates", id),
	})
}

// sourceOf returns the files of the source with an alias; nil if the generator has no such source.
func (e *Expander) sourceOf(ctx context.Context, r *reader, field string, g generator, alias string, above []string) (*sourceTree, error) {
	for _, s := range g.spec.Sources {
		if s.Alias == alias {
			return e.source(ctx, r, field, reference{Kind: s.Kind, Namespace: cmp.Or(s.Namespace, g.GetNamespace()), Name: s.Name}, above...)
		}
	}
	return nil, nil
}

// artifacts returns the artifacts of a generator. With a pathPattern, it has them once for each
// directory that matches.
func (e *Expander) artifacts(ctx context.Context, r *reader, field string, g generator, above []string) (all []artifact, err error) {
	if g.spec.PathPattern == "" {
		return g.spec.Artifacts, nil
	}
	alias, pattern, _ := strings.Cut(strings.TrimPrefix(g.spec.PathPattern, "@"), "/")
	from, err := e.sourceOf(ctx, r, field, g, alias, above)
	if err != nil || from == nil {
		return nil, cmp.Or(err, g.errorf("spec.pathPattern uses an unknown source alias"))
	}
	matcher, depth := patternOf(pattern), strings.Count(pattern, "/")
	err = fs.WalkDir(from.files, ".", func(name string, d fs.DirEntry, err error) error {
		if err != nil || !d.IsDir() || name == "." || strings.Count(name, "/") < depth {
			return err
		}
		if found := matcher.FindStringSubmatch(name); found != nil {
			all = append(all, g.filled(matcher.SubexpNames()[1:], found[1:])...)
		}
		if len(all) > maxArtifacts {
			return fmt.Errorf("it makes more than %d artifacts", maxArtifacts)
		}
		return fs.SkipDir
	})
	if err != nil {
		return nil, g.errorf("spec.pathPattern cannot be used: %w", err)
	}
	return all, nil
}

// filled returns the artifacts with values for their placeholders. Names get them in lower case.
func (g generator) filled(names, values []string) []artifact {
	var inPaths, inNames []string
	for i, name := range names {
		inPaths = append(inPaths, "{"+name+"}", values[i])
		inNames = append(inNames, "{"+name+"}", strings.ToLower(values[i]))
	}
	path, name := strings.NewReplacer(inPaths...).Replace, strings.NewReplacer(inNames...).Replace
	all := slices.Clone(g.spec.Artifacts)
	for i := range all {
		all[i].Name, all[i].Namespace, all[i].captures = name(all[i].Name), name(all[i].Namespace), path
	}
	return all
}

// ManagedNamespaces returns the namespaces that an ArtifactGenerator creates for its artifacts. If
// its sources cannot be read, the definitions that use the artifacts report that.
func (e *Expander) ManagedNamespaces(ctx context.Context, o manifests.Object, s State) (all []manifests.Object, _ []manifests.Problem) {
	g, err := generatorOf(o)
	if err != nil || g.spec.ManagedNamespaces == nil {
		return nil, nil
	}
	r := &reader{def: o, unit: UnitName(o.ID()), state: s, closed: e.Closed}
	artifacts, _ := e.artifacts(ctx, r, "spec.sources", g, nil)
	names := map[string]bool{}
	for _, a := range artifacts {
		names[a.Namespace] = true
	}
	for _, name := range slices.Sorted(maps.Keys(names)) {
		switch allowed, err := g.manages(name); {
		case allowed:
			all = append(all, g.namespace(name))
		case err != nil:
			r.warnf("spec.managedNamespaces.allowedNames cannot be evaluated for %s: %v", name, err)
		}
	}
	if g.spec.ManagedNamespaces.Metadata.FromSource != nil {
		r.warnf("spec.managedNamespaces.metadata.fromSource is %v: "+
			"the namespaces get these labels and annotations only when Flux runs", manifests.Unsupported)
	}
	return all, r.warnings
}

// manages reports whether the generator agrees to create a namespace.
func (g generator) manages(name string) (allowed bool, err error) {
	if slices.Contains([]string{"default", "kube-system", "kube-public", Bootstrap}, name) {
		return false, nil
	}
	for _, expr := range g.spec.ManagedNamespaces.AllowedNames {
		holds, failed := health.Holds(expr, map[string]any{"ns": name})
		if holds {
			return true, nil
		}
		err = errors.Join(err, failed)
	}
	return false, err
}

// namespace returns a managed namespace. It is only created, because source-watcher adopts it.
func (g generator) namespace(name string) manifests.Object {
	o := manifests.Object{
		Unstructured: render.NewNamespace(name),
		Origin:       g.Origin, Rules: &manifests.Rules{Write: manifests.WriteCreate},
	}
	render.SetMetadata(o, g.spec.CommonMetadata.Labels, g.spec.CommonMetadata.Annotations)
	for _, step := range g.spec.ManagedNamespaces.Metadata.From {
		if step.Namespace != "*" && step.Namespace != name {
			continue
		}
		labels, annotations := o.GetLabels(), o.GetAnnotations()
		if step.Strategy == "Reset" {
			o.SetLabels(nil)
			o.SetAnnotations(nil)
		}
		if render.SetMetadata(o, step.Labels, step.Annotations); step.Strategy == "Merge" { // existing values stay
			render.SetMetadata(o, labels, annotations)
		}
	}
	return o
}
