package drain

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/utils/ptr"

	"github.com/refloat-dev/refloat/api/keys"
	"github.com/refloat-dev/refloat/api/v1beta1"
)

const (
	kindDeployment  = "Deployment"
	kindStatefulSet = "StatefulSet"
	kindService     = "Service"
	kindIngress     = "Ingress"
	kindGateway     = "Gateway"
	kindClaim       = "PersistentVolumeClaim"
	kindVolume      = "PersistentVolume"
	kindPod         = "Pod"
	kindNamespace   = "Namespace"
)

// Ref identifies one object of the cluster, at the version that was read.
type Ref struct {
	Kind, Namespace, Name string
	UID                   types.UID
	Version               string
	// Replicas is the number of replicas of a workload.
	Replicas int32
	// Resource is only set for custom objects.
	Resource schema.GroupVersionResource
	// DeadlineAnnotation is only set for machines that can be hurried.
	DeadlineAnnotation string
}

func (r Ref) String() string {
	if r.Namespace == "" {
		return r.Kind + " " + r.Name
	}
	return r.Kind + " " + r.Namespace + "/" + r.Name
}

func refTo(kind string, o metav1.Object) Ref {
	return Ref{Kind: kind, Namespace: o.GetNamespace(), Name: o.GetName(), UID: o.GetUID(), Version: o.GetResourceVersion()}
}

// Step is what to do next. An empty step means that the drain is complete.
type Step struct {
	// Stop lists workloads to scale to zero.
	Stop []Ref
	// Hurry lists machines that must no longer wait for their pods.
	Hurry []Ref
	// Delete lists objects to delete.
	Delete []Ref
	// Awaited lists objects that must be deleted, or have no pods any more, before the next step.
	Awaited []Ref
}

// Done reports whether nothing is left to do.
func (s Step) Done() bool { return len(s.Stop)+len(s.Hurry)+len(s.Delete)+len(s.Awaited) == 0 }

// shares are the parts of the time limit, in percent, after which a step no longer blocks the next
// one. The steps are GitOps controllers, addresses, volumes and cloud resources. Machines have the
// rest.
var shares = [...]int{20, 45, 65, 85}

// Next returns the next step of a drain. It ignores objects that are newer than newest, by the
// cluster's clock. late is the number of steps that used up their time. They continue after all
// other steps.
func Next(c Contents, newest time.Time, m Mandate, late int) Step {
	all := []Step{quiesce(c), release(c, newest), empty(c, newest), resources(c, newest, m), machines(c, newest)}
	for _, step := range slices.Concat(all[late:], all[:late]) {
		if !step.Done() {
			return step
		}
	}
	return Step{}
}

// late returns how many steps have used up their share of the limit.
func late(limit, left time.Duration) int {
	n := 0
	for _, share := range shares {
		if limit > 0 && limit-left >= limit*time.Duration(share)/100 {
			n++
		}
	}
	return n
}

// quiesce stops the controllers that recreate objects from Git, one kind after the other.
func quiesce(c Contents) Step {
	steps := make([]Step, len(makers))
	for _, w := range workloads(c) {
		i := rank(w.Namespace, w.labels)
		switch {
		case i < 0:
		case w.Replicas > 0:
			steps[i].Stop = append(steps[i].Stop, w.Ref)
		case w.running:
			steps[i].Awaited = append(steps[i].Awaited, w.Ref)
		}
	}
	for _, step := range steps {
		if !step.Done() {
			return step
		}
	}
	return Step{}
}

type workload struct {
	Ref
	labels  map[string]string
	running bool
	before  string
}

func workloads(c Contents) []workload {
	var out []workload
	add := func(ref Ref, o metav1.Object, wanted *int32, running int32) {
		ref.Replicas = ptr.Deref(wanted, 1) // the default of the API server
		before := o.GetAnnotations()[keys.AnnotationReplicasBeforeTeardown]
		out = append(out, workload{Ref: ref, labels: o.GetLabels(), running: running > 0, before: before})
	}
	for i := range c.Deployments {
		d := &c.Deployments[i]
		add(refTo(kindDeployment, d), d, d.Spec.Replicas, d.Status.Replicas)
	}
	for i := range c.StatefulSets {
		s := &c.StatefulSets[i]
		add(refTo(kindStatefulSet, s), s, s.Spec.Replicas, s.Status.Replicas)
	}
	return out
}

func release(c Contents, newest time.Time) Step {
	var step Step
	for _, held := range addresses(c) {
		step.add(held.Ref, held.meta, newest)
	}
	return step
}

