package recovery

import (
	"errors"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/providers/capi"
	"github.com/refloat-dev/refloat/providers/capi/template"
)

// AsFault returns the Fault for an error that a retry cannot fix, otherwise nil. The typed errors
// of providers/capi are faults, except NotReadyError.
func AsFault(err error) *Fault {
	if fault, ok := errors.AsType[*Fault](err); ok {
		return fault
	}
	var (
		input    *template.InputError
		name     *template.NameError
		foreign  *capi.ForeignError
		identity *capi.IdentityChangedError
		refused  *capi.RefusedError
	)
	switch {
	case errors.As(err, &input), errors.As(err, &name):
		return &Fault{Reason: v1beta1.ReasonClusterManifestsInvalid, Message: err.Error()}
	case errors.As(err, &foreign):
		return &Fault{Reason: v1beta1.ReasonForeignCluster, Message: err.Error()}
	case errors.As(err, &identity) && identity.Kubeconfig, errors.As(err, &refused) && refused.Reason == v1beta1.ReasonIdentityChanged:
		return &Fault{Reason: v1beta1.ReasonIdentityChanged, Cause: v1beta1.ReasonWrongKubeconfig, Message: err.Error()}
	case errors.As(err, &identity):
		return &Fault{Reason: v1beta1.ReasonIdentityChanged, Message: err.Error()}
	case errors.As(err, &refused):
		return &Fault{Reason: refused.Reason, Message: err.Error()}
	}
	return nil
}

// IdentityChanged returns the Fault for a Cluster that is not the pinned one.
func IdentityChanged(o Observation, pinned *v1beta1.Incarnation) *Fault {
	return Faultf(v1beta1.ReasonIdentityChanged,
		"Cluster %s/%s is not the one that the run recorded (UID %s, not %s); it was not changed",
		o.Run.Namespace, pinned.Name, o.Cluster.UID, pinned.UID)
}
