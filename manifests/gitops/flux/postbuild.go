package flux

import (
	"errors"
	"fmt"

	"github.com/Masterminds/semver/v3"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/client-go/kubernetes/scheme"

	"github.com/refloat-dev/refloat/internal/nested"
	"github.com/refloat-dev/refloat/internal/sortedmap"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/kinds/builtin"
	"github.com/refloat-dev/refloat/manifests/render"
	"github.com/refloat-dev/refloat/manifests/render/envsubst"
)

// postBuild does what kustomize-controller does to an object between the build and the apply. It
// returns false if Flux drops the object.
func (e *Expander) postBuild(r *reader, spec kustomizationSpec, values envsubst.Values, o manifests.Object) (bool, error) {
	written := o.ID() // has no values of variables
	err := r.substitute(spec.PostBuild, values, o)
	switch {
	case err != nil:
		return false, r.faultf("spec.postBuild", "cannot be applied to %s at %s: it %w", written, o.Origin, err)
	case written.Group == "kustomize.config.k8s.io" && written.Kind == "Kustomization":
		return false, nil
	case o.GetName() == "":
		r.pitfallf(manifests.MetadataDropped, o.Origin, "Flux skips a %s, because its name is empty or not a string", written.Kind)
		return false, nil
	}
	r.overwrite(o, written, ownerLabels(kustomizeGroup, r.def.ID()), nil)
	if e.retype(o) {
		r.warnings = append(r.warnings, manifests.Warningf("%s: Flux drops the unknown fields of %s", o.Origin, written))
	}
	if m := spec.CommonMetadata; m != nil {
		r.overwrite(o, written, m.Labels, m.Annotations)
	}
	return true, nil
}

// substitute replaces the variables in an object.
func (r *reader) substitute(p *postBuild, values envsubst.Values, o manifests.Object) error {
	written := o.ID()
	options := envsubst.Options{Always: p != nil && p.SubstituteStrategy == "Always", Lenient: r.LenientVariables, Incomplete: r.incomplete}
	options.Halved = func() {
		if written.Kind != "CustomResourceDefinition" { // their descriptions mention $$
			r.pitfallf(manifests.DoubleDollar, o.Origin, "spec.postBuild of %s turns $$ in %s into $", r.unit, written)
		}
	}
	err := envsubst.Object(o.Unstructured, values, options)
	switch {
	case !errors.Is(err, envsubst.ErrUnset):
		return err
	case r.Installed:
		return fmt.Errorf("%w; Flux will fail too", err)
	}
	err = fmt.Errorf("%w; Flux refuses that from 2.9 on, and the manifests do not tell its version", err)
	if !r.closed {
		return err
	}
	doubt := manifests.Problemf(manifests.NotChecked, o.Origin, "%s: %s %v", r.unit, written, err)
	doubt.Err, doubt.Fix = &manifests.Confined{}, "Set or escape the variable, so that each version of Flux accepts it."
	r.warnings = append(r.warnings, doubt)
	options.Incomplete, options.Halved = true, nil
	return envsubst.Object(o.Unstructured, values, options)
}

// overwrite is SetMetadata with a warning about its side effect: as in Flux and Helm, a single value
// that is not a string hides all existing entries.
func (r *reader) overwrite(o manifests.Object, id manifests.ID, labels, annotations map[string]string) {
	for field, added := range map[string]int{"labels": len(labels), "annotations": len(annotations)} {
		entries := nested.Map(o.Object, "metadata", field)
		for key, value := range sortedmap.All(entries) {
			if _, text := value.(string); added > 0 && !text && value != nil {
				r.pitfallf(manifests.MetadataDropped, o.Origin, "Flux drops all %s of %s, because the value of %q is not a string", field, id, key)
				break
			}
		}
	}
	render.SetMetadata(o, labels, annotations)
}

// retype has the effects of Flux's conversion of built-in kinds to their Go types and back: null
// becomes an empty string, and unknown fields vanish. It reports whether there were any.
func (e *Expander) retype(o manifests.Object) bool {
	typed, err := scheme.Scheme.New(o.GroupVersionKind())
	if err != nil || o.GetKind() == "Role" || o.GetKind() == "ClusterRole" || manifests.HasSOPSData(o.Object) {
		return false
	}
	err = runtime.DefaultUnstructuredConverter.FromUnstructuredWithValidation(o.Object, typed, e.knowsFields())
	unknown := runtime.IsStrictDecodingError(err)
	isNull := func(value any) bool { return value == nil }
	if !unknown && (err != nil || !nested.Any(o.Object, isNull)) {
		return false
	}
	converted, err := runtime.DefaultUnstructuredConverter.ToUnstructured(typed)
	if err == nil {
		conform(o.Object, converted, unknown)
	}
	return unknown
}

// knowsFields reports whether the Go types have all fields of the cluster's release.
func (e *Expander) knowsFields() bool {
	cluster, err := semver.NewVersion(e.KubeVersion)
	return err == nil && cluster.Minor() <= semver.MustParse(builtin.Release).Minor()
}

// conform takes the values for nulls from converted. With prune, it removes the fields that converted
// lacks.
func conform(value, converted any, prune bool) any {
	switch v := value.(type) {
	case nil:
		return converted
	case []any:
		list, _ := converted.([]any)
		for i := range min(len(v), len(list)) {
			v[i] = conform(v[i], list[i], prune)
		}
	case map[string]any:
		fields, _ := converted.(map[string]any)
		for key, child := range v {
			if other, ok := fields[key]; ok {
				v[key] = conform(child, other, prune)
			} else if prune {
				delete(v, key)
			}
		}
	}
	return value
}
