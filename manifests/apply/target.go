package apply

import (
	"fmt"
	"runtime/debug"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/refloat-dev/refloat/internal/defect"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/cluster"
	"github.com/refloat-dev/refloat/manifests/health"
	"github.com/refloat-dev/refloat/manifests/health/pods"
	"github.com/refloat-dev/refloat/manifests/kinds/builtin"
	"github.com/refloat-dev/refloat/manifests/order"
)

// target is a cluster with the objects that a run applies to it. It tells how their health is assessed there. It has no
// state of the run, so all goroutines can use it.
type target struct {
	Options
	objects []manifests.Object // those of Graph.Nodes[:Len()]
	index   map[manifests.ID]int
	client  *cluster.Client
	kinds   *cluster.Kinds
	classes *cluster.StorageClasses
}

func newTarget(g *order.Graph, o Options, client *cluster.Client) *target {
	t := &target{
		Options: o, objects: make([]manifests.Object, g.Len()), index: make(map[manifests.ID]int, g.Len()),
		client: client, kinds: &cluster.Kinds{}, classes: &cluster.StorageClasses{},
	}
	for i := range t.objects {
		t.objects[i] = g.Nodes[i].Object
		switch object := t.objects[i]; {
		case isDefinition(object):
			t.kinds.Announce(object.Unstructured)
		case object.GroupKind() == cluster.StorageClassKind.GroupKind():
			t.classes.Learn(object.Unstructured)
		}
	}
	for i, object := range t.objects {
		t.index[t.kinds.LiveID(object)] = i
	}
	return t
}

func (t *target) name(i int) string {
	object := t.objects[i]
	return object.Origin.Describe(object.ID().String())
}

func (t *target) rules(i int) *manifests.Rules { return rulesOf(t.objects[i]) }

func (t *target) hasPods(i int) bool {
	_, ok := pods.Selector(t.objects[i])
	return ok
}

// needsWatch reports whether the health of an object can change after it is accepted. The
// status of custom resources is written only by operators, which do not run on simulated
// clusters.
func (t *target) needsWatch(object manifests.Object, r cluster.Resource) bool {
	switch rules := rulesOf(object); {
	case healthIgnored(object):
		return false
	case rules.Health != nil:
		return true
	case once(object):
		return true // its UID is needed to delete it, and its deletion is expected
	}
	if builtin.Lookup(r.GroupVersionKind().GroupKind()) == nil && r.StatusSubresource && !t.Simulated {
		return true
	}
	switch t.assessDesired(object, r).Status {
	case health.Healthy:
		return false
	case health.NotProvable:
		// An object of a built-in kind, such as an APIService, can still become provable.
		return builtin.Lookup(r.GroupVersionKind().GroupKind()) != nil
	}
	return true
}

func (t *target) environment() health.Environment {
	return health.Environment{
		Simulated:         t.Simulated,
		StatusSubresource: t.kinds.HasStatus,
		WaitsForConsumer:  t.classes.WaitsForConsumer,
		Check:             t.check,
		Now:               t.Clock.Now(),
		Settle:            t.Settle,
	}
}

// check returns the health rule of the repository for an object.
func (t *target) check(id manifests.ID) *manifests.HealthCheck {
	if i, ok := t.index[id]; ok {
		return t.rules(i).Health
	}
	return nil
}

// assessDesired returns the health of an object whose status no controller writes. It uses the
// sent content instead of decoding the response.
func (t *target) assessDesired(object manifests.Object, r cluster.Resource) health.Assessment {
	return health.Assess(&unstructured.Unstructured{Object: cluster.Desired(object.Unstructured, r)}, t.environment())
}

// assessUnwatched returns the health of an object that is not watched.
func (t *target) assessUnwatched(object manifests.Object, r cluster.Resource) health.Assessment {
	if healthIgnored(object) {
		return health.Assessment{Status: health.Healthy, Message: "applied; a rule ignores its health"}
	}
	return t.assessDesired(object, r)
}

// fault converts a panic into an error. It ends one object or one run instead of the whole
// process.
func (t *target) fault(p any) error {
	text := defect.Words(p)
	t.Log.Info("internal error in Refloat; please report it", "error", text, "stack", string(debug.Stack()))
	return &finalError{fmt.Errorf("internal error in Refloat; please report it: %s", text)}
}
