package install

import (
	"cmp"
	"context"
	"fmt"
	"slices"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/sets"
	"k8s.io/client-go/util/csaupgrade"
	"k8s.io/client-go/util/retry"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/v1alpha1"
	"github.com/refloat-dev/refloat/deploy"
)

var (
	clusterKind   = schema.GroupKind{Group: "cluster.x-k8s.io", Kind: "Cluster"}
	openShiftKind = schema.GroupKind{Group: "security.openshift.io", Kind: "SecurityContextConstraints"}
)

// Request is the installation that a user asks for.
type Request struct {
	Installation
	// AllowDowngrade replaces the CRDs of a later version, which drops their new fields.
	AllowDowngrade bool
}

// step is an object with its change: created, configured, or "" for none.
type step struct {
	object *unstructured.Unstructured
	change string
}

// Apply changes the current installation, which may be nil, into the requested one. The API server
// checks all objects before the first one is changed.
func (i *Installer) Apply(ctx context.Context, current *Installation, r Request) error {
	_, err := i.Client.RESTMapper().RESTMapping(openShiftKind)
	if err != nil && !meta.IsNoMatchError(err) {
		return fmt.Errorf("check whether the cluster is OpenShift: %w", err)
	}
	r.OpenShift, r.Namespace = r.OpenShift || err == nil, cmp.Or(r.Namespace, deploy.Namespace)
	objects, err := deploy.Objects(r.Options)
	if err != nil {
		return err
	}
	steps, err := i.prepare(ctx, current, r, objects)
	if err != nil {
		return fmt.Errorf("%w; nothing was changed", err)
	}
	owned, err := i.owned(ctx, current)
	if err != nil {
		return err
	}
	for _, s := range steps {
		if err := i.apply(ctx, s); err != nil {
			return err
		}
	}
	if err := i.awaitController(ctx, last(objects)); err != nil {
		return err
	}
	// The old controller needed its rights until now. A CRD stays, because it has the data of users.
	return i.remove(ctx, slices.DeleteFunc(without(owned, objects), is(kindDefinition))...)
}

// prepare completes the objects and checks them with dry runs.
func (i *Installer) prepare(ctx context.Context, current *Installation, r Request, objects []*unstructured.Unstructured) ([]step, error) {
	if err := i.checkNamespaces(ctx, current, r); err != nil {
		return nil, err
	}
	if err := i.checkCluster(ctx, current, r.WatchNamespace); err != nil {
		return nil, err
	}
	objects, err := i.checkClaim(ctx, objects)
	if err != nil {
		return nil, err
	}
	steps := make([]step, len(objects))
	for n, u := range objects {
		live, err := i.get(ctx, u)
		if err != nil {
			return nil, err
		}
		if err := complete(u, live, r); err != nil {
			return nil, err
		}
		change, err := i.preview(ctx, u, live)
		if err != nil {
			return nil, err
		}
		steps[n] = step{u, change}
	}
	return steps, nil
}

func (i *Installer) checkNamespaces(ctx context.Context, current *Installation, r Request) error {
	if current != nil && current.Namespace != r.Namespace {
		return fmt.Errorf("the controller runs in namespace %s, and its volume cannot move to %s. Leave out --namespace, or uninstall first", current.Namespace, r.Namespace)
	}
	shared := r.Namespace == metav1.NamespaceDefault || r.Namespace == r.WatchNamespace
	if current == nil && !shared && r.Namespace != deploy.Namespace {
		err := i.each(ctx, v1alpha1.GroupVersion.WithKind("RecoveryPlan").GroupKind(), func(plan *unstructured.Unstructured) error {
			shared = shared || plan.GetNamespace() == r.Namespace
			return nil
		})
		if err != nil {
			return err
		}
	}
	if shared && r.Namespace != deploy.Namespace {
		return fmt.Errorf("the controller needs a namespace of its own, because any user who can create pods in %s could act as it. Leave out --namespace, or name another one", r.Namespace)
	}
	for _, namespace := range []string{r.Namespace, r.WatchNamespace} {
		if namespace == "" || namespace == deploy.Namespace && namespace == r.Namespace { // the installation creates it
			continue
		}
		live, err := i.get(ctx, reference(corev1.SchemeGroupVersion.WithKind(kindNamespace), "", namespace))
		if live == nil {
			return cmp.Or(err, fmt.Errorf("namespace %s does not exist, so create it first", namespace))
		}
	}
	return nil
}

func (i *Installer) checkCluster(ctx context.Context, current *Installation, namespace string) error {
	if _, err := i.Client.RESTMapper().RESTMapping(clusterKind); meta.IsNoMatchError(err) {
		i.Say("warning: Cluster API is not installed on this cluster, and the controller needs it")
	}
	if namespace == "" || current != nil && current.WatchNamespace == namespace {
		return nil
	}
	runs, err := i.unfinished(ctx, namespace)
	if err == nil && len(runs) > 0 {
		return fmt.Errorf("the controller would abandon runs outside of namespace %s: %s", namespace, some(runs))
	}
	return err
}

