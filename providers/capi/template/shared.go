package template

import (
	"cmp"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/refloat-dev/refloat/api/keys"
	"github.com/refloat-dev/refloat/internal/nested"
	"github.com/refloat-dev/refloat/internal/sortedmap"
)

// ShareAdvice is the advice for an object that does not belong to one cluster.
const ShareAdvice = "mark it as shared in Git (annotation " + keys.AnnotationShared + `: "true")`

// IsShared reports whether an object of the cluster path outlives the cluster. Published templates
// contain identities and address pools that all clusters of a team use.
func IsShared(u *unstructured.Unstructured) bool {
	kind := u.GroupVersionKind().GroupKind()
	identity := InClusterAPI(kind.Group) && strings.HasSuffix(kind.Kind, "Identity")
	return !isCluster(u) &&
		(u.GetAnnotations()[keys.AnnotationShared] == "true" || identity || ClusterScoped(u) || slices.Contains(known.External, kind.String()))
}

// ClusterScoped reports whether an object of the cluster path is known to have no namespace.
func ClusterScoped(u *unstructured.Unstructured) bool {
	return u.GetAPIVersion() == "v1" && u.GetKind() == "Namespace" ||
		InClusterAPI(u.GroupVersionKind().Group) && slices.Contains(known.ClusterScoped, u.GetKind())
}

// sharedAmong returns the shared objects, and all objects that they need.
func sharedAmong(objects []Source) []Source {
	shared := slices.DeleteFunc(slices.Clone(objects), func(s Source) bool { return !IsShared(s.Object) })
	for i := 0; i < len(shared); i++ {
		for _, in := range objects {
			if !isCluster(in.Object) && !slices.Contains(shared, in) && refersTo(shared[i].Object, in.Object.GetKind(), in.Object.GetName()) {
				shared = append(shared, in)
			}
		}
	}
	return shared
}

// takeShared keeps the shared objects and returns the others.
func (m *Manifests) takeShared(objects []Source) (others []Source, err error) {
	shared := sharedAmong(objects)
	for _, in := range shared {
		src := Source{Object: in.Object.DeepCopy(), From: in.From}
		switch of := nested.String(src.Object.Object, "spec", "clusterName"); {
		case of != "" && src.Object.GroupVersionKind().Group == ClassKind.Group:
			return nil, src.Errorf("belongs to Cluster %s (spec.clusterName), so it cannot be shared; remove the annotation %s",
				of, keys.AnnotationShared)
		case m.MayCreate(src.Object) && m.HasSigningKey(src.Object):
			return nil, src.Errorf("would be a signing key of the cluster, also after this commit is reverted, so it cannot be shared; " +
				"remove or rename it")
		case m.MayCreate(src.Object):
			if err := accept(src, m.Namespace); err != nil {
				return nil, err
			}
		default:
			m.Notes = append(m.Notes, src.Errorf("Refloat does not create it; apply it to the management cluster yourself").Error())
		}
		m.Shared = append(m.Shared, src)
	}
	slices.SortStableFunc(m.Shared, byRank)
	return slices.DeleteFunc(slices.Clone(objects), func(s Source) bool { return slices.Contains(shared, s) }), nil
}

// shareWith adds the shared objects to the manifests of a drill. They outlive the drill, so they keep
// the values of the live cluster.
func (m *Manifests) shareWith(drill *Manifests, r *renamer, live []Source) {
	for _, src := range m.Shared {
		if at := slices.IndexFunc(live, func(l Source) bool { return KeyOf(l.Object) == KeyOf(src.Object) }); at >= 0 {
			src = live[at]
		}
		src.Object = src.Object.DeepCopy()
		_, addOn, _ := unstructured.NestedMap(src.Object.Object, "spec", "clusterSelector")
		switch {
		case !m.MayCreate(src.Object):
			drill.Shared = append(drill.Shared, src)
		case strings.Contains(src.Object.GetName(), drill.Name): // only this drill uses it
			r.confine(src.Object)
			drill.Others = append(drill.Others, src)
		case !addOn && accept(src, m.Namespace) == nil: // a new add-on would change live clusters
			drill.Shared = append(drill.Shared, src)
		}
	}
}

// MayCreate reports whether Refloat creates a shared object if it is missing. Users who can push to
// the repository must not create anything else on the management cluster.
func (m *Manifests) MayCreate(u *unstructured.Unstructured) bool {
	gvk := u.GroupVersionKind()
	allowed := InClusterAPI(gvk.Group) || gvk.Group == "" && (gvk.Kind == "Secret" || gvk.Kind == "ConfigMap")
	return allowed && !ClusterScoped(u) && cmp.Or(u.GetNamespace(), m.Namespace) == m.Namespace
}

// sharedLabels returns the labels that a drill's Cluster has in common with the live one, as KEY=VALUE.
func sharedLabels(drill Source, live []Source) (shared []string) {
	for _, src := range live {
		for key, value := range sortedmap.All(src.Object.GetLabels()) {
			if own, has := drill.Object.GetLabels()[key]; has && own == value && isCluster(src.Object) {
				shared = append(shared, key+"="+value)
			}
		}
	}
	return shared
}
