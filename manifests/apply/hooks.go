package apply

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"

	"github.com/refloat-dev/refloat/api/keys"
	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/cluster"
	"github.com/refloat-dev/refloat/manifests/index"
	"github.com/refloat-dev/refloat/manifests/kinds/builtin"
)

// A hook with a delete policy or a Job with a TTL is deleted after its work is done. So that a
// new process does not repeat the work, the run first records it in a ConfigMap with one key
// for each object. Each key has its own field manager, so that one apply does not remove other
// keys.

var (
	recordNamespace = manifests.HookRecord().Namespace
	recordName      = manifests.HookRecord().Name
)

var configMaps = cluster.Builtin(index.ConfigMap.WithVersion("v1"))

// once reports whether an object can be deleted after its work is done.
func once(object manifests.Object) bool {
	if hook := rulesOf(object).Hook; hook != nil && (hook.DeleteSucceeded || hook.DeleteFailed) {
		return true
	}
	return expires(object)
}

// supportsHook reports whether a hook may only support other hooks, such as the ServiceAccount of a
// Job. It must stay until those are done.
func supportsHook(object manifests.Object) bool {
	id, hook := object.ID(), rulesOf(object).Hook
	return hook != nil && hook.DeleteSucceeded && id.GroupKind() != index.Job &&
		id.GroupKind() != (schema.GroupKind{Kind: "Pod"})
}

// works reports whether an object may do work that must not be repeated. A ServiceAccount or
// ConfigMap does no work, and a Job of a later commit may need it again.
func works(object manifests.Object) bool {
	return !supportsHook(object) || builtin.Lookup(object.GroupKind()) == nil
}

// expires reports whether an object is a Job with a TTL.
func expires(object manifests.Object) bool {
	if object.GroupKind() != index.Job {
		return false
	}
	_, ok, _ := unstructured.NestedFieldNoCopy(object.Object, "spec", "ttlSecondsAfterFinished")
	return ok
}

// recordKey returns a key for an object and its content. Changed content is new work.
func recordKey(object manifests.Object) (string, error) {
	content, err := json.Marshal(object.Unstructured.Object)
	if err != nil {
		return "", fmt.Errorf("encode the object: %w", err)
	}
	return text.Digest(append([]byte(object.ID().String()+"\n"), content...)), nil
}

// retirement describes what to do with an object that has finished its work.
type retirement struct {
	*target
	item     int
	resource cluster.Resource
	uid      types.UID
	record   bool // the work succeeded
	remove   bool
}

type retired struct {
	item int
	err  error
}

// retireAttempts limits the attempts for each request of a retirement.
const retireAttempts = 5

// recordAndDelete first records the work and then deletes the object. Recording twice is harmless.
func (r *retirement) recordAndDelete(ctx context.Context) error {
	object := r.objects[r.item]
	if r.record {
		if err := r.withRetries(ctx, func() error { return r.writeRecord(ctx, object) }); err != nil {
			return fmt.Errorf("finished, but this was not recorded: %w", err)
		}
	}
	if !r.remove {
		return nil
	}
	err := r.withRetries(ctx, func() error {
		return r.client.Delete(ctx, r.resource, object.GetNamespace(), object.GetName(), r.uid)
	})
	if err != nil && !apierrors.IsNotFound(err) && !apierrors.IsConflict(err) {
		return fmt.Errorf("finished, but not deleted: %s", cluster.Explain(err, object.GroupKind(), r.Confidential))
	}
	return nil
}

// withRetries retries temporary errors.
func (r *retirement) withRetries(ctx context.Context, do func() error) error {
	for attempt := 1; ; attempt++ {
		err := do()
		if err == nil || attempt == retireAttempts || judge(err).action != retry || apierrors.IsNotFound(err) {
			return err
		}
		select {
		case <-r.Clock.After(backoff(attempt, 0, r.Random())):
		case <-ctx.Done():
			return errors.Join(err, context.Cause(ctx))
		}
	}
}

func (r *retirement) writeRecord(ctx context.Context, object manifests.Object) error {
	key, err := recordKey(object)
	if err != nil {
		return err
	}
	body, err := json.Marshal(map[string]any{
		"apiVersion": "v1", "kind": "ConfigMap",
		"metadata": map[string]any{
			"namespace": recordNamespace,
			"name":      recordName,
			"labels":    map[string]string{keys.LabelBootstrapSecret: "true"},
		},
		"data": map[string]string{key: object.ID().String() + " at " + text.Timestamp(r.Clock.Now())},
	})
	if err != nil {
		return fmt.Errorf("encode the record: %w", err)
	}
	_, err = r.client.Apply(ctx, cluster.Write{Resource: configMaps, Namespace: recordNamespace, Name: recordName,
		Body: body, Manager: manifests.FieldManager + "-hook-" + key[:16]})
	return err
}
