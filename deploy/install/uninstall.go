package install

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/fields"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/v1alpha1"
	"github.com/refloat-dev/refloat/deploy"
)

// Removal says how much Uninstall removes.
type Removal struct {
	// Namespace must be that of the controller, or empty. Users may take it for the namespace of their plans.
	Namespace string
	// Purge also deletes the CRDs with all their objects, and the admission policies.
	Purge bool
	// AbandonRuns continues although runs are unfinished.
	AbandonRuns bool
}

// Uninstall removes the controller with its accounts and rights.
func (i *Installer) Uninstall(ctx context.Context, r Removal) error {
	objects, err := i.removable(ctx, r)
	if err != nil {
		return err
	}
	if err := i.checkOwners(ctx, objects); err != nil {
		return err
	}
	if err := i.endRuns(ctx, objects, r.AbandonRuns); err != nil {
		return err
	}
	for _, u := range objects {
		if u.GetKind() == kindDefinition && !i.DryRun {
			err = i.removeDefinition(ctx, u)
		} else {
			err = i.remove(ctx, u)
		}
		if err != nil {
			return err
		}
	}
	return nil
}

func (i *Installer) removable(ctx context.Context, r Removal) ([]*unstructured.Unstructured, error) {
	current, err := i.Current(ctx)
	if err != nil {
		return nil, err
	}
	if r.Namespace != "" && r.Namespace != deploy.Namespace && (current == nil || r.Namespace != current.Namespace) {
		return nil, fmt.Errorf("no controller runs in namespace %s. To remove Refloat from the whole cluster, leave out --namespace", r.Namespace)
	}
	objects, err := i.owned(ctx, current)
	if err != nil || r.Purge {
		return objects, err
	}
	parts, err := deploy.Parts()
	return slices.DeleteFunc(without(objects, parts[deploy.PartAPI]), is(kindDefinition)), err
}

// checkOwners refuses to delete the owner of a Cluster, because the garbage collector would delete
// the Cluster next. Refloat sets no such owner, but other tools can.
func (i *Installer) checkOwners(ctx context.Context, objects []*unstructured.Unstructured) error {
	return i.each(ctx, clusterKind, func(cluster *unstructured.Unstructured) error {
		for _, owner := range cluster.GetOwnerReferences() {
			kind := schema.FromAPIVersionAndKind(owner.APIVersion, owner.Kind).GroupKind()
			if slices.ContainsFunc(objects, func(u *unstructured.Unstructured) bool {
				return u.GetUID() == owner.UID || u.GetKind() == kindDefinition && definedBy(u) == kind
			}) {
				return fmt.Errorf("%s would be deleted with its owner, %s %s. Remove that owner reference first; nothing was changed",
					nameOf(cluster), owner.Kind, owner.Name)
			}
		}
		return nil
	})
}

func definedBy(definition *unstructured.Unstructured) schema.GroupKind {
	group, _, _ := unstructured.NestedString(definition.Object, "spec", "group")
	kind, _, _ := unstructured.NestedString(definition.Object, "spec", "names", "kind")
	return schema.GroupKind{Group: group, Kind: kind}
}

// endRuns makes sure that no run is left unfinished. A schedule can start a run at any moment, so it
// checks again after the controller has stopped, and restarts the controller if it finds one.
func (i *Installer) endRuns(ctx context.Context, objects []*unstructured.Unstructured, abandon bool) error {
	if abandon {
		runs, err := i.unfinished(ctx, "")
		for _, run := range runs {
			i.Say("warning: abandoning run " + run + "; check its cluster")
		}
		return err
	}
	n := slices.IndexFunc(objects, is(kindDeployment))
	if err := i.checkIdle(ctx); err != nil || i.DryRun || n < 0 {
		return err
	}
	deployment := objects[n]
	err := i.stop(ctx, deployment)
	if err == nil {
		err = i.checkIdle(ctx)
	}
	if err == nil {
		return nil
	}
	// Restart it also after Ctrl-C.
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), 30*time.Second)
	defer cancel()
	if failed := i.scale(ctx, deployment, replicasOf(deployment)); failed != nil {
		return errors.Join(err, fmt.Errorf("%w. To start the controller: %s", failed, startCommand(deployment)))
	}
	return err
}

