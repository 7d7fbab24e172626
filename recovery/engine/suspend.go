package engine

import (
	"context"
	"errors"
	"fmt"

	jsonpatch "github.com/evanphx/json-patch/v5"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/dynamic"
	"k8s.io/client-go/util/retry"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/cluster"
	"github.com/refloat-dev/refloat/manifests/drill"
	"github.com/refloat-dev/refloat/manifests/kinds"
)

const (
	// suspendManager writes the patches. By its prefix, the check for losses knows that no user made them.
	suspendManager = manifests.FieldManager + "-suspend"
	// suspendRounds limits how often Suspend looks at the cluster.
	suspendRounds = 5
)

// Suspend implements Engine. A definition that still runs may create or resume another one, so it ends only after
// a round without a change.
func (*engine) Suspend(ctx context.Context, target Target) error {
	var last manifests.ID
	for range suspendRounds {
		last = manifests.ID{}
		err := patchGitOps(ctx, target, drill.SuspendPatch, func(id manifests.ID) { last = id })
		if err != nil || last == (manifests.ID{}) {
			return err
		}
	}
	return fmt.Errorf("suspend %s: another controller keeps resuming it", last)
}

// Resume implements Engine.
func (*engine) Resume(ctx context.Context, target Target, resumed func(manifests.ID)) error {
	return patchGitOps(ctx, target, drill.ResumePatch, resumed)
}

// patcher returns a JSON merge patch for an object; nil for none.
type patcher func(*unstructured.Unstructured) ([]byte, error)

// patchGitOps patches the objects of all kinds that can be suspended.
func patchGitOps(ctx context.Context, target Target, patchOf patcher, patched func(manifests.ID)) error {
	if err := target.Guard(ctx); err != nil {
		return err
	}
	reader, err := cluster.New(target.Config)
	if err != nil {
		return err
	}
	defer reader.Close()
	writer, err := dynamic.NewForConfig(target.Config)
	if err != nil {
		return err
	}
	served := &cluster.Kinds{}
	if err := reader.Discover(ctx, served); err != nil {
		if _, aggregated := errors.AsType[*cluster.PartialError](err); !aggregated { // the kinds in question are CRDs
			return err
		}
	}
	for _, r := range served.Preferred() {
		if kinds.Of(r.GroupVersionKind().GroupKind()).Suspend == nil {
			continue
		}
		_, err := reader.List(ctx, r, func(u *unstructured.Unstructured) error {
			changed, err := patchOne(ctx, writer.Resource(r.GroupVersionResource).Namespace(u.GetNamespace()), u, patchOf)
			if changed {
				patched(manifests.IDOf(u))
			}
			return client.IgnoreNotFound(err)
		})
		if err != nil {
			return fmt.Errorf("patch %s: %w", r, err)
		}
	}
	return nil
}

// patchOne patches only the version that the patch was made for. A definition that was resumed a moment ago may
// have applied a newer commit to the object, which an old patch would undo.
func patchOne(ctx context.Context, objects dynamic.ResourceInterface, u *unstructured.Unstructured, patchOf patcher) (bool, error) {
	name, changed := u.GetName(), false
	err := retry.RetryOnConflict(retry.DefaultRetry, func() (err error) {
		if u == nil {
			if u, err = objects.Get(ctx, name, metav1.GetOptions{}); err != nil {
				return err
			}
		}
		patch, err := patchOf(u)
		if patch == nil {
			return err
		}
		version := fmt.Appendf(nil, `{"metadata":{"resourceVersion":%q}}`, u.GetResourceVersion())
		if patch, err = jsonpatch.MergeMergePatches(patch, version); err != nil {
			return err
		}
		u = nil
		_, err = objects.Patch(ctx, name, types.MergePatchType, patch, metav1.PatchOptions{FieldManager: suspendManager})
		changed = err == nil
		return err
	})
	return changed, err
}
