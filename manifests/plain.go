package manifests

import (
	"encoding/json"
	"fmt"
	"path"
	"strconv"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/runtime"

	"github.com/refloat-dev/refloat/internal/text"
)

// SyncWave is the annotation that sets the wave of an object without Rules. For other objects,
// Rules.Wave applies.
const SyncWave = "argocd.argoproj.io/sync-wave"

// WaveOf returns the wave of an object without Rules. Like Argo CD, it treats a value that is
// not an integer as 0. The error reports such a value.
func WaveOf(u *unstructured.Unstructured) (int, error) {
	text, ok := u.GetAnnotations()[SyncWave]
	if !ok {
		return 0, nil
	}
	n, err := strconv.Atoi(strings.TrimSpace(text))
	if err != nil {
		return 0, fmt.Errorf("sync-wave %q is not a whole number and counts as 0", text)
	}
	return n, nil
}

// longestPrefix leaves room for the hash in the 63 characters that most kinds allow for a name.
const longestPrefix = 63 - hashLength

const hashLength = 8

// Named gives a hook with a generateName a fixed name that depends on its content. Then
// applying the same rendering twice creates one object, and a resumed run finds it. Other
// objects are returned unchanged.
func Named(o Object) Object {
	if !o.IsHook() || o.GetName() != "" || o.GetGenerateName() == "" {
		return o
	}
	content, err := json.Marshal(o.Unstructured.Object)
	if err != nil {
		return o // the API rejects this object later, with a better message
	}
	prefix := o.GetGenerateName()
	named := o.DeepCopy()
	named.SetName(prefix[:min(len(prefix), longestPrefix)] + text.Digest(content)[:hashLength])
	unstructured.RemoveNestedField(named.Object, "metadata", "generateName")
	o.Unstructured = named
	return o
}

// Pattern selects objects. An empty field matches everything.
type Pattern struct {
	Group, Kind, Namespace string
	// Name can contain * and ?, as in file names.
	Name string
}

// Matches reports whether the pattern selects the object.
func (p Pattern) Matches(id ID) bool {
	fits := func(want, have string) bool {
		ok, err := path.Match(want, have)
		return want == "" || err == nil && ok
	}
	return (p.Group == "" || p.Group == id.Group) && (p.Kind == "" || p.Kind == id.Kind) &&
		fits(p.Namespace, id.Namespace) && fits(p.Name, id.Name)
}

// Optional marks all objects that match a pattern as optional. It copies changed objects and
// does not modify the input.
func Optional(objects []Object, patterns []Pattern) []Object {
	out := make([]Object, len(objects))
	for i, o := range objects {
		for _, p := range patterns {
			if p.Matches(o.ID()) {
				o.Rules = new(o.EffectiveRules())
				o.Rules.Optional = true
				break
			}
		}
		out[i] = o
	}
	return out
}

// EffectiveRules returns a copy of the rules. An object without rules gets the wave of its annotation,
// because the annotation is ignored once it has rules.
func (o Object) EffectiveRules() Rules {
	if o.Rules != nil {
		return *o.Rules
	}
	wave, _ := WaveOf(o.Unstructured) // order warns about an invalid one
	return Rules{Wave: wave}
}

// ParseSelector parses a LabelSelector. It returns false if the selector is invalid.
func ParseSelector(raw map[string]any) (labels.Selector, bool) {
	var ls metav1.LabelSelector
	if err := runtime.DefaultUnstructuredConverter.FromUnstructured(raw, &ls); err != nil {
		return nil, false
	}
	selector, err := metav1.LabelSelectorAsSelector(&ls)
	return selector, err == nil
}
