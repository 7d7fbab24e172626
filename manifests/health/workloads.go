package health

import (
	"cmp"
	"fmt"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/refloat-dev/refloat/internal/nested"
	words "github.com/refloat-dev/refloat/internal/text"
)

func deployment(u *unstructured.Unstructured, _ Environment) Assessment {
	// The controller continues after this deadline, because slow nodes and images can still
	// become ready. The caller limits the wait.
	if c := conditionOf(u, "Progressing"); c.Reason == "ProgressDeadlineExceeded" {
		return progressing("%s", withCause(c.Why(), u))
	}
	if nested.Bool(u.Object, "spec", "paused") {
		return healthy("paused, so nothing is rolled out")
	}
	a := fromKstatus(u)
	if a.Status == Progressing {
		a.Message = withCause(a.Message, u)
	}
	return a
}

// withCause adds why pods cannot be created.
func withCause(message string, u *unstructured.Unstructured) string {
	if c := conditionOf(u, "ReplicaFailure"); c.Status == "True" {
		return message + "; " + c.Why()
	}
	return message
}

// statefulSet requires ready replicas for the update strategy OnDelete. kstatus does not.
func statefulSet(u *unstructured.Unstructured, _ Environment) Assessment {
	if nested.String(u.Object, "spec", "updateStrategy", "type") == "OnDelete" {
		return replicas(u)
	}
	return fromKstatus(u)
}

func replicationController(u *unstructured.Unstructured, _ Environment) Assessment {
	a := replicas(u)
	a.Message = strings.TrimPrefix(withCause(a.Message, u), "; ")
	return a
}

func replicas(u *unstructured.Unstructured) Assessment {
	want, ready := intAt(u, 1, "spec", "replicas"), intAt(u, 0, "status", "readyReplicas")
	if ready < want {
		return progressing("Ready: %d/%d", ready, want)
	}
	return healthy("")
}

// job requires that a Job completes, because dependents need the result of its work.
func job(u *unstructured.Unstructured, _ Environment) Assessment {
	if conditionOf(u, "Complete").Status == "True" {
		return healthy("")
	}
	// FailureTarget is set before Failed while the pods terminate. It is final.
	for _, kind := range []string{"Failed", "FailureTarget"} {
		if c := conditionOf(u, kind); c.Status == "True" {
			a := failed("the Job failed: %s", c.Why())
			a.Crashed = c.Reason == "BackoffLimitExceeded"
			return a
		}
	}
	if nested.Bool(u.Object, "spec", "suspend") {
		return healthy("suspended, so it does not run")
	}
	if nested.String(u.Object, "status", "startTime") == "" {
		return progressing("the Job has not started")
	}
	want := intAt(u, intAt(u, 1, "spec", "parallelism"), "spec", "completions")
	return progressing("%d of %d completions, %d active, %d failed", intAt(u, 0, "status", "succeeded"), want,
		intAt(u, 0, "status", "active"), intAt(u, 0, "status", "failed"))
}

func cronJob(u *unstructured.Unstructured, _ Environment) Assessment {
	if nested.Bool(u.Object, "spec", "suspend") {
		return healthy("suspended, so it does not run")
	}
	return healthy("")
}

// pod differs from kstatus: a failed pod is a failure, and a container that crashes repeatedly
// is not. In a new cluster, such a container often only waits for another one.
func pod(u *unstructured.Unstructured, _ Environment) Assessment {
	phase, trouble := nested.String(u.Object, "status", "phase"), containerTrouble(u)
	switch {
	case phase == "Succeeded":
		return healthy("")
	case phase == "Failed":
		return failed(
			"the pod failed%s",
			because(nested.String(u.Object, "status", "reason"), nested.String(u.Object, "status", "message"), trouble.message),
		)
	case phase == "Running" && conditionOf(u, "Ready").Status == "True":
		return healthy("")
	case trouble.terminal:
		return failed("%s", trouble.message)
	case trouble.message != "":
		return progressing("%s", trouble.message)
	}
	if c := conditionOf(u, "PodScheduled"); c.Status == "False" {
		return progressing("not scheduled%s", because(c.Why()))
	}
	return progressing("the pod is %s, not ready%s", cmp.Or(phase, "new"), because(conditionOf(u, "Ready").Message))
}

func because(parts ...string) string {
	messages := words.Without(parts, "")
	if len(messages) == 0 {
		return ""
	}
	return ": " + strings.Join(messages, ", ")
}

type trouble struct {
	message  string
	terminal bool
}

// containerTrouble describes the first container with a problem.
func containerTrouble(u *unstructured.Unstructured) trouble {
	for _, field := range []string{"initContainerStatuses", "containerStatuses"} {
		for _, c := range nested.Maps(u.Object, "status", field) {
			if t := inContainer(c); t.message != "" {
				return t
			}
		}
	}
	return trouble{}
}

func inContainer(c map[string]any) trouble {
	name := text(c["name"])
	waiting := nested.Map(c, "state", "waiting")
	reason := text(waiting["reason"])
	switch reason {
	case "", "ContainerCreating", "PodInitializing":
	default:
		t := trouble{
			message:  fmt.Sprintf("container %s waits: %s%s", name, reason, because(text(waiting["message"]))),
			terminal: reason == "InvalidImageName",
		}
		if last, ok, _ := unstructured.NestedMap(c, "lastState", "terminated"); ok && !t.terminal {
			t.message += fmt.Sprintf(", last exit code %v", last["exitCode"])
		}
		return t
	}
	ended, ok, _ := unstructured.NestedMap(c, "state", "terminated")
	if !ok || fmt.Sprint(ended["exitCode"]) == "0" {
		return trouble{}
	}
	// The termination message is omitted, because the container wrote it and it can contain
	// secrets.
	return trouble{message: fmt.Sprintf("container %s ended with exit code %v%s", name, ended["exitCode"], because(text(ended["reason"])))}
}
