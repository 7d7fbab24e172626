package gitops

import (
	"context"
	"fmt"
	"reflect"
	"slices"
	"sync"

	"github.com/klauspost/compress/s2"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	cbor "k8s.io/apimachinery/pkg/runtime/serializer/cbor/direct"

	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/gitops/flux"
	"github.com/refloat-dev/refloat/manifests/render/helm"
	"github.com/refloat-dev/refloat/manifests/source"
)

// exchange is a request of an expansion for something outside of its commit.
type exchange struct {
	// request is a helm.Ref, a flux.GitRequest, a flux.OCIReference or unrepeatable.
	request any
	// answer identifies the content, or is the error.
	answer string
}

// unrepeatable is a request that only a new expansion can answer: for a remote file or for the time.
type unrepeatable struct{}

// exchanges lists the requests of one expansion in order. A nil list records nothing.
type exchanges struct {
	mu  sync.Mutex
	all []exchange
}

func (e *exchanges) note(request any, err error, content func() any) {
	if e == nil {
		return
	}
	e.mu.Lock()
	defer e.mu.Unlock()
	if err != nil {
		e.all = append(e.all, exchange{request, "error: " + err.Error()})
	} else {
		e.all = append(e.all, exchange{request, fmt.Sprintf("%#v", content())})
	}
}

// fetch downloads a chart, or returns the pinned one.
func (c *Charts) fetch(ctx context.Context, ref helm.Ref) (*helm.Fetched, error) {
	got, err := c.fetchOnce(ctx, ref)
	c.asked.note(ref, err, func() any { return got.Pinned })
	return got, err
}

// Fetch implements flux.Git.
func (r *remotes) Fetch(ctx context.Context, q flux.GitRequest) (*source.Snapshot, error) {
	got, err := r.fetchOnce(ctx, q)
	r.asked.note(q, err, func() any { return append([]string{got.Commit}, got.Warnings...) })
	return got, err
}

// Pull implements flux.OCI.
func (r *remotes) Pull(ctx context.Context, q flux.OCIReference) (*flux.OCIArtifact, error) {
	got, err := r.pullOnce(ctx, q)
	r.asked.note(q, err, func() any { return got.Digest })
	return got, err
}

// Kept is a Result that takes little memory. It contains Secrets, and is safe for concurrent use.
type Kept struct {
	// result has neither its inputs nor the content of its objects, which is compressed in contents.
	result   Result
	contents []byte
}

// Keep returns a copy of a result for Reuse. It returns nil if the same commit, options and sources might give
// another result: with generated values, the time, remote files, or definitions that could not be expanded.
func Keep(r *Result) *Kept {
	if r.asked == nil || len(r.Frozen) > 0 || slices.ContainsFunc(r.Skipped, func(s Skipped) bool { return !s.Meant }) ||
		slices.ContainsFunc(r.asked.all, func(e exchange) bool { return e.request == any(unrepeatable{}) }) {
		return nil
	}
	objects := slices.Concat(r.Objects, r.Generated)
	contents := make([]map[string]any, len(objects))
	for i := range objects {
		contents[i], objects[i].Unstructured = objects[i].Object, nil
	}
	plain, err := cbor.Marshal(contents) // unlike JSON, it keeps the types of numbers
	var back []map[string]any
	if err != nil || cbor.Unmarshal(plain, &back) != nil || !reflect.DeepEqual(contents, back) {
		return nil
	}
	k := &Kept{result: *r, contents: slices.Clone(s2.EncodeBetter(nil, plain))}
	k.result.Objects, k.result.Generated = objects[:len(r.Objects)], objects[len(r.Objects):]
	k.result.Inputs, k.result.OnlyCached = nil, nil
	return k
}

// Size estimates the memory that k takes, in bytes.
func (k *Kept) Size() int {
	const perItem = 1 << 10
	r := &k.result
	items := 1 + len(r.Objects) + len(r.Generated) + len(r.Units) + len(r.Warnings) + len(r.asked.all)
	return len(k.contents) + items*perItem + r.Confidential.Size() + r.Private.Size()
}

// Reuse returns what Expand would, or nil if that may have changed. It makes each request of the expansion again,
// and compares the answers. The caller must know that the snapshot, the paths and the options are the same,
// except for the pins and for Inputs.
func (k *Kept) Reuse(ctx context.Context, o Options) *Result {
	o.Bounds = o.Bounds.withDefaults()
	charts := o.newCharts()
	elsewhere := o.connect(charts)
	if elsewhere == nil {
		return nil
	}
	for i, was := range k.result.asked.all {
		switch request := was.request.(type) { // the answers are noted, also the errors
		case helm.Ref:
			_, _ = charts.fetch(ctx, request)
		case flux.GitRequest:
			_, _ = elsewhere.Fetch(ctx, request)
		case flux.OCIReference:
			_, _ = elsewhere.Pull(ctx, request)
		}
		if charts.asked.all[i].answer != was.answer {
			return nil
		}
	}
	r := k.result
	var contents []map[string]any
	if plain, err := s2.Decode(nil, k.contents); err != nil || cbor.Unmarshal(plain, &contents) != nil {
		return nil
	}
	r.Objects, r.Generated = filled(r.Objects, contents), filled(r.Generated, contents[len(r.Objects):])
	r.Inputs, r.OnlyCached = o.Inputs, elsewhere.onlyCached
	return &r
}

func filled(objects []manifests.Object, contents []map[string]any) (out []manifests.Object) {
	for i, o := range objects {
		o.Unstructured = &unstructured.Unstructured{Object: contents[i]}
		out = append(out, o)
	}
	return out
}