func (i *Installer) checkIdle(ctx context.Context) error {
	runs, err := i.unfinished(ctx, "")
	if err != nil || len(runs) == 0 {
		return err
	}
	return fmt.Errorf("runs are not finished: %s. Wait for them or cancel them, or use --abandon-runs; nothing was removed", some(runs))
}

// unfinished returns the runs that still need the controller, except for those in one namespace.
func (i *Installer) unfinished(ctx context.Context, except string) ([]string, error) {
	var names []string
	err := i.each(ctx, v1alpha1.GroupVersion.WithKind("RecoveryRun").GroupKind(), func(run *unstructured.Unstructured) error {
		finishedAt, _, _ := unstructured.NestedString(run.Object, "status", "finishedAt")
		if run.GetNamespace() != except && (finishedAt == "" || slices.ContainsFunc(run.GetFinalizers(), ownFinalizer)) {
			names = append(names, run.GetNamespace()+"/"+run.GetName())
		}
		return nil
	})
	return names, err
}

func ownFinalizer(name string) bool { return strings.HasPrefix(name, v1alpha1.GroupVersion.Group+"/") }

// some joins the first few names.
func some(names []string) string {
	const most = 5
	if len(names) > most {
		return fmt.Sprintf("%s and %d more", strings.Join(names[:most], ", "), len(names)-most)
	}
	return strings.Join(names, ", ")
}

func (i *Installer) scale(ctx context.Context, deployment *unstructured.Unstructured, replicas int64) error {
	patch := client.RawPatch(types.MergePatchType, fmt.Appendf(nil, `{"spec":{"replicas":%d}}`, replicas))
	if err := i.Client.Patch(ctx, deployment.DeepCopy(), patch); err != nil {
		return fmt.Errorf("scale %s to %d: %w", nameOf(deployment), replicas, err)
	}
	return nil
}

// stop scales the controller to zero and waits until its processes have ended.
func (i *Installer) stop(ctx context.Context, deployment *unstructured.Unstructured) error {
	i.Say("stopping the controller")
	if err := i.scale(ctx, deployment, 0); err != nil {
		return err
	}
	labels, _, _ := unstructured.NestedStringMap(deployment.Object, "spec", "selector", "matchLabels")
	return i.await(ctx, corev1.SchemeGroupVersion.WithKind("Pod"), "the pods of the controller to stop",
		func(pods []unstructured.Unstructured) bool { return len(pods) == 0 },
		client.InNamespace(deployment.GetNamespace()), client.MatchingLabels(labels),
		// Evicted pods stay until the Deployment is deleted.
		client.MatchingFieldsSelector{Selector: notEnded})
}

var notEnded = fields.AndSelectors(
	fields.OneTermNotEqualSelector("status.phase", string(corev1.PodFailed)),
	fields.OneTermNotEqualSelector("status.phase", string(corev1.PodSucceeded)))

// removeDefinition deletes a CRD and waits until its objects are gone. It removes Refloat's finalizers
// first, because no controller is left to do that.
func (i *Installer) removeDefinition(ctx context.Context, definition *unstructured.Unstructured) error {
	err := i.each(ctx, definedBy(definition), func(u *unstructured.Unstructured) error {
		if !slices.ContainsFunc(u.GetFinalizers(), ownFinalizer) {
			return nil
		}
		before := client.MergeFromWithOptions(u.DeepCopy(), client.MergeFromWithOptimisticLock{})
		u.SetFinalizers(slices.DeleteFunc(u.GetFinalizers(), ownFinalizer))
		if err := i.Client.Patch(ctx, u, before); client.IgnoreNotFound(err) != nil {
			return fmt.Errorf("remove the finalizer of %s: %w", nameOf(u), err)
		}
		return nil
	})
	if err != nil {
		return err
	}
	if err := i.remove(ctx, definition); err != nil {
		return err
	}
	gone := func(u *unstructured.Unstructured) bool { return u == nil }
	if err := i.awaitObject(ctx, definition, "the deletion of "+nameOf(definition), gone); err != nil {
		return fmt.Errorf("%w. Look for finalizers of other tools, then repeat this command: kubectl get %s -A -o yaml", err, definition.GetName())
	}
	return nil
}
