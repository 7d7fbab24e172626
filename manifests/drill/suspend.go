package drill

import (
	"encoding/json"
	"fmt"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/refloat-dev/refloat/api/keys"
	"github.com/refloat-dev/refloat/internal/nested"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/kinds"
)

// SuspendGitOps returns objects that follow no repository. An object that cannot be suspended is omitted if the
// repository is distrusted. Otherwise it stays, because no release would bring it back. SuspendGitOps changes nothing
// else, and does not modify the given objects. The error is manifests.Problems.
func SuspendGitOps(objects []manifests.Object, units []manifests.Unit, distrusted bool) (*Result, error) {
	d := newDraft(objects, Options{})
	for i, o := range objects {
		switch facts := kinds.Of(o.GroupKind()); {
		case facts.Suspend != nil:
			suspendUntilRelease(d, i, facts.Suspend)
		case facts.Deploys == "" || facts.Release != nil:
		case distrusted:
			d.omit(i, "GitOps", facts.Deploys+", and cannot be suspended")
			d.warnings = append(d.warnings, fmt.Sprintf("%s is omitted, because it cannot be suspended; apply it after the release", o.ID()))
		default:
			d.warnings = append(d.warnings, fmt.Sprintf("%s cannot be suspended, so it still follows its source", o.ID()))
		}
	}
	if len(d.refusals) > 0 {
		return nil, d.refusals
	}
	withoutFlux(d, units)
	for _, u := range units {
		if u.Delegated() {
			d.warnings = append(d.warnings, "the objects of "+u.Name+" are missing until the release, because only Flux can render them")
		}
	}
	return d.result(d.unitsOf(units, false), nil), nil
}

func suspendUntilRelease(d *draft, i int, fields map[string]any) {
	undo, err := json.Marshal(valuesOf(d.objects[i].Object, fields))
	changed := false
	if err == nil {
		changed, err = d.merge(i, fields)
	}
	if err != nil {
		d.refuse(i, fmt.Sprintf("cannot be suspended (%v)", err), "use an earlier recovery point")
	} else if changed {
		d.annotate(i, keys.AnnotationResume, string(undo))
		d.rules(i).HealthIgnored = true
		d.record(i, "GitOps", "is suspended", "it would deploy the latest commit")
	}
}

// valuesOf returns what an object has in the place of some nested fields; nil where it has nothing.
func valuesOf(object, fields map[string]any) map[string]any {
	values := map[string]any{}
	for name, field := range fields {
		values[name] = object[name]
		if inner, isMap := field.(map[string]any); isMap {
			values[name] = valuesOf(nested.Map(object, name), inner)
		}
	}
	return values
}

// SuspendPatch returns the JSON merge patch that does to a live object what SuspendGitOps does to a rendered one;
// nil if that is nothing.
func SuspendPatch(u *unstructured.Unstructured) ([]byte, error) {
	fields := kinds.Of(u.GroupVersionKind().GroupKind()).Suspend
	d := newDraft([]manifests.Object{{Unstructured: u}}, Options{})
	suspendUntilRelease(d, 0, fields)
	if len(d.refusals) > 0 {
		return nil, d.refusals
	}
	if len(d.changes[0]) == 0 {
		return nil, nil
	}
	suspended := d.objects[0]
	return withResume(valuesOf(suspended.Object, fields), suspended.GetAnnotations()[keys.AnnotationResume])
}

// ResumePatch returns the JSON merge patch that resumes an object which SuspendGitOps has changed; nil for other
// objects. It touches only the fields that suspend this kind, whatever the annotation says.
func ResumePatch(u *unstructured.Unstructured) ([]byte, error) {
	undo, suspended := u.GetAnnotations()[keys.AnnotationResume]
	if !suspended {
		return nil, nil
	}
	var before map[string]any
	if err := json.Unmarshal([]byte(undo), &before); err != nil {
		return nil, fmt.Errorf("annotation %s of %s is not a JSON object; resume the object yourself, and remove the annotation",
			keys.AnnotationResume, manifests.IDOf(u))
	}
	return withResume(valuesOf(before, kinds.Of(u.GroupVersionKind().GroupKind()).Suspend), nil)
}

// withResume adds keys.AnnotationResume to a merge patch, and encodes that. A nil value removes the annotation.
func withResume(patch map[string]any, value any) ([]byte, error) {
	if err := unstructured.SetNestedField(patch, value, "metadata", "annotations", keys.AnnotationResume); err != nil {
		return nil, err
	}
	return json.Marshal(patch)
}
