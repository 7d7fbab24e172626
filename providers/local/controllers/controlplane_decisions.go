package controllers

import (
	"errors"
	"fmt"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/refloat-dev/refloat/internal/text"
	controlplanev1 "github.com/refloat-dev/refloat/providers/local/api/controlplane/v1alpha1"
	"github.com/refloat-dev/refloat/providers/local/controllers/fleet"
	"github.com/refloat-dev/refloat/providers/local/controlplane"
	"github.com/refloat-dev/refloat/providers/local/process"
)

// loopback is the only host that local control planes listen on.
const loopback = "127.0.0.1"

// obstacle returns the condition that explains why a control plane cannot run, or nil. wanted is
// the version in spec, offered the one that the provider was built with. A cluster that has already
// run keeps running if spec requests another version.
func obstacle(endpoint controlplane.Endpoint, served bool, wanted, offered string) *metav1.Condition {
	refuse := func(reason, message string) *metav1.Condition {
		return new(condition(controlplanev1.AvailableCondition, metav1.ConditionFalse, reason, message))
	}
	switch {
	case endpoint.Port == 0:
		return refuse(controlplanev1.WaitingForEndpointReason,
			"waiting for the controlPlaneEndpoint of the Cluster or of its LocalCluster")
	case endpoint.Host != loopback:
		return refuse(controlplanev1.WaitingForEndpointReason, fmt.Sprintf(
			"the host of controlPlaneEndpoint is %s; local control planes listen only on %s", endpoint.Host, loopback))
	case !served && versionOf(wanted) != offered:
		return refuse(controlplanev1.VersionNotAvailableReason, versionProblem(wanted, offered))
	}
	return nil
}

// versionProblem returns a message if the requested version is not the one that runs, or "".
func versionProblem(wanted, offered string) string {
	if versionOf(wanted) == offered {
		return ""
	}
	return fmt.Sprintf("version %s is requested; this provider runs only %s", versionOf(wanted), offered)
}

// versionOf adds a leading v if it is missing, as the contract requires.
func versionOf(version string) string { return "v" + strings.TrimPrefix(version, "v") }

// availability returns the Available condition for an observation.
func availability(seen fleet.Observation) metav1.Condition {
	answer := func(status metav1.ConditionStatus, reason, message string) metav1.Condition {
		return condition(controlplanev1.AvailableCondition, status, reason, message)
	}
	problem := ""
	if seen.Problem != nil {
		problem = bounded(seen.Problem.Error())
	}
	switch {
	case seen.Healthy():
		return answer(metav1.ConditionTrue, controlplanev1.AvailableReason, "")
	case errors.Is(seen.Problem, fleet.ErrDataLost):
		return answer(metav1.ConditionFalse, controlplanev1.DataLostReason, problem)
	case seen.Phase == fleet.Running && errors.Is(seen.Problem, process.ErrNotRunning):
		return answer(metav1.ConditionFalse, controlplanev1.ProcessesDownReason, problem)
	case seen.Phase == fleet.Running:
		return answer(metav1.ConditionFalse, controlplanev1.APIServerNotReadyReason, problem)
	case seen.Problem != nil:
		return answer(metav1.ConditionFalse, controlplanev1.StartFailedReason, problem)
	}
	return answer(metav1.ConditionFalse, controlplanev1.StartingReason, "the processes are starting")
}

// maxMessage is the maximum length of a condition's message, which can contain the end of a log.
const maxMessage = 1024

func bounded(message string) string { return text.Shorten(message, maxMessage) }
