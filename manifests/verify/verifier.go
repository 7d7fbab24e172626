package verify

import (
	"context"
	"errors"
	"fmt"
	"sync"
	"sync/atomic"

	"golang.org/x/sync/errgroup"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/cluster"
	"github.com/refloat-dev/refloat/manifests/jq"
	"github.com/refloat-dev/refloat/manifests/kinds/builtin"
)

// verifier reads a cluster once, and passes each object to the parts that judge it.
type verifier struct {
	*target
	comparer   *comparer
	classifier *classifier
	recorder   *recorder
	// lane limits the dry runs in flight.
	lane chan struct{}
	seen []atomic.Bool
	// silent has the API versions that readOrSkip has given up.
	silent sync.Map
}

func newVerifier(objects []manifests.Object, o Options, client *cluster.Client) *verifier {
	t := newTarget(objects, o, client)
	c := newClassifier(t)
	return &verifier{
		target:     t,
		comparer:   &comparer{target: t, inventory: c.inventory, scaled: Scaled(objects), jq: &jq.Cache{}},
		classifier: c,
		recorder:   &recorder{target: t, report: Report{Rendered: len(objects), Thorough: o.Thorough}},
		lane:       make(chan struct{}, dryRunsAtOnce),
		seen:       make([]atomic.Bool, len(objects)),
	}
}

// listsAtOnce limits how many pages of objects are in memory at a time.
const listsAtOnce = 4

func (v *verifier) run(ctx context.Context) error {
	if err := v.prepare(ctx); err != nil {
		return err
	}
	for _, i := range v.unsought {
		rule, detail := unsought(v.objects[i])
		v.seen[i].Store(true)
		v.recorder.skip(i, rule, detail)
	}
	inventory := v.classifier.inventory
	if err := inventory.open(ctx, v.target); err != nil {
		return err
	}
	group, inner := errgroup.WithContext(ctx)
	group.SetLimit(listsAtOnce)
	for _, p := range v.passes() {
		v.spawn(group, func() error { return v.readOrSkip(inner, p) })
	}
	if err := group.Wait(); err != nil {
		return err
	}
	if err := v.readUnlisted(ctx); err != nil {
		return err
	}
	v.recorder.explainUnhealthy(ctx)
	report := &v.recorder.report
	report.Extra, report.Others = v.classifier.sortOut()
	report.Inventory, report.ClusterID = inventory.now, inventory.now.ClusterID
	report.ByInventory = inventory.earlier != nil
	v.classifier.tellListing()
	return nil
}

// pass is one list request. Each kind is listed once for extra objects, and once for each
// version in which it is rendered.
type pass struct {
	resource cluster.Resource
	compare  bool
	extras   bool
}

func (v *verifier) passes() []pass {
	var out []pass
	searched := map[schema.GroupKind]bool{}
	added := map[schema.GroupVersionKind]bool{}
	for _, o := range v.objects {
		gvk := o.GroupVersionKind()
		r, ok := v.kinds.Lookup(gvk)
		if !ok || added[gvk] || !r.Listable {
			continue
		}
		added[gvk] = true
		out = append(out, pass{resource: r, compare: true, extras: !searched[gvk.GroupKind()]})
		searched[gvk.GroupKind()] = true
	}
	for _, r := range v.kinds.Preferred() {
		gk := r.GroupVersionKind().GroupKind()
		if r.Listable && !searched[gk] && !skipped(gk) {
			out = append(out, pass{resource: r, extras: true})
		}
	}
	return out
}

// needsFields reports whether the objects of a kind cannot be classified by their metadata.
func (v *verifier) needsFields(r cluster.Resource) bool {
	gk := r.GroupVersionKind().GroupKind()
	return gk == cluster.StorageClassKind.GroupKind() || len(guarded(gk)) > 0 && controllers[gk.Kind] == nil || v.classifier.wants(r)
}

