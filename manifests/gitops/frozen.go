package gitops

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/render/helm"
)

// FrozenRelease is the result of a chart that renders differently each time, for example because it
// generates passwords or certificates. It contains secrets.
type FrozenRelease struct {
	// Unit, Namespace, Release and Chart identify the release.
	Unit      string `json:"unit"`
	Namespace string `json:"namespace"`
	Release   string `json:"release"`
	Chart     string `json:"chart"`
	// Result is the rendering to use.
	Result json.RawMessage `json:"result"`
}

// releaseKey identifies a release in one expansion.
type releaseKey struct{ unit, namespace, release, chart string }

func (f FrozenRelease) key() releaseKey { return releaseKey{f.Unit, f.Namespace, f.Release, f.Chart} }

// renderOnce renders a release, unless an earlier expansion of the same commit froze its result. If
// a second rendering differs, it keeps the result for later expansions.
func (c *Charts) renderOnce(ctx context.Context, req helm.Request) (*helm.Result, error) {
	c.rendered.Store(true)
	key := releaseKey{req.Unit, req.Namespace, req.ReleaseName, req.Chart.String()}
	if f, ok := c.given[key]; ok {
		c.keep(f)
		return f.thaw()
	}
	result, err := helm.Render(ctx, req)
	if err == nil && result.ReadsClock {
		c.asked.note(unrepeatable{}, nil, func() any { return nil })
	}
	if err != nil || len(result.NonDeterministic) == 0 {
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
	c.frozen[f.key()] = f
}

// frozenResult is a helm.Result in its stored form.
type frozenResult struct {
	Objects          []frozenObject `json:"objects"`
	Definitions      int            `json:"definitions,omitempty"`
	LeftOut          []helm.LeftOut `json:"leftOut,omitempty"`
	NonDeterministic []helm.Finding `json:"nonDeterministic,omitempty"`
	Warnings         []string       `json:"warnings,omitempty"`
}

type frozenObject struct {
	Object json.RawMessage  `json:"object"`
	Origin manifests.Origin `json:"origin"`
	Rules  *manifests.Rules `json:"rules,omitempty"`
}

func freeze(key releaseKey, r *helm.Result) (FrozenRelease, error) {
	out := frozenResult{Definitions: r.Definitions, LeftOut: r.LeftOut, NonDeterministic: r.NonDeterministic, Warnings: r.Warnings}
	for _, o := range r.Objects {
		raw, err := o.MarshalJSON()
		if err != nil {
			return FrozenRelease{}, fmt.Errorf("store %s of release %s: %w", o.ID(), key.release, err)
		}
		out.Objects = append(out.Objects, frozenObject{Object: bytes.TrimSpace(raw), Origin: o.Origin, Rules: o.Rules})
	}
	raw, err := json.Marshal(out)
	if err != nil {
		return FrozenRelease{}, fmt.Errorf("store release %s: %w", key.release, err)
	}
	return FrozenRelease{Unit: key.unit, Namespace: key.namespace, Release: key.release, Chart: key.chart, Result: raw}, nil
}

// thaw returns a new result each time, because the expansion modifies it.
func (f FrozenRelease) thaw() (*helm.Result, error) {
	var in frozenResult
	if err := json.Unmarshal(f.Result, &in); err != nil {
		return nil, fmt.Errorf("the stored rendering of release %s/%s cannot be read; start another run: %w", f.Namespace, f.Release, err)
	}
	out := &helm.Result{Definitions: in.Definitions, LeftOut: in.LeftOut, NonDeterministic: in.NonDeterministic, Warnings: in.Warnings}
	for _, o := range in.Objects {
		u := &unstructured.Unstructured{}
		if err := u.UnmarshalJSON(o.Object); err != nil {
			return nil, fmt.Errorf("the stored rendering of release %s/%s has an object that cannot be read; start another run", f.Namespace, f.Release)
		}
		out.Objects = append(out.Objects, manifests.Object{Unstructured: u, Origin: o.Origin, Rules: o.Rules})
	}
	return out, nil
}
