package data

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/refloat-dev/refloat/api/keys"
	"github.com/refloat-dev/refloat/internal/nested"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/kinds"
)

// writerKinds are the workloads that can be stopped.
var writerKinds = []schema.GroupVersionKind{deploymentKind, statefulSetKind, cronJobKind}

// stoppable reports whether an object is a workload that stays stopped. An operator would start its own again.
func stoppable(u *unstructured.Unstructured) bool {
	return slices.Contains(writerKinds, u.GroupVersionKind()) && metav1.GetControllerOf(u) == nil
}

// stopping returns the patch that stops a workload.
func stopping(u *unstructured.Unstructured) map[string]any {
	spec := map[string]any{"replicas": int64(0)}
	if u.GroupVersionKind() == cronJobKind {
		spec = map[string]any{"suspend": true}
	}
	if nested.String(u.Object, "spec", "persistentVolumeClaimRetentionPolicy", "whenScaled") == "Delete" { // it would delete the data
		spec["persistentVolumeClaimRetentionPolicy"] = map[string]any{"whenScaled": "Retain"}
	}
	return map[string]any{"spec": spec}
}

// pause patches a live object, and stores in the same write how to undo that. The first undo stays.
func (c *Cluster) pause(ctx context.Context, live *unstructured.Unstructured, patch map[string]any) error {
	u := &unstructured.Unstructured{Object: patch}
	if live.GetAnnotations()[keys.AnnotationResumeWith] == "" {
		undo, err := json.Marshal(undoing(patch, live.Object))
		if err == nil {
			err = unstructured.SetNestedField(patch, string(undo), "metadata", "annotations", keys.AnnotationResumeWith)
		}
		if err != nil {
			return failf("the patch for %s %s is invalid: %v", live.GetKind(), key(live), err)
		}
	}
	u.SetResourceVersion(live.GetResourceVersion())
	return c.patch(ctx, live, patch)
}

// undoing returns the merge patch that gives the fields of a patch their present values.
func undoing(patch, present map[string]any) map[string]any {
	undo := map[string]any{}
	for field, value := range patch {
		undo[field] = present[field]
		if inner, isMap := value.(map[string]any); isMap && (present[field] != nil || field == "annotations") {
			undo[field] = undoing(inner, nested.Map(present, field))
		}
	}
	return undo
}

// stopWriters stops all that can write to the data, and waits until their pods are gone.
func (c *Cluster) stopWriters(ctx context.Context, l *live) error {
	return c.await(ctx, stepLimit, func(v *view) (waiting string, err error) {
		objects := v.workloads()
		l.generations = l.writers(objects)
		for _, u := range objects {
			if stoppable(u) && l.writes(u) && !stopped(u) && v.err == nil {
				if err := c.guard(ctx); err != nil {
					return "", err
				}
				waiting, err = "the writers to stop", errors.Join(err, c.pause(ctx, u, stopping(u)))
			}
		}
		for _, u := range objects {
			if u.GroupVersionKind() == podKind && running(u) && (l.mounted(u) || l.ofClient(u, objects)) {
				waiting = fmt.Sprintf("pod %s to stop writing", key(u))
			}
		}
		return waiting, err
	})
}

// writers returns the generation of each workload that can write to the data.
func (l *live) writers(objects []*unstructured.Unstructured) map[manifests.ID]int64 {
	generations := map[manifests.ID]int64{}
	for _, u := range objects {
		if stoppable(u) && l.writes(u) {
			generations[manifests.IDOf(u)] = u.GetGeneration()
		}
	}
	return generations
}

// stayedStopped fails if something, such as an autoscaler, has changed a writer or started a pod since stopWriters.
func (c *Cluster) stayedStopped(ctx context.Context, l *live) error {
	return c.await(ctx, stepLimit, func(v *view) (string, error) {
		objects := v.workloads()
		now := l.writers(objects)
		for _, u := range objects {
			id := manifests.IDOf(u)
			if now[id] != l.generations[id] || u.GroupVersionKind() == podKind && running(u) && l.mounted(u) {
				return "", failf("%s was started or changed during the backup, so it may have written more; "+
					"keep autoscalers and users away from it", id)
			}
		}
		return "", nil
	})
}

func (v *view) workloads() (all []*unstructured.Unstructured) {
	for _, kind := range append(slices.Clone(writerKinds), podKind) {
		all = append(all, v.list(query{kind: kind})...)
	}
	return all
}

// stopped is true only after the controller has seen the change, because until then it can create pods.
func stopped(u *unstructured.Unstructured) bool {
	if u.GroupVersionKind() == cronJobKind {
		return nested.Bool(u.Object, "spec", "suspend")
	}
	return nested.Int(u.Object, 1, "spec", "replicas") == 0 && nested.Int(u.Object, 0, "status", "observedGeneration") == u.GetGeneration()
}

// running reports whether a pod that this package did not create can still write.
func running(pod *unstructured.Unstructured) bool {
	phase := nested.String(pod.Object, "status", "phase")
	return phase != "Succeeded" && phase != "Failed" && pod.GetLabels()[keys.LabelData] == ""
}

// Resume undoes BackUp in a cluster that stays. It needs no Plan, because a failed run may have none.
func (c *Cluster) Resume(ctx context.Context) error {
	if err := c.cleanUp(ctx, true); err != nil {
		return err
	}
	served, err := c.core.Discovery().ServerPreferredResources()
	if len(served) == 0 {
		return fmt.Errorf("list the kinds of the cluster: %w", err)
	}
	var paused []schema.GroupVersionKind
	for _, list := range served {
		for _, r := range list.APIResources {
			if kind := schema.FromAPIVersionAndKind(list.GroupVersion, r.Kind); kinds.Of(kind.GroupKind()).Backup != nil {
				paused = append(paused, kind)
			}
		}
	}
	v := c.view(ctx)
	var failed []error
	for _, kind := range append(paused, writerKinds...) {
		for _, u := range v.list(query{kind: kind}) {
			failed = append(failed, c.resume(ctx, u))
		}
	}
	return errors.Join(append(failed, v.err)...)
}

func (c *Cluster) resume(ctx context.Context, u *unstructured.Unstructured) error {
	var undo map[string]any
	if u.GetAnnotations()[keys.AnnotationResumeWith] == "" {
		return nil
	}
	if json.Unmarshal([]byte(u.GetAnnotations()[keys.AnnotationResumeWith]), &undo) != nil || undo == nil ||
		unstructured.SetNestedField(undo, nil, "metadata", "annotations", keys.AnnotationResumeWith) != nil {
		return fmt.Errorf("restart %s %s: its annotation %s is not a merge patch", u.GetKind(), key(u), keys.AnnotationResumeWith)
	}
	if err := c.guard(ctx); err != nil {
		return err
	}
	return c.patch(ctx, u, undo)
}
