package capi

import (
	"fmt"
	"strings"

	"k8s.io/apimachinery/pkg/types"

	"github.com/refloat-dev/refloat/providers/capi/template"
)

// NotFoundError means that a cluster does not exist. A deletion ends with it.
type NotFoundError struct {
	Namespace, Name string
}

func (e *NotFoundError) Error() string {
	return fmt.Sprintf("Cluster %s/%s does not exist", e.Namespace, e.Name)
}

// ForeignError means that this run may not change an object, because another run or something other
// than Refloat created it.
type ForeignError struct {
	// Object is kind, namespace and name, as Kind namespace/name.
	Object string
	// Run is the run in the object's stamp. It is empty without a stamp.
	Run types.UID
	// Adopt is the command that allows Refloat to delete a Cluster. It is empty for other objects.
	Adopt string
	// Copied is true if the Cluster was copied from another one together with its annotations.
	Copied bool
	// Plan is the other plan that the Cluster belongs to, if it names one.
	Plan string
}

func (e *ForeignError) Error() string {
	switch {
	case strings.HasPrefix(e.Plan, keptPrefix):
		return e.Object + " is kept as evidence of an attack. Set spec.cluster.name to the cluster that has replaced it"
	case e.Plan != "":
		return fmt.Sprintf("%s belongs to plan %s. If this plan is a copy, give it its own spec.cluster.name. "+
			"If it replaces plan %s, hand the Cluster over: %s", e.Object, e.Plan, e.Plan, e.Adopt)
	case e.Copied:
		return fmt.Sprintf("%s is a copy of a Cluster that Refloat created, so Refloat does not delete it. "+
			"If it was moved or restored, you can allow the deletion: %s", e.Object, e.Adopt)
	case e.Adopt != "":
		return fmt.Sprintf("%s exists and was not created by Refloat. Delete it, or allow Refloat to delete it: %s", e.Object, e.Adopt)
	case e.Run == "":
		return fmt.Sprintf("%s exists and was not created by Refloat; delete it, or %s", e.Object, template.ShareAdvice)
	}
	return fmt.Sprintf("%s exists and belongs to run %s. Wait for the cleanup of that run, or delete the object. "+
		"If several clusters share it, %s", e.Object, e.Run, template.ShareAdvice)
}

// IdentityChangedError means that an object has another UID than expected: it was deleted and
// recreated.
type IdentityChangedError struct {
	Object    string
	Want, Got types.UID
	// Kubeconfig is true if the kubeconfig Secret leads to another cluster.
	Kubeconfig bool
}

func (e *IdentityChangedError) Error() string {
	return fmt.Sprintf("%s is not the expected one (UID %s, not %s); it was not changed", e.Object, e.Got, e.Want)
}

// DeposedError means that a newer controller process works on this run.
type DeposedError struct {
	Object      string
	Mine, Found int64
}

func (e *DeposedError) Error() string {
	return fmt.Sprintf("%s has epoch %d of this run, and this process has %d: a newer process took over", e.Object, e.Found, e.Mine)
}

// NotReadyError means that a condition is not met yet. Try again later.
type NotReadyError struct {
	// Reason is one CamelCase word.
	Reason string
	// Message is one sentence that names the object.
	Message string
}

func (e *NotReadyError) Error() string { return e.Message }

// RefusedError means that Refloat will not do this. A retry does not help.
type RefusedError struct {
	// Reason is one CamelCase word.
	Reason string
	// Message is one sentence with the problem and the fix.
	Message string
}

func (e *RefusedError) Error() string { return e.Message }

func notReadyf(reason, format string, args ...any) error {
	return &NotReadyError{Reason: reason, Message: fmt.Sprintf(format, args...)}
}

func refusedf(reason, format string, args ...any) error {
	return &RefusedError{Reason: reason, Message: fmt.Sprintf(format, args...)}
}
