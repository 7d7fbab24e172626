package drain

import (
	"cmp"
	"context"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/wait"
	"k8s.io/client-go/util/retry"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/manifests"
)

// The policy admits dry runs, because the checks of a run may be repeated during its drain. The one exception shows that it applies.
const (
	policy = `
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata: {name: ` + manifests.DrainGuard + `}
spec:
  matchConstraints:
    resourceRules:
      - {apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [persistentvolumeclaims]}
      - {apiGroups: [""], apiVersions: [v1], operations: [CREATE, UPDATE], resources: [services]}
      - {apiGroups: [networking.k8s.io], apiVersions: [v1], operations: [CREATE], resources: [ingresses]}
      - {apiGroups: [gateway.networking.k8s.io], apiVersions: ["*"], operations: [CREATE], resources: [gateways]}
  validations:
    - expression: >-
        request.dryRun && request.namespace + '/' + object.metadata.name != 'kube-system/` + manifests.DrainGuard + `' ||
        request.kind.kind == 'Service' && (object.spec.type != 'LoadBalancer' || oldObject != null && oldObject.spec.type == 'LoadBalancer')
      message: Refloat is about to delete this cluster, so it admits no new volume or load balancer
`
	binding = `
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata: {name: ` + manifests.DrainGuard + `}
spec: {policyName: ` + manifests.DrainGuard + `, validationActions: [Deny]}
`
)

// An API server reloads its policies each second. No event reports that, so the drain has to poll.
const probeEvery, probeFor = 100 * time.Millisecond, 5 * time.Second

// addGuard keeps operators from creating again what the drain deletes, and waits until the API server applies that.
func (c Client) addGuard(ctx context.Context) error {
	api, o := c.Kubernetes.AdmissionregistrationV1(), metav1.PatchOptions{FieldManager: manager, Force: new(true)}
	mayPass := func(err error) bool {
		return ctx.Err() == nil && !apierrors.IsForbidden(err) && !apierrors.IsNotFound(err)
	}
	err := retry.OnError(retry.DefaultBackoff, mayPass, func() error {
		_, err := api.ValidatingAdmissionPolicies().Patch(ctx, manifests.DrainGuard, types.ApplyPatchType, []byte(policy), o)
		if err == nil {
			_, err = api.ValidatingAdmissionPolicyBindings().Patch(ctx, manifests.DrainGuard, types.ApplyPatchType, []byte(binding), o)
		}
		return err
	})
	if err == nil {
		_ = wait.PollUntilContextTimeout(ctx, probeEvery, probeFor, false, c.isGuarded) // the ledger shows what comes back
	}
	return err
}

// Foreign text: only its message shows which policy has refused a request.
func (c Client) isGuarded(ctx context.Context) (bool, error) {
	probe := &corev1.PersistentVolumeClaim{Name: manifests.DrainGuard}
	probe.Spec.AccessModes = []corev1.PersistentVolumeAccessMode{corev1.ReadWriteOnce}
	probe.Spec.Resources.Requests = corev1.ResourceList{corev1.ResourceStorage: resource.MustParse("1Gi")}
	claims := c.Kubernetes.CoreV1().PersistentVolumeClaims(metav1.NamespaceSystem)
	_, err := claims.Create(ctx, probe, metav1.CreateOptions{DryRun: []string{metav1.DryRunAll}})
	return err != nil && strings.Contains(err.Error(), "Refloat is about to delete"), nil
}

func (c Client) removeGuard(ctx context.Context) error {
	api := c.Kubernetes.AdmissionregistrationV1()
	return cmp.Or(
		client.IgnoreNotFound(api.ValidatingAdmissionPolicyBindings().Delete(ctx, manifests.DrainGuard, metav1.DeleteOptions{})),
		client.IgnoreNotFound(api.ValidatingAdmissionPolicies().Delete(ctx, manifests.DrainGuard, metav1.DeleteOptions{})),
	)
}
