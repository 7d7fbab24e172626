package helm

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"

	helmchart "helm.sh/helm/v4/pkg/chart/v2"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/refloat-dev/refloat/internal/sortedmap"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/kinds/builtin"
	"github.com/refloat-dev/refloat/manifests/render"
)

// decode parses the output of both runs of the templates. It calls none of the functions of the request.
func (j *job) decode(ctx context.Context, o *outcome, second map[string]string) (err error) {
	first := Result{Warnings: manifests.Warnings(o.Warnings...)}
	if o.Definitions, err = j.definitions(o.CRDs, &first); err != nil {
		return err
	}
	if o.Objects, err = j.objects(ctx, o.Templates, &first); err != nil {
		return err
	}
	o.Problems = first.Warnings
	maps.DeleteFunc(second, func(name, text string) bool { return o.Templates[name] == text })
	for name := range second {
		o.Differing = append(o.Differing, j.where(name))
	}
	o.LaterObjects, err = j.objects(ctx, second, &Result{})
	return err
}

// result assembles both runs of the templates, and compares them.
func (j *job) result(ctx context.Context, o outcome) (*Result, error) {
	if o.err != nil {
		return nil, o.err
	}
	differs := func(object manifests.Object) bool { return slices.Contains(o.Differing, object.Origin.File) }
	laterObjects := append(slices.DeleteFunc(slices.Clone(o.Objects), differs), o.LaterObjects...)
	result := &Result{Warnings: o.Problems, Asked: o.Asked, ReadsClock: o.Clock, Chart: o.Summary}
	if err := j.assemble(ctx, o.Objects, o.Definitions, result); err != nil || len(o.Differing) == 0 {
		return result, err
	}
	second := &Result{}
	if err := j.assemble(ctx, laterObjects, o.Definitions, second); err != nil {
		return nil, err
	}
	result.NonDeterministic = Differences(result.Objects[result.Definitions:], second.Objects[second.Definitions:])
	return result, nil
}

// objects parses the output of the templates, and adds its warnings to the result.
func (j *job) objects(ctx context.Context, templates map[string]string, result *Result) ([]manifests.Object, error) {
	var all []manifests.Object
	for name, text := range sortedmap.All(templates) {
		if ctx.Err() != nil {
			return nil, j.stopped(context.Cause(ctx))
		}
		if strings.HasSuffix(name, "NOTES.txt") || strings.TrimSpace(text) == "" {
			continue
		}
		objects, err := j.documents(j.where(name), text, result)
		if err != nil {
			return nil, err
		}
		all = append(all, objects...)
	}
	return all, nil
}

// assemble adds the objects of the templates to the result.
func (j *job) assemble(ctx context.Context, all, definitions []manifests.Object, result *Result) error {
	all, err := j.postRendered(ctx, all, result)
	if err != nil {
		return err
	}
	for _, o := range all {
		var reason string
		o.Written = ""
		if o.Rules, reason = j.hook(o); reason != "" {
			result.LeftOut = append(result.LeftOut, LeftOut{ID: o.ID(), Origin: o.Origin, Reason: reason})
			result.Warnings = append(result.Warnings, onlyOnUpgrade(o)...)
			result.IdleHooks = append(result.IdleHooks, idleHook(o)...)
		} else {
			result.Objects = append(result.Objects, o)
		}
	}
	if j.ReleaseMetadata {
		for _, o := range result.Objects {
			j.own(o)
		}
	}
	if j.IncludeCRDs {
		result.Definitions = len(definitions)
		result.Objects = slices.Concat(definitions, result.Objects)
	}
	result.Warnings = append(result.Warnings, manifests.Warnings(j.namespaces(result.Objects, definitions)...)...)
	result.Warnings = manifests.SortedWarnings(result.Warnings)
	for i, w := range result.Warnings {
		result.Warnings[i] = w.Scrubbed(j.masked)
	}
	return nil
}

// definitions returns the objects of the crds directories. They are read even if they are not
// included, because they contain the scope of kinds.
func (j *job) definitions(crds []helmchart.CRD, result *Result) ([]manifests.Object, error) {
	var all []manifests.Object
	seen := map[manifests.ID]bool{}
	for _, crd := range crds {
		objects, warnings, err := render.Documents(j.Unit, j.where(crd.Filename), crd.File.Data, render.DocumentOptions{LastKeyWins: true})
		if err != nil {
			return nil, err
		}
		result.Warnings = append(result.Warnings, warnings...)
		for _, o := range objects {
			if !seen[o.ID()] { // if two charts contain the same one, Helm keeps the first
				seen[o.ID()] = true
				all = append(all, o)
			}
		}
	}
	return all, nil
}

