package flux

import (
	"reflect"
	"slices"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/refloat-dev/refloat/internal/nested"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/render"
	"github.com/refloat-dev/refloat/manifests/render/helm"
)

// labeled returns the objects that helm-controller creates for a chart, with its metadata and Helm's.
// It also adds that metadata to the objects that only the release has.
func (r *reader) labeled(spec helmReleaseSpec, request ChartRequest, chart *Chart) (all []manifests.Object) {
	owner := ownerLabels(helmGroup, r.def.ID())
	for _, o := range chart.CRDs {
		if o.GetKind() != "CustomResourceDefinition" && !r.AnyKindInCRDs {
			r.warnf("Flux ignores %s at %s, because it is in a crds directory: move it to templates", o.ID(), o.Origin)
			continue
		}
		render.SetMetadata(o, owner, nil)
		all = append(all, o)
	}
	all = append(all, withoutTwins(chart.Objects)...)
	for _, o := range slices.Concat(chart.Objects, chart.IdleHooks) {
		if o.IsHook() && request.Flux == helm.NoHooks {
			continue
		}
		if m := spec.CommonMetadata; m != nil {
			insert(o, "labels", m.Labels)
			insert(o, "annotations", m.Annotations)
		}
		if insert(o, "labels", owner); !o.IsHook() {
			r.overwrite(o, o.ID(), map[string]string{"app.kubernetes.io/managed-by": "Helm"}, map[string]string{
				"meta.helm.sh/release-name": request.ReleaseName, "meta.helm.sh/release-namespace": request.Namespace,
			})
		}
	}
	return all
}

// insert adds labels or annotations like kustomize, which keeps values that are not strings.
func insert(o manifests.Object, field string, entries map[string]string) {
	for key, value := range entries {
		if nested.Map(o.Object, "metadata", field) == nil {
			unstructured.RemoveNestedField(o.Object, "metadata", field)
		}
		_ = unstructured.SetNestedField(o.Object, value, "metadata", field, key) // its parents are mappings
	}
}

// withoutTwins joins an object and the pre-install hook with the same ID, which charts use to have the
// object early. The result is applied in the place of the hook and is never deleted.
func withoutTwins(objects []manifests.Object) []manifests.Object {
	objects = slices.Clone(objects)
	hooks := map[manifests.ID]*manifests.Object{}
	for i, o := range objects {
		if o.IsHook() && o.Rules.Phase == manifests.PhaseBefore {
			hooks[o.ID()] = &objects[i]
		}
	}
	for i, o := range slices.Clone(objects) {
		hook := hooks[o.ID()]
		if hook == nil || o.IsHook() {
			continue
		}
		rules, bare := *hook.Rules, hook.DeepCopy()
		bare.SetAnnotations(nil)
		rules.Hook = &manifests.Hook{}
		if !reflect.DeepEqual(bare.Object, o.Object) {
			*hook, rules.Hook = o, nil
		}
		hook.Rules, objects[i].Unstructured = &rules, nil
	}
	return slices.DeleteFunc(objects, func(o manifests.Object) bool { return o.Unstructured == nil })
}