// add adds an object to delete, unless it is too new.
func (s *Step) add(ref Ref, o metav1.Object, newest time.Time) {
	switch {
	case o.GetCreationTimestamp().After(newest):
	case o.GetDeletionTimestamp() == nil:
		s.Delete = append(s.Delete, ref)
	default:
		s.Awaited = append(s.Awaited, ref)
	}
}

// empty deletes claims whose volumes are deleted with them, and the pods that use them.
func empty(c Contents, newest time.Time) Step {
	var step Step
	gone := map[types.NamespacedName]bool{}
	for _, claim := range disposable(c) {
		step.add(refTo(kindClaim, claim), claim, newest)
		if !claim.CreationTimestamp.After(newest) {
			gone[types.NamespacedName{Namespace: claim.Namespace, Name: claim.Name}] = true
		}
	}
	step.Awaited = append(step.Awaited, releasing(c)...)
	if len(step.Delete) > 0 {
		return step // claims first, so that no new pod is scheduled that uses one of them
	}
	step.Delete = users(c, gone)
	return step
}

// releasing returns the volumes that their driver is about to delete. A claim disappears first, and its volume stays
// Bound until the controller manager has noticed that.
func releasing(c Contents) (volumes []Ref) {
	exists := map[types.UID]bool{}
	for i := range c.Claims {
		exists[c.Claims[i].UID] = true
	}
	for i := range c.Volumes {
		v := &c.Volumes[i]
		claimGone := v.Status.Phase == corev1.VolumeBound && v.Spec.ClaimRef != nil && !exists[v.Spec.ClaimRef.UID]
		unclaimed := v.Status.Phase == corev1.VolumeReleased || claimGone
		reclaimed := unclaimed && v.Spec.PersistentVolumeReclaimPolicy == corev1.PersistentVolumeReclaimDelete
		if handle(v) != "" && (v.DeletionTimestamp != nil || reclaimed) {
			volumes = append(volumes, refTo(kindVolume, v))
		}
	}
	return volumes
}

// users returns the pods that hold the claims. Their successors get no node, because the claims are being deleted, and the
// guard admits no new ones.
func users(c Contents, claims map[types.NamespacedName]bool) (pods []Ref) {
	for i := range c.Pods {
		pod := &c.Pods[i]
		ended := pod.Status.Phase == corev1.PodSucceeded || pod.Status.Phase == corev1.PodFailed
		if uses(pod, claims) && !ended && pod.DeletionTimestamp == nil && pod.Spec.NodeName != "" {
			pods = append(pods, refTo(kindPod, pod))
		}
	}
	return pods
}

func uses(pod *corev1.Pod, claims map[types.NamespacedName]bool) bool {
	return slices.ContainsFunc(pod.Spec.Volumes, func(v corev1.Volume) bool {
		switch {
		case v.PersistentVolumeClaim != nil:
			return claims[types.NamespacedName{Namespace: pod.Namespace, Name: v.PersistentVolumeClaim.ClaimName}]
		case v.Ephemeral != nil:
			return claims[types.NamespacedName{Namespace: pod.Namespace, Name: pod.Name + "-" + v.Name}]
		}
		return false
	})
}

// disposable returns the claims whose external volume is deleted with them. A volume on a node is
// deleted with the node.
func disposable(c Contents) []*corev1.PersistentVolumeClaim {
	deleted := map[types.UID]bool{}
	for i := range c.Volumes {
		v := &c.Volumes[i]
		if v.Spec.ClaimRef != nil && v.Spec.PersistentVolumeReclaimPolicy == corev1.PersistentVolumeReclaimDelete && handle(v) != "" {
			deleted[v.Spec.ClaimRef.UID] = true
		}
	}
	var out []*corev1.PersistentVolumeClaim
	for i := range c.Claims {
		if deleted[c.Claims[i].UID] {
			out = append(out, &c.Claims[i])
		}
	}
	return out
}

func (s Step) waiting() (reason, what string) {
	awaited := slices.Concat(s.Awaited, s.Delete, s.Hurry, s.Stop)
	slices.SortFunc(awaited, func(a, b Ref) int { return cmp.Compare(a.String(), b.String()) })
	const enough = 3
	reason = v1beta1.ReasonStopping
	var names []string
	for _, ref := range awaited[:min(len(awaited), enough)] {
		if ref.Kind == kindDeployment || ref.Kind == kindStatefulSet {
			names = append(names, ref.String()+" to stop")
		} else {
			reason, names = v1beta1.ReasonReleasing, append(names, ref.String()+" to be released")
		}
	}
	if len(awaited) > enough {
		names = append(names, fmt.Sprintf("%d more", len(awaited)-enough))
	}
	return reason, strings.Join(names, ", ")
}
