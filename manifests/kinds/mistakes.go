package kinds

import (
	"cmp"
	"errors"
	"fmt"
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/refloat-dev/refloat/internal/nested"
	"github.com/refloat-dev/refloat/manifests"
)

// These are the lint rules that a Mistake can break.
const (
	// DoesNotComeBack: the operator cannot create the object again, or creates it without its data.
	DoesNotComeBack = "does-not-come-back"
	// KeptButNotFound: something outlives the cluster, and the next one does not use it. It counts as a loss.
	KeptButNotFound = "kept-but-not-found"
	// GeneratedValue: each cluster generates another value. The Secret with it counts as a loss.
	GeneratedValue = "generated-value"
	// TrustsOldCluster: a service outside knows the keys or the issuer of the present cluster.
	TrustsOldCluster = "trusts-old-cluster"
	// RateLimited: each new cluster uses up a part of a limit.
	RateLimited = "rate-limited"
)

// Mistake is a spec with which an object does not come back on a new cluster.
type Mistake struct {
	// When also has the variable related, a list of the manifests that With selects. For a namespaced object, those
	// of other namespaces are left out, unless Anywhere is true.
	When     Condition `json:"when"`
	With     Patterns  `json:"with"`
	Anywhere bool      `json:"anywhere"`
	// Otherwise is true if it is no mistake when the object has one of those before it.
	Otherwise bool `json:"otherwise"`
	// Rule is one of the constants above; the default is DoesNotComeBack. Note lowers its severity to a note.
	Rule string `json:"rule"`
	Note bool   `json:"note"`
	// Message completes a sentence that starts with the object. Fix is a sentence that says what to do.
	Message string `json:"message"`
	Fix     string `json:"fix"`
	// Empty is true if the object starts all the same, without its data. That is an error only where a cluster can be deleted.
	Empty bool `json:"empty"`
	// UnlessRestored is true if it is no mistake when a run restores the object.
	UnlessRestored bool `json:"unlessRestored"`
	// UnlessKept is true if it is no mistake when the plan keeps the Secrets that the object creates, or the object itself.
	// KeptAs names other Secrets for that.
	UnlessKept bool       `json:"unlessKept"`
	KeptAs     []Creation `json:"keptAs"`
	// Limit belongs to the rule RateLimited.
	Limit *Limit `json:"limit"`
}

// Limit is a token bucket of a service outside. Each new cluster takes one token.
type Limit struct {
	Burst  int             `json:"burst"`
	Refill metav1.Duration `json:"refill"`
}

func (m Mistake) validate() error {
	switch {
	case m.Message == "" || m.Fix == "":
		return errors.New("it needs message and fix")
	case !slices.Contains([]string{"", DoesNotComeBack, KeptButNotFound, GeneratedValue, TrustsOldCluster, RateLimited}, m.Rule):
		return fmt.Errorf("unknown rule %q; use %s, %s, %s, %s or %s",
			m.Rule, DoesNotComeBack, KeptButNotFound, GeneratedValue, TrustsOldCluster, RateLimited)
	case (m.Rule == RateLimited) != (m.Limit != nil && m.Limit.Burst > 0 && m.Limit.Refill.Duration > 0):
		return fmt.Errorf("the rule %s and a limit with burst and refill require each other", RateLimited)
	}
	return cmp.Or(m.With.validate(), m.When.validate())
}

// Found is a mistake in a manifest. Index is its position among the mistakes of the kind.
type Found struct {
	Mistake
	ID    manifests.ID
	Index int
}

// MistakesIn returns the mistakes of the manifests, in their order. A condition that cannot be evaluated finds none.
// kept are the Secrets of spec.keptSecrets.
func MistakesIn(objects []manifests.Object, kept ...manifests.ID) (all []Found) {
	s := surroundings{objects: objects, annotations: map[string]map[string]string{}, selected: map[string][]any{}}
	for _, o := range objects {
		if o.GetKind() == "Namespace" && o.GetAPIVersion() == "v1" {
			s.annotations[o.GetName()] = o.GetAnnotations()
		}
	}
	for _, o := range objects {
		id, before := o.ID(), len(all)
		for i, m := range Of(id.GroupKind()).Mistakes {
			if m.Otherwise && len(all) > before {
				continue
			}
			variables := variablesOfManifest(o.Object, s.annotations[id.Namespace])
			variables["related"] = func() any { return s.related(m, id.Namespace) }
			if holds, _ := m.When.evaluate(variables); holds && !m.keptIn(o, kept) {
				m.Rule = cmp.Or(m.Rule, DoesNotComeBack)
				all = append(all, Found{Mistake: m, ID: id, Index: i})
			}
		}
	}
	return all
}

// keptIn reports whether kept Secrets fix the mistake of an object.
func (m Mistake) keptIn(o manifests.Object, kept []manifests.ID) bool {
	if !m.UnlessKept || len(kept) == 0 {
		return false
	}
	id, creations := o.ID(), m.KeptAs
	if creations == nil {
		creations = Of(id.GroupKind()).Creates
	}
	var created []manifests.ID
	for _, c := range creations {
		created = append(created, c.IDs(o.Object, id.Namespace)...)
	}
	lost := func(made manifests.ID) bool { return made.Kind == "Secret" && !slices.Contains(kept, made) }
	return slices.Contains(kept, id) || len(created) > 0 && !slices.ContainsFunc(created, lost)
}

// surroundings is what a condition can know about the other manifests.
type surroundings struct {
	objects []manifests.Object
	// annotations are those of the namespaces, and selected is the cache of related.
	annotations map[string]map[string]string
	selected    map[string][]any
}

func (s surroundings) related(m Mistake, namespace string) []any {
	if m.Anywhere {
		namespace = ""
	}
	key := fmt.Sprint(namespace, m.With)
	if s.selected[key] == nil {
		s.selected[key] = []any{}
		for _, o := range s.objects {
			own := nested.String(o.Object, "metadata", "namespace")
			if (own == "" || namespace == "" || own == namespace || clusterScoped(o.GetKind())) && m.With.Match(o.GroupKind()) {
				s.selected[key] = append(s.selected[key], withoutNulls(o.Object))
			}
		}
	}
	return s.selected[key]
}

// clusterScoped goes by the convention for names, because kustomize gives a namespace to all custom objects.
func clusterScoped(kind string) bool { return glob("Cluster?*", kind) }