// readOrSkip is read, but skips an API of an add-on whose list fails, if the caller can do without it. Such an API can
// answer discovery and still hang.
func (v *verifier) readOrSkip(ctx context.Context, p pass) error {
	gv := p.resource.GroupVersion()
	if _, silent := v.silent.Load(gv); silent && !p.compare {
		return nil
	}
	err := v.read(ctx, p)
	needed := p.compare || builtin.Lookup(p.resource.GroupVersionKind().GroupKind()) != nil
	if err == nil || ctx.Err() != nil || needed || v.Listing == nil || v.Listing.Unanswered == nil {
		return err
	}
	v.classifier.mu.Lock()
	defer v.classifier.mu.Unlock()
	if _, known := v.silent.Swap(gv, true); !known {
		v.Listing.Unanswered(gv)
	}
	return nil
}

// read reads one list. It reads only metadata if no object needs to be compared.
func (v *verifier) read(ctx context.Context, p pass) error {
	readsAll := v.Listing != nil && v.Listing.All
	if !p.compare && !v.needsFields(p.resource) && !readsAll {
		_, err := v.client.ListMetadata(ctx, p.resource, func(m *metav1.PartialObjectMetadata) error {
			v.classifier.stray(p.resource, m, nil)
			return nil
		})
		return err
	}
	group, ctx := errgroup.WithContext(ctx)
	_, err := v.client.List(ctx, p.resource, func(u *unstructured.Unstructured) error {
		i, rendered := v.rendered(manifests.IDOf(u))
		listed := p.extras
		if rendered {
			listed = v.Listing != nil
		}
		if listed {
			v.classifier.stray(p.resource, metadataOf(u), u)
		} else {
			v.classifier.addInput(p.resource, u)
		}
		if rendered && v.objects[i].GroupVersionKind() == u.GroupVersionKind() {
			return v.check(ctx, group, i, u)
		}
		return nil
	})
	return errors.Join(err, group.Wait())
}

// check compares one live object. It starts a dry run only if it is needed.
func (v *verifier) check(ctx context.Context, group *errgroup.Group, i int, live *unstructured.Unstructured) error {
	if v.seen[i].Swap(true) { // a resumed list can contain objects twice
		return nil
	}
	a, err := v.healthOf(ctx, i, live)
	if err != nil {
		return err
	}
	v.recorder.assess(i, a)
	c, err := v.comparer.comparison(ctx, i, live)
	if err != nil {
		return err
	}
	if c.settled() && len(c.additions) == 0 {
		v.recorder.record(ctx, c)
		return nil
	}
	select {
	case v.lane <- struct{}{}:
	case <-ctx.Done():
		return ctx.Err()
	}
	v.spawn(group, func() error {
		defer func() { <-v.lane }()
		if err := v.comparer.ask(ctx, c); err != nil {
			return err
		}
		if err := v.comparer.askAboutAdditions(ctx, c); err != nil {
			return err
		}
		v.recorder.record(ctx, c)
		return nil
	})
	return nil
}

// readUnlisted reads the objects that were not in any list. Most of them are missing.
func (v *verifier) readUnlisted(ctx context.Context) error {
	group, ctx := errgroup.WithContext(ctx)
	for i, o := range v.objects {
		if v.seen[i].Load() {
			continue
		}
		r, ok := v.kinds.Lookup(o.GroupVersionKind())
		if !ok {
			v.recorder.missing(i, "the API server does not serve kind "+o.GroupVersionKind().String())
			continue
		}
		live, err := v.client.Get(ctx, r, o.GetNamespace(), o.GetName())
		switch {
		case apierrors.IsNotFound(err):
			v.recorder.missing(i, "it does not exist")
		case err != nil:
			return errors.Join(fmt.Errorf("read %s: %w", o.ID(), err), group.Wait())
		default:
			if err := v.check(ctx, group, i, live); err != nil {
				return errors.Join(err, group.Wait())
			}
		}
	}
	return group.Wait()
}
