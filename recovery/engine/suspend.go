package engine

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"time"

	jsonpatch "github.com/evanphx/json-patch/v5"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/dynamic"
	"k8s.io/client-go/util/retry"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/internal/nested"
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
	// fetchLimit limits the wait for the sources of one kind.
	fetchLimit      = 2 * time.Minute
	fluxSourceGroup = "source.toolkit.fluxcd.io"
)

// Suspend implements Engine. A definition that still runs may create or resume another one, so it ends only after
// a round without a change.
func (*engine) Suspend(ctx context.Context, target Target) error {
	g, err := openGitOps(ctx, target)
	if err != nil {
		return err
	}
	defer g.reader.Close()
	var last manifests.ID
	for range suspendRounds {
		last = manifests.ID{}
		for _, r := range g.resources {
			if err := g.patch(ctx, r, drill.SuspendPatch, func(id manifests.ID) { last = id }); err != nil {
				return err
			}
		}
		if last == (manifests.ID{}) {
			return nil
		}
	}
	return fmt.Errorf("suspend %s: another controller keeps resuming it", last)
}

// Resume implements Engine. A source that ran before its suspension still has the artifact of the bad commit, so its
// consumers wait until it has fetched again.
func (*engine) Resume(ctx context.Context, target Target, resumed func(manifests.ID)) error {
	g, err := openGitOps(ctx, target)
	if err != nil {
		return err
	}
	defer g.reader.Close()
	for _, r := range g.resources {
		if err := g.patch(ctx, r, drill.ResumePatch, resumed); err != nil {
			return err
		}
		if r.Group != fluxSourceGroup {
			continue
		}
		if err := g.awaitFetch(ctx, r); err != nil {
			return err
		}
	}
	return nil
}

// gitOps reaches the objects of a cluster that can be suspended.
type gitOps struct {
	reader *cluster.Client
	writer dynamic.Interface
	// resources are in the order in which a commit reaches them.
	resources []cluster.Resource
}

func openGitOps(ctx context.Context, target Target) (g gitOps, err error) {
	if err := target.Guard(ctx); err != nil {
		return g, err
	}
	if g.writer, err = dynamic.NewForConfig(target.Config); err != nil {
		return g, err
	}
	if g.reader, err = cluster.New(target.Config); err != nil {
		return g, err
	}
	served := &cluster.Kinds{}
	err = g.reader.Discover(ctx, served)
	if _, aggregated := errors.AsType[*cluster.PartialError](err); err != nil && !aggregated { // the kinds in question are CRDs
		g.reader.Close()
		return g, err
	}
	g.resources = slices.DeleteFunc(served.Preferred(), func(r cluster.Resource) bool {
		return kinds.Of(r.GroupVersionKind().GroupKind()).Suspend == nil
	})
	slices.SortStableFunc(g.resources, func(a, b cluster.Resource) int { return stageOf(a) - stageOf(b) })
	return g, nil
}

// stageOf puts the sources of Flux first, and among them the charts last, because these read other sources.
func stageOf(r cluster.Resource) int {
	switch {
	case r.Group != fluxSourceGroup:
		return 2
	case r.Kind == "HelmChart":
		return 1
	}
	return 0
}

// patcher returns a JSON merge patch for an object; nil for none.
type patcher func(*unstructured.Unstructured) ([]byte, error)

func (g gitOps) patch(ctx context.Context, r cluster.Resource, patchOf patcher, patched func(manifests.ID)) error {
	_, err := g.reader.List(ctx, r, func(u *unstructured.Unstructured) error {
		changed, err := patchOne(ctx, g.writer.Resource(r.GroupVersionResource).Namespace(u.GetNamespace()), u, patchOf)
		if changed {
			patched(manifests.IDOf(u))
		}
		return client.IgnoreNotFound(err)
	})
	if err != nil {
		return fmt.Errorf("patch %s: %w", r, err)
	}
	return nil
}

// awaitFetch waits until no source of a kind has an old artifact.
func (g gitOps) awaitFetch(ctx context.Context, r cluster.Resource) error {
	ctx, cancel := context.WithTimeout(ctx, fetchLimit)
	defer cancel()
	old := map[manifests.ID]bool{}
	note := func(u *unstructured.Unstructured, deleted bool) {
		delete(old, manifests.IDOf(u))
		if !deleted && hasOldArtifact(u) {
			old[manifests.IDOf(u)] = true
		}
	}
	version, err := g.reader.List(ctx, r, func(u *unstructured.Unstructured) error {
		note(u, false)
		return nil
	})
	if err != nil || len(old) == 0 {
		return err
	}
	err = g.reader.Follow(ctx, r, version, func(u *unstructured.Unstructured, deleted bool) error {
		if note(u, deleted); len(old) == 0 {
			cancel()
		}
		return nil
	}, func(any) error { return errors.New("internal error in Refloat") })
	if len(old) == 0 {
		return nil
	}
	first := slices.MinFunc(slices.Collect(maps.Keys(old)), manifests.ID.Compare)
	return fmt.Errorf("%s has not fetched again, so the definitions stay suspended; see its status: %w", first, cmp.Or(err, ctx.Err()))
}

// hasOldArtifact reports whether a running source offers an artifact that it may have fetched before its suspension.
func hasOldArtifact(u *unstructured.Unstructured) bool {
	status := nested.Map(u.Object, "status")
	if status["artifact"] == nil || nested.Bool(u.Object, "spec", "suspend") {
		return false
	}
	isReady := func(c map[string]any) bool { return c["type"] == "Ready" && c["status"] == "True" }
	return status["observedGeneration"] != u.GetGeneration() || !slices.ContainsFunc(nested.Maps(status, "conditions"), isReady)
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