// These begin with fixed text or at the start, so that a search need not look at each byte of a large output.
var (
	// marker matches a document that starts on the line of ---. Helm accepts that, and YAML does not for a map of several lines.
	marker = regexp.MustCompile(`\n---([^\s-]|[ \t]+[^\s#])`)
	// These match the indentation of the first line of a document, which Helm removes.
	firstIndent = regexp.MustCompile(`\A(\s*\n)[ \t]+`)
	laterIndent = regexp.MustCompile(`(\n---\s*\n)[ \t]+`)
)

// documents decodes the output of one template. Its line numbers are not those of the template, so
// only errors contain them, with an explanation.
func (j *job) documents(file, text string, result *Result) ([]manifests.Object, error) {
	text = marker.ReplaceAllString("\n"+text, "\n---\n$1")
	text = laterIndent.ReplaceAllString(text, "$1")
	text = firstIndent.ReplaceAllString(text, "$1")
	text = text[1:]
	if j.Command {
		text = render.Terminated(text)
	}
	objects, warnings, err := render.Documents(j.Unit, file, []byte(text), render.DocumentOptions{
		LastKeyWins: true, GeneratedNames: j.Hooks == HooksOfSync,
		ForArgoCD: j.Command, PostRendered: j.Flux != "" || j.Unplaced, RawHooks: j.Flux == NoHooks,
	})
	if fault, ok := errors.AsType[*manifests.Problem](err); ok {
		message := fault.Message
		if fault.Line > 0 {
			message = fmt.Sprintf("line %d of its output %s", fault.Line, message)
		}
		return nil, &TemplateError{Chart: j.Chart.String(), File: file, Message: message}
	}
	if err != nil {
		return nil, err
	}
	for _, w := range warnings {
		if w.Rule == "" {
			result.Warnings = append(result.Warnings, manifests.Warningf("in the output, %s", w))
		} else if j.PostRender == nil { // else the post-renderer fixes the object or fails
			result.Warnings = append(result.Warnings, w)
		}
	}
	for i := range objects {
		objects[i].Origin.Line = 0
		if j.PostRender == nil { // only that needs the text
			objects[i].Written = ""
		}
	}
	return objects, nil
}

// own adds the release metadata to an object, as Helm does when it installs. Hooks do not get it.
func (j *job) own(o manifests.Object) {
	if o.GetAnnotations()[hookAnnotation] != "" {
		return
	}
	render.SetMetadata(o, map[string]string{"app.kubernetes.io/managed-by": "Helm"}, map[string]string{
		"meta.helm.sh/release-name": j.ReleaseName, "meta.helm.sh/release-namespace": j.Namespace,
	})
}

// namespaces sets the release namespace on namespaced objects without one and removes it from
// cluster-scoped objects, as Helm does when it installs.
func (j *job) namespaces(objects, definitions []manifests.Object) []string {
	scopes := render.DefinedScopes(slices.Concat(definitions, objects))
	into := cmp.Or(j.Into, j.Namespace)
	if j.Unplaced {
		into = ""
	}
	var warnings []string
	for _, o := range objects {
		gk := o.GroupKind()
		namespaced, known := j.scope(gk, scopes)
		switch {
		case known && !namespaced:
			o.SetNamespace("")
		case o.GetNamespace() == "" && into != "":
			o.SetNamespace(into)
			if !known {
				warnings = append(warnings, fmt.Sprintf("%s: it is unknown whether %s is namespaced: namespace %s is used", j.Chart, gk, into))
			}
		}
	}
	return warnings
}

func (j *job) scope(gk schema.GroupKind, scopes map[schema.GroupKind]bool) (namespaced, known bool) {
	if k := builtin.Lookup(gk); k != nil {
		return k.Namespaced, true
	}
	if namespaced, known = scopes[gk]; known {
		return namespaced, true
	}
	if j.Namespaced != nil {
		return j.Namespaced(gk)
	}
	return false, false
}
