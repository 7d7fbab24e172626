package apply

import (
	"time"

	"github.com/refloat-dev/refloat/manifests"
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

func reboots(o manifests.Object) bool {
	gk := o.GroupKind()
	return gk == openshift.MachineConfig || gk == openshift.MachineConfigPool
}

// healthIgnored reports whether an object counts as healthy when it is accepted. This never applies
// to a CustomResourceDefinition, because its kind must be served before its objects can be
// written.
func healthIgnored(object manifests.Object) bool {
	return rulesOf(object).HealthIgnored && !isDefinition(object)
}
