package data

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"maps"
	"slices"
	"time"

	jsonpatch "github.com/evanphx/json-patch/v5"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"

	"github.com/refloat-dev/refloat/api/keys"
	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/manifests/kinds"
)

// task is one backup, restore or promotion with the tool of a source.
type task struct {
	*source
	// given are the variables that stay the same.
	given map[string]any
	// refusalTimeout limits how long the cluster may refuse a write; 0 for no limit of its own.
	refusalTimeout time.Duration
}

// newTask returns a task for the volumes with these keys.
func newTask(s *source, name string, keys []string, volumes []*volume) task {
	listed := []any{}
	for _, v := range volumes {
		if slices.Contains(keys, key(v.claim)) {
			listed = append(listed, v.variable())
		}
	}
	return task{source: s, given: map[string]any{
		"source": s.Object.Object, "manifest": s.manifest.Object, "name": name, "volumes": listed, "namespaces": namespacesOf(keys),
	}}
}

// variables returns all variables. Each list is read at most once, and only if an expression needs it.
func (t task) variables(v *view) map[string]any {
	queries := map[string]query{"live": named(t.Unstructured), "claims": {kind: claimKind}, "pods": {kind: podKind, labels: keys.LabelData}}
	for name := range t.tool.Reads {
		queries[name] = query{kind: t.tool.Read(name), namespace: t.GetNamespace()}
	}
	variables := maps.Clone(t.given)
	for name, q := range queries {
		variables[name] = func() any {
			all := []any{}
			for _, u := range v.list(q) {
				all = append(all, u.Object)
			}
			return all
		}
	}
	return variables
}

// read evaluates a value on the live cluster.
func (t task) read(ctx context.Context, c *Cluster, value kinds.Value, into any) error {
	return c.await(ctx, stepLimit, func(v *view) (string, error) { return "", t.unreadable(value.Into(into, t.variables(v))) })
}

// run carries out actions, one after the other.
func (t task) run(ctx context.Context, c *Cluster, actions []kinds.Action) error {
	for _, a := range actions {
		err := c.await(ctx, cmp.Or(a.Within.Duration, t.refusalTimeout), func(v *view) (string, error) { return "", t.write(v, a) })
		if err == nil && a.Until.Given() {
			err = c.await(ctx, a.Within.Duration, func(v *view) (string, error) { return t.check(v, a) })
		}
		if failure, final := errors.AsType[*Error](err); final {
			return t.failf("%s", text.Line(failure.message, 1000))
		} else if err != nil {
			return err
		}
	}
	return nil
}

// check returns what an action still waits for.
func (t task) check(v *view, a kinds.Action) (waiting string, err error) {
	var failure string
	var done bool
	variables := t.variables(v)
	if err := cmp.Or(a.Until.Into(&done, variables), a.Fails.Into(&failure, variables), a.For.Into(&waiting, variables)); err != nil {
		return "", failf("the file of its product cannot read the cluster: %v", err)
	}
	switch {
	case failure != "":
		return "", failf("%s", failure)
	case done:
		return "", nil
	}
	return cmp.Or(waiting, t.String()), nil
}

// write makes the write of an action for each of its items.
func (t task) write(v *view, a kinds.Action) error {
	writes := []struct {
		kinds.Value
		send func(*view, map[string]any) error
	}{{a.Create, t.create}, {a.Delete, t.delete}, {a.Apply, t.apply}, {a.Patch, t.patch}, {a.Pause, t.pause}}
	for _, w := range writes {
		if !w.Given() {
			continue
		}
		bodies, err := t.bodies(v, a, w.Value)
		if err != nil || v.err != nil || len(bodies) == 0 {
			return err
		}
		err = v.guard(v.ctx)
		for _, body := range bodies {
			if err == nil {
				err = w.send(v, body)
			}
		}
		return err
	}
	return nil
}

func (t task) bodies(v *view, a kinds.Action, body kinds.Value) (all []map[string]any, err error) {
	wanted, items, variables := true, []any{nil}, t.variables(v)
	if err = a.If.Into(&wanted, variables); err == nil && wanted {
		err = a.Each.Into(&items, variables)
	}
	for _, item := range items {
		variables["item"] = item
		if err == nil && wanted {
			all = append(all, nil)
			err = body.Into(&all[len(all)-1], variables)
		}
	}
	if err != nil {
		return nil, failf("the file of its product cannot read the cluster: %v", err)
	}
	return all, nil
}

func (task) create(v *view, body map[string]any) error {
	return v.create(v.ctx, &unstructured.Unstructured{Object: body})
}

func (task) delete(v *view, body map[string]any) error {
	return v.delete(v.ctx, &unstructured.Unstructured{Object: body})
}

func (t task) patch(v *view, body map[string]any) error { return v.patch(v.ctx, t.Unstructured, body) }

func (t task) pause(v *view, body map[string]any) error {
	for _, live := range v.list(named(t.Unstructured)) {
		return v.pause(v.ctx, live, body)
	}
	return failf("it no longer exists")
}

// apply uses the field manager of the manifest, so that Flux or Argo CD later owns the fields alone.
func (t task) apply(v *view, body map[string]any) error {
	patch, errPatch := json.Marshal(body)
	manifest, errManifest := t.manifest.MarshalJSON()
	merged, err := jsonpatch.MergePatch(manifest, patch)
	if err := cmp.Or(errPatch, errManifest, err); err != nil {
		return failf("the file of its product has an invalid patch: %v", err)
	}
	options := metav1.PatchOptions{FieldManager: t.Manager(), Force: new(true)}
	_, err = v.resource(t.GroupVersionKind(), t.GetNamespace()).Patch(v.ctx, t.GetName(), types.ApplyPatchType, merged, options)
	return refused(t.Unstructured, err)
}