// complete adds the marks of the installer to an object, and the settings that an upgrade keeps.
func complete(u, live *unstructured.Unstructured, r Request) error {
	if err := unstructured.SetNestedField(u.Object, "refloat", "metadata", "labels", managedByLabel); err != nil {
		return err
	}
	if u.GetKind() != kindDefinition && u.GetKind() != kindDeployment {
		return nil
	}
	if err := unstructured.SetNestedField(u.Object, r.Version, "metadata", "annotations", versionAnnotation); err != nil || live == nil {
		return err
	}
	if installed := live.GetAnnotations()[versionAnnotation]; older(r.Version, installed) && !r.AllowDowngrade {
		return fmt.Errorf("the cluster has Refloat %s, and %s would drop newer fields from plans and runs. Use a newer refloat, or --allow-downgrade", installed, r.Version)
	}
	if u.GetKind() == kindDeployment {
		return keepTuning(u, live)
	}
	return nil
}

// preview returns the change that applying an object would make.
func (i *Installer) preview(ctx context.Context, u, live *unstructured.Unstructured) (string, error) {
	result, err := i.send(ctx, u, client.DryRunAll)
	switch {
	case meta.IsNoMatchError(err):
		return "", fmt.Errorf("this version of Kubernetes has no %s in %s", u.GetKind(), u.GetAPIVersion())
	case live == nil && (err == nil || apierrors.IsNotFound(err)): // an earlier step creates its namespace or role
		return "created", nil
	case err != nil:
		return "", err
	case equality.Semantic.DeepEqual(content(result), content(live)):
		return "", nil
	}
	return "configured", nil
}

// content returns the fields of an object that its author sets.
func content(u *unstructured.Unstructured) map[string]any {
	fields := u.DeepCopy().Object
	fields["metadata"] = []map[string]string{u.GetLabels(), u.GetAnnotations()}
	delete(fields, "status")
	return fields
}

func (i *Installer) send(ctx context.Context, u *unstructured.Unstructured, options ...client.ApplyOption) (*unstructured.Unstructured, error) {
	result := u.DeepCopy()
	options = append(options, client.FieldOwner(fieldManager), client.ForceOwnership)
	if err := i.Client.Apply(ctx, client.ApplyConfigurationFromUnstructured(result), options...); err != nil {
		return nil, fmt.Errorf("apply %s: %w", nameOf(u), err)
	}
	return result, nil
}

func (i *Installer) apply(ctx context.Context, s step) error {
	if s.change == "" {
		return nil
	}
	if !i.DryRun {
		if err := i.takeOver(ctx, s.object); err != nil {
			return err
		}
		if _, err := i.send(ctx, s.object); err != nil {
			return err
		}
	}
	i.Changed(nameOf(s.object), s.change)
	if i.DryRun || s.object.GetKind() != kindDefinition {
		return nil
	}
	return i.awaitObject(ctx, s.object, nameOf(s.object)+" to be established", established)
}

// takeOver makes the installer the manager of the fields that kubectl apply set. Otherwise a policy
// would keep the variables and conditions of an earlier version, and approvals would not count. Other
// kinds keep the fields that users added.
func (i *Installer) takeOver(ctx context.Context, u *unstructured.Unstructured) error {
	if u.GroupVersionKind().Group != "admissionregistration.k8s.io" {
		return nil
	}
	return retry.RetryOnConflict(retry.DefaultRetry, func() error {
		live, err := i.get(ctx, u)
		if live == nil {
			return err
		}
		patch, err := csaupgrade.UpgradeManagedFieldsPatch(live, sets.New("kubectl-client-side-apply"), fieldManager)
		if err == nil && patch != nil {
			err = i.Client.Patch(ctx, live, client.RawPatch(types.JSONPatchType, patch))
		}
		if err != nil {
			return fmt.Errorf("take over %s from kubectl: %w", nameOf(u), err)
		}
		return nil
	})
}

func (i *Installer) awaitController(ctx context.Context, deployment *unstructured.Unstructured) error {
	if replicas, found, _ := unstructured.NestedInt64(deployment.Object, "spec", "replicas"); found && replicas == 0 {
		i.Say("warning: the controller stays stopped. To start it: " + startCommand(deployment))
	}
	if i.DryRun {
		return nil
	}
	i.Say("waiting for the controller to be ready")
	if err := i.awaitObject(ctx, deployment, "the controller", rolledOut); err != nil {
		return fmt.Errorf("%w. Look at its pods and its volume, then repeat this command: kubectl -n %s describe pods,pvc", err, deployment.GetNamespace())
	}
	return nil
}

func startCommand(deployment *unstructured.Unstructured) string {
	return "kubectl -n " + deployment.GetNamespace() + " scale deployment " + deployment.GetName() + " --replicas=1"
}

func established(definition *unstructured.Unstructured) bool {
	if definition == nil {
		return false
	}
	conditions, _, _ := unstructured.NestedSlice(definition.Object, "status", "conditions")
	return slices.ContainsFunc(conditions, func(c any) bool {
		condition, _ := c.(map[string]any)
		return condition["type"] == "Established" && condition["status"] == "True"
	})
}

// rolledOut reports whether all pods of a Deployment are of its current template, and available.
func rolledOut(deployment *unstructured.Unstructured) bool {
	if deployment == nil {
		return false
	}
	status := func(field string) int64 {
		n, _, _ := unstructured.NestedInt64(deployment.Object, "status", field)
		return n
	}
	want := replicasOf(deployment)
	return status("observedGeneration") >= deployment.GetGeneration() &&
		status("replicas") == want && status("updatedReplicas") == want && status("availableReplicas") == want
}
