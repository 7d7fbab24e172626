package apply

import (
	"context"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/cluster"
	"github.com/refloat-dev/refloat/manifests/health"
	"github.com/refloat-dev/refloat/manifests/kinds/openshift"
)

// leaderResource returns the resource that must be watched together with r, because it decides the
// health of its objects. It needs no discovery, so the watch can start before the kind is served.
func leaderResource(r cluster.Resource) (cluster.Resource, bool) {
	gvk, follows := health.LeaderKind(r.GroupVersionKind().GroupKind())
	return cluster.Resource{
		GroupVersionResource: gvk.GroupVersion().WithResource(strings.ToLower(gvk.Kind) + "s"),
		Kind:                 gvk.Kind, Namespaced: r.Namespaced, StatusSubresource: true, Listable: true, Watchable: true,
	}, follows
}

// leads reports whether other objects can follow the objects of a resource.
func leads(r cluster.Resource) bool {
	gk := r.GroupVersionKind().GroupKind()
	return gk == openshift.ClusterServiceVersion || gk == openshift.MachineConfigPool
}

// followed is a change of the objects that others follow. See health.Assessment.Follows.
type followed struct {
	kind schema.GroupKind
	// leaders are new or changed. If whole is true, they are all objects of the kind.
	leaders health.Leaders
	whole   bool
	deleted manifests.ID
}

// tellFollowers reports the change of an object that others can follow.
func (w *watcher) tellFollowers(ctx context.Context, u *unstructured.Unstructured, deleted bool) {
	switch l, ok := health.LeaderOf(u, w.environment()); {
	case ok && deleted:
		w.send(ctx, event{followed: &followed{kind: l.ID.GroupKind(), deleted: l.ID}})
	case ok:
		w.send(ctx, event{followed: &followed{kind: l.ID.GroupKind(), leaders: health.Leaders{l.ID: l}}})
	}
}
