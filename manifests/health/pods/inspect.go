package pods

import (
	"context"
	"fmt"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/runtime"

	"github.com/refloat-dev/refloat/internal/nested"
	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/cluster"
	"github.com/refloat-dev/refloat/manifests/kinds/workload"
	"github.com/refloat-dev/refloat/manifests/redact"
)

const (
	// timeout limits one inspection.
	timeout   = 20 * time.Second
	maxPods   = 50
	maxEvents = 100
	// maxWhy limits the reason of one pod, in bytes.
	maxWhy = 500
)

// Client reads from a cluster. *cluster.Client implements it.
type Client interface {
	Get(ctx context.Context, r cluster.Resource, namespace, name string) (*unstructured.Unstructured, error)
	ListSome(ctx context.Context, r cluster.Resource, namespace string, o metav1.ListOptions) ([]unstructured.Unstructured, error)
	Log(ctx context.Context, namespace, pod string, o cluster.LogOptions) ([]byte, error)
}

// Inspector reads pods, their events and their logs.
type Inspector struct {
	Client Client
	// Confidential texts do not appear in findings. Nil means no texts.
	Confidential *redact.Texts
}

// Finding describes the pod of a workload with the most serious problem. It is empty if all pods are
// ready.
type Finding struct {
	Cause Cause
	// Why names the pod, the container and the reason.
	Why string
	// Log has the last lines of the container's log, or says why it is not shown.
	Log string
	// OutputShown is true if Why or Log has the output of the container, even if that is empty.
	OutputShown bool
	// Unpulled are the images of the pod with the cause ImageNotPulled, sorted.
	Unpulled []string
	// OwnImage is true if the container waits and the object names its image. Otherwise the pod may be
	// from an earlier version of the object.
	OwnImage bool
}

// Logs selects when Inspect reads the log of a container.
type Logs int

// These are the choices for Logs.
const (
	NoLog Logs = iota
	// LogOfProblem skips a container with the cause Starting.
	LogOfProblem
	AnyLog
)

// After returns a message, followed by the finding.
func (f Finding) After(message string) string {
	for _, part := range []string{f.Why, f.Log} {
		if part != "" && message != "" {
			message += "; "
		}
		message += part
	}
	return message
}

// Selector returns the options that list the pods of an object. It returns false if the object has
// no pods.
func Selector(object manifests.Object) (metav1.ListOptions, bool) {
	o := metav1.ListOptions{Limit: maxPods}
	switch object.GroupKind().String() {
	case "Pod":
		o.FieldSelector = "metadata.name=" + object.GetName()
	case "Job.batch":
		o.LabelSelector = "batch.kubernetes.io/job-name=" + object.GetName()
	case "ReplicationController":
		set, _, _ := unstructured.NestedStringMap(object.Object, "spec", "template", "metadata", "labels")
		o.LabelSelector = labels.Set(set).String()
	case "Deployment.apps", "StatefulSet.apps", "DaemonSet.apps", "ReplicaSet.apps":
		if selector, ok := manifests.ParseSelector(nested.Map(object.Object, "spec", "selector")); ok {
			o.LabelSelector = selector.String()
		}
	}
	return o, o.LabelSelector != "" || o.FieldSelector != ""
}

// Inspect returns why the pods of an object are not ready.
func (in Inspector) Inspect(ctx context.Context, object manifests.Object, logs Logs) (Finding, error) {
	selector, ok := Selector(object)
	if !ok {
		return Finding{}, nil
	}
	ctx, cancel := context.WithTimeout(ctx, timeout)
	defer cancel()
	all, err := list[corev1.Pod](ctx, in.Client, "pods", object.GetNamespace(), selector)
	// A Job deletes its pods when it fails. Other pods that are deleted have a successor.
	all = slices.DeleteFunc(all, func(p corev1.Pod) bool { return fine(&p) || p.DeletionTimestamp != nil && object.GetKind() != "Job" })
	if len(all) == 0 {
		return Finding{}, err
	}
	pod := slices.MaxFunc(all, func(a, b corev1.Pod) int {
		if d := troubleOf(&a, nil).rank() - troubleOf(&b, nil).rank(); d != 0 {
			return d
		}
		return a.CreationTimestamp.Compare(b.CreationTimestamp.Time)
	})
	t := troubleOf(&pod, in.events(ctx, &pod))
	f := in.describe(ctx, &pod, t, logs == AnyLog || logs == LogOfProblem && t.cause != Starting)
	f.OwnImage = hasImage(object, t.image)
	if len(all) > 1 {
		f.Why += fmt.Sprintf(" (and %s)", text.Count(len(all)-1, "other pod"))
	}
	return f, nil
}

func hasImage(object manifests.Object, image string) bool {
	return image != "" && slices.ContainsFunc(workload.Templates(object.Unstructured), func(t map[string]any) bool {
		spec := nested.Map(t, "spec")
		return slices.ContainsFunc(workload.Containers(spec), func(c map[string]any) bool { return c["image"] == image })
	})
}

func (in Inspector) describe(ctx context.Context, pod *corev1.Pod, t trouble, withLog bool) Finding {
	f, why := Finding{Cause: t.cause}, in.Confidential.Scrub(t.why)
	for _, image := range text.Distinct(t.unpulled) {
		f.Unpulled = append(f.Unpulled, in.Confidential.Scrub(image))
	}
	if withLog = withLog && t.container != ""; withLog || t.output != "" {
		secrets, err := in.secretsOf(ctx, pod)
		if err != nil {
			f.Log = "its output is not shown, because " + err.Error()
		} else {
			why, f.OutputShown = join(why, redact.Output(t.output, in.Confidential, secrets)), true
			if withLog {
				f.Log, f.OutputShown = in.log(ctx, pod, t, secrets)
			}
		}
	}
	f.Why = "pod " + pod.Name + ": " + text.Line(redact.Printable(why), maxWhy)
	return f
}

// events returns the events of a pod, with the oldest first. They only add details, so errors are
// ignored.
func (in Inspector) events(ctx context.Context, pod *corev1.Pod) []corev1.Event {
	ofPod := metav1.ListOptions{FieldSelector: "involvedObject.uid=" + string(pod.UID), Limit: maxEvents}
	events, _ := list[corev1.Event](ctx, in.Client, "events", pod.Namespace, ofPod)
	slices.SortStableFunc(events, func(a, b corev1.Event) int { return a.LastTimestamp.Compare(b.LastTimestamp.Time) })
	return events
}

func core(resource string) cluster.Resource {
	return cluster.Resource{Version: "v1", Resource: resource, Namespaced: true}
}

func list[T any](ctx context.Context, c Client, resource, namespace string, o metav1.ListOptions) ([]T, error) {
	items, err := c.ListSome(ctx, core(resource), namespace, o)
	all := make([]T, len(items))
	for i := range items {
		if err := runtime.DefaultUnstructuredConverter.FromUnstructured(items[i].Object, &all[i]); err != nil {
			return nil, fmt.Errorf("read %s: %w", resource, err)
		}
	}
	return all, err
}
