package render

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"path"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/kustomize/api/konfig"
	"sigs.k8s.io/kustomize/api/krusty"
	"sigs.k8s.io/kustomize/api/resmap"
	"sigs.k8s.io/kustomize/api/resource"
	"sigs.k8s.io/kustomize/api/types"
	"sigs.k8s.io/kustomize/kyaml/openapi"
	sigsyaml "sigs.k8s.io/yaml"

	"github.com/refloat-dev/refloat/internal/nested"
	"github.com/refloat-dev/refloat/manifests"
)

// kustomize builds the kustomization of a directory.
func (r *renderer) kustomize(ctx context.Context, unit, dir string) ([]manifests.Object, error) {
	dir, err := Delink(r.files, dir) // kustomize resolves links too and uses the resolved path in file names
	if err != nil {
		return nil, fmt.Errorf("path %q: %w", unit, err)
	}
	r.suspectedFaults.faults = nil // they are about another build
	objects, lacksChart, err := r.attempt(ctx, unit, dir)
	lacksRemote := r.options.SkipRemote && errors.Is(err, ErrRemote)
	if err == nil || !lacksRemote && !lacksChart {
		return objects, r.suspectedFaults.explain(err)
	}
	if lacksRemote {
		r.warnings.add(unread(relocated(r.files, err))...)
	}
	defer func() { r.reduced = 0 }()
	var failed error
	for _, r.reduced = range reductions {
		if objects, _, failed = r.attempt(ctx, unit, dir); failed == nil {
			break
		}
	}
	if failed == nil && len(objects) == 0 && r.changes != nil { // a definition without objects would count as empty
		return nil, err
	}
	return objects, r.suspectedFaults.explain(failed)
}

// attempt surveys and builds a kustomization. It also reports whether a chart of it was skipped.
func (r *renderer) attempt(ctx context.Context, unit, dir string) (_ []manifests.Object, lacksChart bool, _ error) {
	pre, err := r.survey(ctx, unit, dir)
	if err != nil {
		return nil, false, err
	}
	objects, err := r.built(ctx, pre, dir)
	if err != nil && len(pre.resources.abridged) > 0 && ctx.Err() == nil {
		pre.resources.abridged = nil
		objects, err = r.built(ctx, pre, dir)
	}
	for _, o := range objects {
		r.builtBy[o.Unstructured] = pre.root
	}
	return objects, pre.charts.skipped, err
}

// built builds a surveyed kustomization and converts its resources.
func (r *renderer) built(ctx context.Context, pre *survey, dir string) ([]manifests.Object, error) {
	built, err := r.build(ctx, pre, dir)
	if err != nil {
		return nil, err
	}
	resources := built.Resources()
	if len(resources) > maxObjects {
		return nil, inputErrorf(pre.root, 0, "builds more than %d objects", maxObjects)
	}
	objects, err := inParallel(ctx, resources, func(*resource.Resource) string { return pre.root }, pre.object)
	return slices.DeleteFunc(objects, func(o manifests.Object) bool { return o.Unstructured == nil }), err
}

// build runs kustomize. kustomize cannot be interrupted. When ctx ends, build returns, but the
// kustomize build runs until it ends or reads another file, which fails. It keeps its turn until
// then, so that such builds cannot pile up.
func (r *renderer) build(ctx context.Context, pre *survey, dir string) (resmap.ResMap, error) {
	size := pre.size()
	build, end := announce(ctx, pre.root, size)
	defer end()
	turn, err := builds.begin(ctx, pre.resources.customSchema, size >= largeBuild)
	if err != nil {
		return nil, fmt.Errorf("waiting for another kustomize build to end: %w", context.Cause(ctx))
	}
	files := &jail{ctx: ctx, r: r, overlay: pre.overlay, turns: maps.Clone(pre.charts.turns), abridged: pre.resources.abridged}
	type outcome struct {
		built resmap.ResMap
		err   error
	}
	done := make(chan outcome, 1)
	go func() {
		defer turn()
		var o outcome
		if r.flux != nil && pre.resources.customSchema {
			openapi.Schema() // in Flux, a custom schema adds to the built-in one
		}
		o.err = recovered(pre.root, func() (err error) {
			o.built, err = krusty.MakeKustomizer(pre.options()).Run(files, inJail(dir))
			return err
		})
		if files.needsSchemas {
			o.err = errSchemaNeeded
		}
		done <- o
	}()
	select {
	case o := <-done:
		if o.err != nil && ctx.Err() != nil {
			return nil, fmt.Errorf("%s: %w", build, context.Cause(ctx))
		}
		if o.err != nil {
			return nil, inputErrorf(pre.root, 0, "kustomize build failed: %s", kustomizeReason(outOfJail(o.err.Error())))
		}
		return o.built, nil
	case <-ctx.Done():
		return nil, fmt.Errorf("%s: %w", build, context.Cause(ctx))
	}
}

