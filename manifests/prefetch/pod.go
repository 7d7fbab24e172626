package prefetch

import (
	"cmp"
	"slices"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
)

const (
	// Label marks prefetch pods.
	Label      = "refloat.dev/prefetch"
	namePrefix = "refloat-prefetch-"
	container  = "prefetch"
	// command cannot exist in any image, because the container runtime provides /dev/null.
	command = "/dev/null/refloat-prefetch"
	// deadlineSeconds ends a pod whose pull hangs, also if no controller is left to delete it.
	deadlineSeconds = 600
)

// podFor returns the pod that makes a node pull an image.
func podFor(p pull, node types.UID) *corev1.Pod {
	return &corev1.Pod{
		TypeMeta: metav1.TypeMeta{APIVersion: "v1", Kind: "Pod"},
		ObjectMeta: metav1.ObjectMeta{
			Namespace: p.of.home(), GenerateName: namePrefix,
			Labels:      map[string]string{Label: "true", "sidecar.istio.io/inject": "false"},
			Annotations: map[string]string{"linkerd.io/inject": "disabled", "cluster-autoscaler.kubernetes.io/safe-to-evict": "true"},
			// With an owner, the pod is neither an extra object for a verification nor a loss.
			OwnerReferences: []metav1.OwnerReference{{APIVersion: "v1", Kind: "Node", Name: p.node, UID: node}},
		},
		Spec: corev1.PodSpec{
			// The pod bypasses the scheduler, so it cannot preempt pods or make an autoscaler add nodes.
			NodeName: p.node, Tolerations: p.of.template.Spec.Tolerations, ImagePullSecrets: p.of.secrets,
			RestartPolicy: corev1.RestartPolicyNever, ActiveDeadlineSeconds: new(int64(deadlineSeconds)), TerminationGracePeriodSeconds: new(int64(0)),
			AutomountServiceAccountToken: new(false), EnableServiceLinks: new(false),
			SecurityContext: &corev1.PodSecurityContext{
				RunAsNonRoot: new(true), RunAsUser: new(int64(65535)), SeccompProfile: &corev1.SeccompProfile{Type: corev1.SeccompProfileTypeRuntimeDefault},
			},
			Containers: []corev1.Container{{
				Name: container, Image: p.image, ImagePullPolicy: corev1.PullIfNotPresent, Command: []string{command},
				// Explicit zeros keep a LimitRange from adding requests, which other pods would lack.
				Resources: corev1.ResourceRequirements{Requests: resources("0", "0"), Limits: resources("1", "64Mi")},
				SecurityContext: &corev1.SecurityContext{
					AllowPrivilegeEscalation: new(false), ReadOnlyRootFilesystem: new(true), Capabilities: &corev1.Capabilities{Drop: []corev1.Capability{"ALL"}},
				},
			}},
		},
	}
}

func resources(cpu, memory string) corev1.ResourceList {
	return corev1.ResourceList{corev1.ResourceCPU: resource.MustParse(cpu), corev1.ResourceMemory: resource.MustParse(memory)}
}

// own reports whether a pod comes from podFor. The label alone is not enough to delete a pod.
func own(p *corev1.Pod) bool {
	return p.Labels[Label] != "" && p.GenerateName == namePrefix &&
		slices.ContainsFunc(p.Spec.Containers, func(c corev1.Container) bool { return slices.Equal(c.Command, []string{command}) })
}

// outcome reports whether a prefetch pod has done all it can. failure is empty if the node has the
// image.
func outcome(p *corev1.Pod) (finished bool, failure string) {
	for _, c := range p.Status.ContainerStatuses {
		switch waiting := c.State.Waiting; {
		case c.Name != container:
		case c.ImageID != "" || c.ContainerID != "":
			return true, ""
		case waiting == nil || starting(c):
		case waiting.Reason == "CreateContainerError": // CRI-O looks for the command before it creates a container
			return true, ""
		default:
			return true, cmp.Or(waiting.Reason, "unknown reason")
		}
	}
	if p.Status.Phase == corev1.PodFailed {
		return true, cmp.Or(p.Status.Reason, "the pod failed")
	}
	return false, ""
}

// pulling reports whether a pod may be pulling an image, or is about to.
func pulling(p *corev1.Pod) bool {
	if p.Status.Phase != corev1.PodPending || p.DeletionTimestamp != nil {
		return false
	}
	if p.Spec.NodeName == "" {
		return !slices.ContainsFunc(p.Status.Conditions, func(c corev1.PodCondition) bool {
			return c.Type == corev1.PodScheduled && c.Status == corev1.ConditionFalse
		})
	}
	for i, c := range p.Status.InitContainerStatuses {
		succeeded := c.State.Terminated != nil && c.State.Terminated.ExitCode == 0
		sidecar := i < len(p.Spec.InitContainers) && p.Spec.InitContainers[i].RestartPolicy != nil && c.State.Running != nil
		if !succeeded && !sidecar {
			return starting(c) // the other containers wait for this one
		}
	}
	return len(p.Status.ContainerStatuses) == 0 || slices.ContainsFunc(p.Status.ContainerStatuses, starting)
}

func starting(c corev1.ContainerStatus) bool {
	w := c.State.Waiting
	return w != nil && (w.Reason == "ContainerCreating" || w.Reason == "PodInitializing")
}
