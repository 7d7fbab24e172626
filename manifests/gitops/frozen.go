package gitops

import (
	"context"
	"encoding/json"
	"fmt"
	"slices"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/render/helm"
)

// FrozenRelease is the result of a chart that renders differently each time, for example because it
// generates passwords or certificates. It contains secrets.
type FrozenRelease struct {
	ReleaseKey
	// Result is the rendering to use.
	Result json.RawMessage `json:"result"`
}

// ReleaseKey identifies a release in one expansion.
type ReleaseKey struct {
	Unit      string `json:"unit"`
	Namespace string `json:"namespace"`
	Release   string `json:"release"`
	Chart     string `json:"chart"`
}

// renderOnce renders a release, unless an earlier expansion of the same commit froze its result. If
// a second rendering differs, it keeps the result for later expansions.
func (c *Charts) renderOnce(ctx context.Context, req helm.Request) (*helm.Result, error) {
	key := ReleaseKey{req.Unit, req.Namespace, req.ReleaseName, req.Chart.String()}
	given, isFrozen := c.given[key]
	if !req.OnlyAPIVersions {
		req.APIVersions = helm.WithKnown(req.Chart, req.APIVersions, c.options.KnownKinds)
	}
	if stageOf(ctx) != complete {
		if stageOf(ctx) == startsTemplates && !isFrozen {
			c.inBackground(c.engine.Start(ctx, req))
		}
		return nil, errStarted
	}
	c.rendered.Store(true)
	if isFrozen {
		c.keep(given)
		return given.thaw()
	}
	result, err := c.engine.Render(ctx, req)
	asked := helm.Asked{Given: req.APIVersions, All: req.Chart.Mentions("APIVersions")} // a chart can fail because a kind is missing
	if err == nil {
		asked = result.Asked
	}
	c.addCondition(func(crds []manifests.Object) bool {
		return req.OnlyAPIVersions || asked.Holds(helm.WithKnown(req.Chart, helm.APIVersionsOf(crds), c.options.KnownKinds))
	})
	if err == nil && result.ReadsClock {
		c.readClock.Store(true)
	}
	if err != nil || len(result.NonDeterministic) == 0 {
		c.drop(key) // an earlier round may have generated a value that the chart has now found
		return result, err
	}
	f, err := freeze(key, result)
	if err != nil {
		return nil, err
	}
	c.keep(f)
	return result, nil
}

func (c *Charts) keep(f FrozenRelease) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.frozen[f.ReleaseKey] = f
}

func (c *Charts) drop(key ReleaseKey) {
	c.mu.Lock()
	defer c.mu.Unlock()
	delete(c.frozen, key)
}

// frozenResult is a helm.Result in its stored form. It replaces the lists of objects, whose JSON would lack origins and rules.
type frozenResult struct {
	helm.Result
	Objects   []frozenObject `json:"objects"`
	IdleHooks []frozenObject `json:"idleHooks,omitempty"`
}

type frozenObject struct {
	Object *unstructured.Unstructured `json:"object"`
	Origin manifests.Origin           `json:"origin"`
	Rules  *manifests.Rules           `json:"rules,omitempty"`
}

func freeze(key ReleaseKey, r *helm.Result) (FrozenRelease, error) {
	raw, err := json.Marshal(frozenResult{Result: *r, Objects: frozenObjects(r.Objects), IdleHooks: frozenObjects(r.IdleHooks)})
	if err != nil {
		return FrozenRelease{}, fmt.Errorf("store release %s: %w", key.Release, err)
	}
	return FrozenRelease{ReleaseKey: key, Result: raw}, nil
}

func frozenObjects(objects []manifests.Object) (all []frozenObject) {
	for _, o := range objects {
		all = append(all, frozenObject{Object: o.Unstructured, Origin: o.Origin, Rules: o.Rules})
	}
	return all
}

// thaw returns a new result each time, because the expansion modifies it.
func (f FrozenRelease) thaw() (*helm.Result, error) {
	var in frozenResult
	err := json.Unmarshal(f.Result, &in)
	isEmpty := func(o frozenObject) bool { return o.Object == nil }
	if err != nil || slices.ContainsFunc(slices.Concat(in.Objects, in.IdleHooks), isEmpty) { // the error may quote a Secret
		return nil, fmt.Errorf("the stored rendering of release %s/%s cannot be read; start another run", f.Namespace, f.Release)
	}
	in.Result.Objects, in.Result.IdleHooks = thawedObjects(in.Objects), thawedObjects(in.IdleHooks)
	return &in.Result, nil
}

func thawedObjects(objects []frozenObject) (all []manifests.Object) {
	for _, o := range objects {
		all = append(all, manifests.Object{Unstructured: o.Object, Origin: o.Origin, Rules: o.Rules})
	}
	return all
}