// options disables plugins, functions and Helm. Files may come from anywhere in the repository, as
// in Flux. The jail prevents access to other files.
func (s *survey) options() *krusty.Options {
	o := krusty.MakeDefaultOptions()
	o.LoadRestrictions = types.LoadRestrictionsNone
	o.PluginConfig = types.DisabledPluginConfig()
	o.Reorder = krusty.ReorderOptionNone
	if s.sorts {
		o.Reorder = krusty.ReorderOptionUnspecified
	}
	return o
}

const originAnnotation = "config.kubernetes.io/origin"

// With managedByLabel, the library writes an invalid value where the program of the same release writes its version.
const unversioned, versioned = "kustomize-(devel)", "kustomize-v5.8.1"

// object converts a resource and finds its location in the repository. The object is zero if it is left out.
func (s *survey) object(res *resource.Resource) (manifests.Object, error) {
	c, err := convert(res)
	if err != nil {
		return manifests.Object{}, inputErrorf(s.root, 0, "kustomize built %s, which %v", res.CurId(), err)
	}
	content := c.content
	if err := s.resources.restore(content, c.placeholders); err != nil {
		return manifests.Object{}, err
	}
	if labels := nested.Map(content, "metadata", "labels"); labels[konfig.ManagedbyLabelKey] == unversioned && s.r.flux == nil {
		labels[konfig.ManagedbyLabelKey] = versioned
	}
	o := manifests.Object{
		Unstructured: &unstructured.Unstructured{Object: content},
		Origin:       s.origin(res, content),
	}
	i := item{file: o.Origin.File, line: o.Origin.Line, content: content}
	if err := s.r.open(&i); errors.Is(err, ErrFullyEncrypted) {
		s.r.warnings.add(i.leftOut())
		return manifests.Object{}, nil
	} else if err != nil {
		return manifests.Object{}, err
	}
	o.Object = i.content
	s.r.emptyLabels(i)
	s.charts.traced(res, &o, s.root)
	_, kind, err := i.types()
	if err != nil || s.r.flux != nil {
		return o, err
	}
	return o, i.check(kind)
}

// origin reads the origin annotation of kustomize. It removes the annotation unless the
// kustomization asks for it.
func (s *survey) origin(res *resource.Resource, content map[string]any) manifests.Origin {
	origin := manifests.Origin{Unit: s.unit, File: s.root}
	metadata := nested.Map(content, "metadata")
	annotations := nested.Map(metadata, "annotations")
	text := nested.String(annotations, originAnnotation)
	if text != "" && !s.keepOrigin {
		delete(annotations, originAnnotation)
		if len(annotations) == 0 {
			delete(metadata, "annotations")
		}
	}
	var annotation struct {
		Path         string `json:"path"`
		ConfiguredIn string `json:"configuredIn"`
	}
	if text == "" || sigsyaml.Unmarshal([]byte(text), &annotation) != nil {
		return origin
	}
	switch {
	case annotation.Path != "":
		origin.File = path.Join(s.dir, annotation.Path)
		if url, ok := s.fetched[origin.File]; ok {
			origin.File = url
			return origin
		}
		if s.charts.inflated[origin.File] != nil {
			return origin
		}
		if canonical, err := Delink(s.r.files, origin.File); err == nil {
			origin.File = canonical
		}
		origin.Line = s.resources.lines[origin.File].find(res.GetKind(), res.GetName())
	case annotation.ConfiguredIn != "":
		origin.File = path.Join(s.dir, annotation.ConfiguredIn)
	}
	return origin
}

// jailRoot is the path of the repository that kustomize sees. Paths that leave it with .. do not
// silently end at the root.
const jailRoot = "/the-repository"

func inJail(name string) string { return path.Join(jailRoot, name) }

// outOfJail removes jailRoot from messages of kustomize.
func outOfJail(message string) string {
	message = strings.ReplaceAll(message, jailRoot+"/", "")
	return strings.TrimSpace(strings.ReplaceAll(message, jailRoot, "."))
}
