// Package pods explains why a workload is not ready: which pod and container, the reason, and the
// end of its log without secrets.
package pods

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"

	"github.com/refloat-dev/refloat/internal/text"
)

// Cause classifies the problem of a pod.
type Cause string

// These are the causes.
const (
	// ImageInvalid means that the name of the image is malformed.
	ImageInvalid Cause = "ImageInvalid"
	// ImageNotOnNode means that the node does not have an image whose pull policy is Never.
	ImageNotOnNode Cause = "ImageNotOnNode"
	// ImageNotFound means that the registry does not have the image.
	ImageNotFound Cause = "ImageNotFound"
	// ImageNotPulled means that the pull failed for another reason, such as the network or the
	// platform of the node.
	ImageNotPulled Cause = "ImageNotPulled"
	// Crash means that a container ends by itself or exceeds its memory limit.
	Crash Cause = "Crash"
	// NodeAgentCrash is a Crash in a pod with access to its node, so the node can be the reason.
	NodeAgentCrash Cause = "NodeAgentCrash"
	// NotStarted means that the kubelet cannot create a container, for example without its Secret.
	NotStarted Cause = "NotStarted"
	// Probe means that a readiness, liveness or startup probe fails.
	Probe Cause = "Probe"
	// Evicted means that the node stopped or refused the pod.
	Evicted Cause = "Evicted"
	// Unschedulable means that no node fits.
	Unschedulable Cause = "Unschedulable"
	// Starting means that there is no error yet, for example during a pull.
	Starting Cause = "Starting"
)

// ranking has the most serious cause last. A container often crashes because another has no image.
var ranking = []Cause{
	Starting, Unschedulable, Evicted, Probe, NotStarted, NodeAgentCrash, Crash,
	ImageNotPulled, ImageNotFound, ImageNotOnNode, ImageInvalid,
}

// trouble is the problem of a pod or of one of its containers.
type trouble struct {
	cause Cause
	// why has only words of Refloat and Kubernetes. output can contain anything from the container.
	why, output string
	// container is set if it has a log. previous is true if that is the log before a restart.
	container string
	previous  bool
	// unpulled are the images with the cause ImageNotPulled.
	unpulled []string
	// image is the image of a waiting container, as in the spec of the pod.
	image string
}

func (t trouble) rank() int { return slices.Index(ranking, t.cause) }

// fine reports whether a pod is ready or has finished its work.
func fine(pod *corev1.Pod) bool {
	return pod.Status.Phase == corev1.PodSucceeded || condition(pod, corev1.PodReady).Status == corev1.ConditionTrue
}

func condition(pod *corev1.Pod, kind corev1.PodConditionType) corev1.PodCondition {
	for _, c := range pod.Status.Conditions {
		if c.Type == kind {
			return c
		}
	}
	return corev1.PodCondition{}
}

// troubleOf returns why a pod is not ready. Its events are optional, with the oldest first.
func troubleOf(pod *corev1.Pod, events []corev1.Event) trouble {
	if s := pod.Status; s.Phase == corev1.PodFailed && s.Reason != "" {
		return trouble{cause: Evicted, why: join(s.Reason, s.Message)}
	}
	var worst trouble
	var unpulled []string
	for _, c := range containersOf(pod, events) {
		t := c.trouble()
		if unpulled = append(unpulled, t.unpulled...); t.rank() > worst.rank() {
			worst = t
		}
	}
	worst.unpulled = unpulled
	switch scheduled := condition(pod, corev1.PodScheduled); {
	case worst.cause == "" && scheduled.Status == corev1.ConditionFalse:
		worst = trouble{cause: Unschedulable, why: join("not scheduled", cmp.Or(scheduled.Message, scheduled.Reason))}
	case worst.cause == Crash && usesNode(pod):
		worst.cause = NodeAgentCrash
	case worst.cause == "":
		worst = trouble{cause: Starting, why: cmp.Or(condition(pod, corev1.PodReady).Message, "no reason reported")}
		if e := last(events, func(e corev1.Event) bool {
			return e.Type == corev1.EventTypeWarning && e.InvolvedObject.FieldPath == ""
		}); e.Reason != "" {
			worst.why = join(e.Reason, e.Message) // a volume or the network
		}
	}
	return worst
}

func usesNode(pod *corev1.Pod) bool {
	privileged := func(c corev1.Container) bool {
		return c.SecurityContext != nil && c.SecurityContext.Privileged != nil && *c.SecurityContext.Privileged
	}
	return pod.Spec.HostNetwork || pod.Spec.HostPID ||
		slices.ContainsFunc(slices.Concat(pod.Spec.InitContainers, pod.Spec.Containers), privileged) ||
		slices.ContainsFunc(pod.Spec.Volumes, func(v corev1.Volume) bool { return v.HostPath != nil })
}

// container is the status of a container with its events.
type container struct {
	corev1.ContainerStatus
	title, specImage string
	events           []corev1.Event
}

func containersOf(pod *corev1.Pod, events []corev1.Event) (all []container) {
	for i, status := range slices.Concat(pod.Status.InitContainerStatuses, pod.Status.ContainerStatuses) {
		c := container{ContainerStatus: status, title: "container " + status.Name}
		if i < len(pod.Status.InitContainerStatuses) {
			c.title = "init " + c.title
		}
		for _, spec := range slices.Concat(pod.Spec.InitContainers, pod.Spec.Containers) {
			if spec.Name == status.Name {
				c.specImage = spec.Image
			}
		}
		for _, e := range events {
			if strings.HasSuffix(e.InvolvedObject.FieldPath, "{"+status.Name+"}") {
				c.events = append(c.events, e)
			}
		}
		all = append(all, c)
	}
	return all
}

