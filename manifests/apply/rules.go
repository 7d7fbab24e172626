package apply

import (
	"fmt"
	"runtime/debug"
	"time"

	"github.com/refloat-dev/refloat/internal/defect"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/cluster"
	"github.com/refloat-dev/refloat/manifests/health"
	"github.com/refloat-dev/refloat/manifests/kinds/builtin"
	"github.com/refloat-dev/refloat/manifests/kinds/openshift"
)

// rebootTimeout is the least time for objects that make OpenShift reboot one node after another.
const rebootTimeout = time.Hour

var none = &manifests.Rules{}

func rulesOf(o manifests.Object) *manifests.Rules {
	if o.Rules == nil {
		return none
	}
	return o.Rules
}

func (e *engine) rules(i int) *manifests.Rules { return rulesOf(e.graph.Nodes[i].Object) }

func (e *engine) timeout(i int) time.Duration {
	if t := e.rules(i).Timeout; t > 0 {
		return t
	}
	if e.hasPools && reboots(e.graph.Nodes[i].Object) {
		return max(e.Timeout, rebootTimeout)
	}
	return e.Timeout
}

func reboots(o manifests.Object) bool {
	gk := o.ID().GroupKind()
	return gk == openshift.MachineConfig || gk == openshift.MachineConfigPool
}

// unminded reports whether an object counts as healthy when it is accepted. This never applies
// to a CustomResourceDefinition, because its kind must be served before its objects can be
// written.
func unminded(object manifests.Object) bool {
	return rulesOf(object).HealthIgnored && !isDefinition(object)
}

// needsWatch reports whether the health of an object can change after it is accepted. The
// status of custom resources is written only by operators, which do not run on simulated
// clusters.
func (e *engine) needsWatch(object manifests.Object, r cluster.Resource) bool {
	switch rules := rulesOf(object); {
	case unminded(object):
		return false
	case rules.Health != nil:
		return true
	case once(object):
		return true // its UID is needed to delete it, and its deletion is expected
	}
	if builtin.Lookup(r.GroupVersionKind().GroupKind()) == nil && r.StatusSubresource && !e.Simulated {
		return true
	}
	switch e.assessDesired(object, r).Status {
	case health.Healthy:
		return false
	case health.NotProvable:
		// An object of a built-in kind, such as an APIService, can still become provable.
		return builtin.Lookup(r.GroupVersionKind().GroupKind()) != nil
	}
	return true
}

// fault converts a panic into an error. It ends one object or one run instead of the whole
// process.
func (e *engine) fault(p any) error {
	text := defect.Words(p)
	e.Log.Info("internal error in Refloat; please report it", "error", text, "stack", string(debug.Stack()))
	return &finalError{fmt.Errorf("internal error in Refloat; please report it: %s", text)}
}
