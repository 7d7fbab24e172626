package verify

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"sync"

	"golang.org/x/sync/errgroup"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/cluster"
	"github.com/refloat-dev/refloat/manifests/health"
	"github.com/refloat-dev/refloat/manifests/health/unpulled"
	"github.com/refloat-dev/refloat/manifests/redact"
)

// verifier is the state of one verification.
type verifier struct {
	Options
	// unpulled is nil without Partial.
	unpulled *unpulled.Set

	client  *cluster.Client
	kinds   *cluster.Kinds
	classes *cluster.StorageClasses

	objects []manifests.Object
	index   map[manifests.ID]int
	scaled  map[manifests.ID]manifests.ID
	// prefixes contains the rendered objects that have a generateName instead of a name.
	prefixes map[manifests.ID]bool
	expected map[manifests.ID]bool
	// lane limits the dry runs in flight.
	lane chan struct{}
	jq   *jqCache
	// secrets is the result of allConfidential.
	secrets     *redact.Texts
	readSecrets sync.Once
	// observing keeps a watch from reporting an older health of an object after another watch.
	observing sync.Mutex

	mu     sync.Mutex
	seen   []bool
	groups map[Group]Group
	strays []stray
	live   map[manifests.ID]*Live
	report Report
	// ownedMakers are the Flux and Argo CD objects that their owners create again.
	ownedMakers []manifests.ID
}

func newVerifier(objects []manifests.Object, o Options, client *cluster.Client) *verifier {
	v := &verifier{
		Options:  o,
		client:   client,
		kinds:    &cluster.Kinds{},
		classes:  &cluster.StorageClasses{},
		objects:  objects,
		index:    make(map[manifests.ID]int, len(objects)),
		scaled:   scaled(objects),
		prefixes: map[manifests.ID]bool{},
		expected: map[manifests.ID]bool{},
		lane:     make(chan struct{}, dryRunsAtOnce),
		jq:       newJQCache(),
		seen:     make([]bool, len(objects)),
		groups:   map[Group]Group{},
		live:     map[manifests.ID]*Live{},
		report:   Report{Rendered: len(objects), Thorough: o.Thorough, Inventory: Inventory{Objects: map[string][]string{}}},
	}
	for _, id := range o.Expected {
		v.expected[id] = true
	}
	return v
}

// listsAtOnce limits how many pages of objects are in memory at a time.
const listsAtOnce = 4

// prepare reads the kinds and storage classes of the cluster and indexes the rendered objects.
func (v *verifier) prepare(ctx context.Context) error {
	if err := v.findUnpulled(ctx); err != nil {
		return err
	}
	if err := v.discover(ctx); err != nil {
		return err
	}
	if err := v.client.LearnStorageClasses(ctx, v.kinds, v.classes); err != nil {
		return err
	}
	return v.indexAll()
}

func (v *verifier) run(ctx context.Context) error {
	if err := v.prepare(ctx); err != nil {
		return err
	}
	if err := v.openInventory(ctx); err != nil {
		return err
	}
	group, inner := errgroup.WithContext(ctx)
	group.SetLimit(listsAtOnce)
	for _, p := range v.passes() {
		v.spawn(group, func() error { return v.read(inner, p) })
	}
	if err := group.Wait(); err != nil {
		return err
	}
	if err := v.readUnlisted(ctx); err != nil {
		return err
	}
	v.explainUnhealthy(ctx)
	v.sortOut()
	v.tellListing()
	return nil
}

// indexAll indexes the rendered objects and skips those that are not looked up.
func (v *verifier) indexAll() error {
	for i, o := range v.objects {
		id := v.kinds.LiveID(o)
		if rule, detail := unsought(o); rule != "" {
			v.seen[i] = true
			v.skip(i, rule, detail)
			if o.GetName() == "" {
				id.Name = o.GetGenerateName()
				v.prefixes[id] = true
				continue
			}
		}
		if other, ok := v.index[id]; ok {
			return fmt.Errorf("%s is rendered twice, at %s and %s", id, v.objects[other].Origin, o.Origin)
		}
		v.index[id] = i
	}
	return nil
}

// discover fails if an aggregated API does not respond, unless the result does not depend on it.
func (v *verifier) discover(ctx context.Context) error {
	var partial *cluster.PartialError
	err := v.client.Discover(ctx, v.kinds)
	if !errors.As(err, &partial) {
		return err
	}
	for gv := range partial.Groups {
		if !v.canDoWithout(gv) {
			return err
		}
	}
	v.Log.Info("continuing without an aggregated API", "detail", partial.Error())
	return nil
}