// trouble returns no cause if the container is ready, has finished or waits for its turn.
//
// Foreign text: the kubelet has the probe and its output only in the event's message.
func (c container) trouble() trouble {
	state, before := c.State, c.LastTerminationState.Terminated
	switch {
	case c.Ready:
		return trouble{}
	case state.Terminated != nil && (state.Terminated.ExitCode != 0 || c.RestartCount > 0 && !strings.HasPrefix(c.title, "init ")):
		return c.ended(state.Terminated, false)
	case state.Waiting != nil && before != nil && (state.Waiting.Reason == "CrashLoopBackOff" || state.Waiting.Reason == "RunContainerError"):
		return c.ended(before, true)
	case state.Waiting != nil:
		t := c.waiting(state.Waiting)
		t.image = c.specImage
		return t
	case state.Running == nil:
		return trouble{}
	case before != nil && (c.RestartCount > 1 || c.killedBy() != ""): // one restart is common on a new cluster
		return c.ended(before, true)
	}
	if e := c.last("Unhealthy", ""); e.Reason != "" {
		probe, output, _ := strings.Cut(e.Message, ":")
		return trouble{cause: Probe, why: c.title + " is not ready: " + strings.ToLower(probe), output: output, container: c.Name}
	}
	return trouble{cause: Starting, why: c.title + " is running, but is not ready or finished", container: c.Name}
}

// Foreign text: the kubelet has the output of a probe only in the event's message.
func (c container) ended(end *corev1.ContainerStateTerminated, previous bool) trouble {
	t := trouble{cause: Crash, why: fmt.Sprintf("%s ended with exit code %d", c.title, end.ExitCode), container: c.Name, previous: previous}
	switch probe := c.killedBy(); {
	case end.Reason == "OOMKilled":
		t.why = c.title + " ran out of memory (OOMKilled)"
	case end.Reason == "StartError":
		t.why, t.output, t.container = c.title+" cannot start", end.Message, ""
	case probe != "":
		t.cause, t.why = Probe, fmt.Sprintf("%s was stopped because its %s probe failed", c.title, strings.ToLower(probe))
		_, t.output, _ = strings.Cut(c.last("Unhealthy", probe).Message, ":")
	case c.stopped(): // for example at the deadline of a Job
		t.cause, t.why = Evicted, c.title+" was stopped"
	}
	if c.RestartCount > 0 {
		t.why += " (" + text.Count(int(c.RestartCount), "restart") + ")"
	}
	return t
}

// killedBy returns the probe because of which the kubelet stopped the container, if any.
//
// Foreign text: the kubelet names the probe only in the event's message.
func (c container) killedBy() string {
	for _, probe := range []string{"Liveness", "Startup"} {
		if c.last("Killing", "failed "+strings.ToLower(probe)+" probe").Reason != "" {
			return probe
		}
		// Without a restart, the kubelet stops the whole pod and gives no reason.
		if c.stopped() && strings.HasPrefix(c.last("Unhealthy", "").Message, probe) {
			return probe
		}
	}
	return ""
}

func (c container) stopped() bool {
	return c.RestartCount == 0 && c.last("Killing", "Stopping container").Reason != ""
}

func (c container) waiting(w *corev1.ContainerStateWaiting) trouble {
	t := trouble{cause: NotStarted, why: join(c.title+" waits: "+w.Reason, w.Message)}
	switch w.Reason {
	case "", "ContainerCreating", "PodInitializing":
		if n := len(c.events); n > 0 && c.events[n-1].Reason == "Pulling" {
			return trouble{cause: Starting, why: c.title + " waits for the pull of image " + c.Image}
		}
		return trouble{}
	case "InvalidImageName":
		t.cause = ImageInvalid
	case "ErrImageNeverPull":
		t.cause = ImageNotOnNode
	case "ErrImagePull", "ImagePullBackOff", "RegistryUnavailable":
		return c.notPulled(w)
	case "CreateContainerConfigError":
	default: // the runtime and hooks can quote the environment
		t.why, t.output = c.title+" waits: "+w.Reason, w.Message
	}
	return t
}

// Foreign text: the kubelet passes on the error of the container runtime as a message.
func (c container) notPulled(w *corev1.ContainerStateWaiting) trouble {
	reason := w.Message
	if w.Reason == "ImagePullBackOff" && afterQuotes(reason) == reason { // older kubelets have the error only in an event
		reason = c.last("Failed", "Failed to pull image").Message
	}
	t := trouble{why: join(c.title+" cannot pull image "+c.Image, afterQuotes(reason))}
	has := func(part string) bool { return strings.Contains(reason, part) }
	absent := has("code = NotFound") || strings.HasSuffix(reason, ": not found") || has("manifest unknown")
	switch {
	case reason == "" || has("pull QPS exceeded"):
		t.cause = Starting
	case absent && !has("no match for platform"): // other nodes may be able to run it
		t.cause = ImageNotFound
	default:
		t.cause, t.unpulled = ImageNotPulled, []string{c.Image}
	}
	return t
}

// afterQuotes drops the start of a pull error, which repeats the image and its URL.
//
// Foreign text: the error is that of containerd.
func afterQuotes(message string) string {
	if _, after, found := strings.CutLast(message, `": `); found {
		return after
	}
	return message
}

// Foreign text: the kubelet uses one reason for different events.
func (c container) last(reason, part string) corev1.Event {
	return last(c.events, func(e corev1.Event) bool { return e.Reason == reason && strings.Contains(e.Message, part) })
}

func last(events []corev1.Event, match func(corev1.Event) bool) corev1.Event {
	for _, e := range slices.Backward(events) {
		if match(e) {
			return e
		}
	}
	return corev1.Event{}
}

func join(first, second string) string {
	if second = strings.TrimSpace(second); second == "" {
		return first
	}
	return first + ": " + second
}