// canDoWithout reports whether an aggregated API may be down. Metrics are never read, and discovery
// still fails for them shortly after their APIService has become available.
func (v *verifier) canDoWithout(gv schema.GroupVersion) bool {
	inGroup := func(o manifests.Object) bool { return o.ID().Group == gv.Group }
	return servesMetrics(gv.Group) && !slices.ContainsFunc(v.objects, inGroup) || v.unserved(gv)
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
	return gk == cluster.StorageClassKind.GroupKind() || len(guarded(gk)) > 0 && controllers[gk.Kind] == nil || v.wants(r)
}

// read reads one list. It reads only metadata if no object needs to be compared.
func (v *verifier) read(ctx context.Context, p pass) error {
	if !p.compare && !v.needsFields(p.resource) {
		_, err := v.client.ListMetadata(ctx, p.resource, func(m *metav1.PartialObjectMetadata) error {
			v.stray(p.resource, m, nil)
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
			v.stray(p.resource, metadataOf(u), u)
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
	v.mu.Lock()
	again := v.seen[i]
	v.seen[i] = true
	v.mu.Unlock()
	if again { // a resumed list can contain objects twice
		return nil
	}
	a, err := v.healthOf(ctx, i, live)
	if err != nil {
		return err
	}
	v.assess(i, a)
	c, err := v.comparison(ctx, i, live)
	if err != nil {
		return err
	}
	if c.settled() && len(c.additions) == 0 {
		v.record(ctx, c)
		return nil
	}
	select {
	case v.lane <- struct{}{}:
	case <-ctx.Done():
		return ctx.Err()
	}
	v.spawn(group, func() error {
		defer func() { <-v.lane }()
		if err := v.ask(ctx, c); err != nil {
			return err
		}
		if err := v.askAboutAdditions(ctx, c); err != nil {
			return err
		}
		v.record(ctx, c)
		return nil
	})
	return nil
}

// readUnlisted reads the objects that were not in any list. Most of them are missing.
func (v *verifier) readUnlisted(ctx context.Context) error {
	group, ctx := errgroup.WithContext(ctx)
	for i, o := range v.objects {
		if v.seen[i] {
			continue
		}
		r, ok := v.kinds.Lookup(o.GroupVersionKind())
		if !ok {
			v.missing(i, "the API server does not serve kind "+o.GroupVersionKind().String())
			continue
		}
		live, err := v.client.Get(ctx, r, o.GetNamespace(), o.GetName())
		switch {
		case apierrors.IsNotFound(err):
			v.missing(i, "it does not exist")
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

// missing records an object that does not exist.
func (v *verifier) missing(i int, detail string) {
	v.mu.Lock()
	defer v.mu.Unlock()
	if rule, excuse := mayBeGone(v.objects[i]); rule != "" {
		v.skip(i, rule, excuse)
		if rule != ruleOptional {
			v.report.NotProvable = append(v.report.NotProvable, v.finding(i, excuse))
		}
		return
	}
	v.report.Missing = append(v.report.Missing, v.finding(i, detail))
}

func (v *verifier) finding(i int, detail string) Finding {
	return Finding{ID: v.objects[i].ID(), Origin: v.objects[i].Origin, Detail: detail}
}

func (v *verifier) assess(i int, a health.Assessment) {
	v.mu.Lock()
	defer v.mu.Unlock()
	message := string(a.Status) + ": " + a.Message
	switch a.Status {
	case health.Healthy:
		v.report.Healthy++
	case health.NotProvable:
		f := v.finding(i, a.Message)
		f.Unpulled = v.unpulled.Images(i)
		v.report.NotProvable = append(v.report.NotProvable, f)
	case health.NotReported:
		v.report.NotReported = append(v.report.NotReported, v.finding(i, a.Message))
	default:
		if rule := excused(v.objects[i]); rule != "" {
			v.exempt(i, rule, message)
			return
		}
		f := v.finding(i, message)
		f.Progressing = a.Status == health.Progressing
		v.report.Unhealthy = append(v.report.Unhealthy, f)
	}
}

func (v *verifier) assessment(o manifests.Object, live *unstructured.Unstructured) health.Assessment {
	return health.Assess(live, health.Environment{
		Simulated:         v.Simulated,
		StatusSubresource: v.kinds.HasStatus,
		WaitsForConsumer:  v.classes.WaitsForConsumer,
		Check: func(manifests.ID) *manifests.HealthCheck {
			if o.Rules == nil {
				return nil
			}
			return o.Rules.Health
		},
	})
}
