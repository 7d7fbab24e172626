package verify

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/cluster"
	"github.com/refloat-dev/refloat/manifests/health"
	"github.com/refloat-dev/refloat/manifests/health/pods"
	"github.com/refloat-dev/refloat/manifests/health/unpulled"
	"github.com/refloat-dev/refloat/manifests/index"
)

// target is a cluster with the objects that it should have. It finds the rendered object of a live one, and assesses
// its health. It does not change after prepare, so all goroutines can use it.
type target struct {
	Options
	client  *cluster.Client
	kinds   *cluster.Kinds
	classes *cluster.StorageClasses
	objects []manifests.Object
	// index is by the IDs on the cluster, which depend on the scopes of its kinds.
	index map[manifests.ID]int
	// prefixes contains the rendered objects that have a generateName instead of a name.
	prefixes map[manifests.ID]bool
	// unsought are the objects that are not looked up.
	unsought []int
	// unpulled is nil without Partial.
	unpulled *unpulled.Set
}

func newTarget(objects []manifests.Object, o Options, client *cluster.Client) *target {
	return &target{
		Options: o, client: client, kinds: &cluster.Kinds{}, classes: &cluster.StorageClasses{},
		objects: objects, index: make(map[manifests.ID]int, len(objects)), prefixes: map[manifests.ID]bool{},
	}
}

// prepare reads the kinds and storage classes of the cluster and indexes the rendered objects.
func (t *target) prepare(ctx context.Context) error {
	if err := t.findUnpulled(ctx); err != nil {
		return err
	}
	if err := t.discover(ctx); err != nil {
		return err
	}
	if err := t.client.LearnStorageClasses(ctx, t.kinds, t.classes); err != nil {
		return err
	}
	return t.indexAll()
}

// findUnpulled finds the objects that are not provable with Partial.
func (t *target) findUnpulled(ctx context.Context) error {
	if !t.Partial || t.Simulated {
		return nil
	}
	t.unpulled = unpulled.New(t.objects)
	for i, o := range t.objects {
		found, err := t.inspect(ctx, o)
		if err != nil {
			return err
		}
		t.unpulled.Add(i, found)
	}
	return nil
}

func (t *target) inspect(ctx context.Context, o manifests.Object) (pods.Finding, error) {
	return pods.Inspector{Client: t.client, Confidential: t.Confidential}.Inspect(ctx, o, pods.NoLog)
}

// discover fails if an aggregated API does not respond, unless the result does not depend on it.
func (t *target) discover(ctx context.Context) error {
	var partial *cluster.PartialError
	err := t.client.Discover(ctx, t.kinds)
	if !errors.As(err, &partial) {
		return err
	}
	for gv := range partial.Groups {
		if t.canDoWithout(gv) {
			continue
		}
		if t.Listing == nil || t.Listing.Unanswered == nil {
			return err
		}
		t.Listing.Unanswered(gv)
	}
	t.Log.Info("continuing without an aggregated API", "detail", partial.Error())
	return nil
}

// canDoWithout reports whether an aggregated API may be down. Metrics are never read, and discovery
// still fails for them shortly after their APIService has become available.
func (t *target) canDoWithout(gv schema.GroupVersion) bool {
	inGroup := func(o manifests.Object) bool { return o.ID().Group == gv.Group }
	return servesMetrics(gv.Group) && !slices.ContainsFunc(t.objects, inGroup) || t.unserved(gv)
}

// unserved reports whether the repository has an aggregated API whose backend cannot run here.
func (t *target) unserved(gv schema.GroupVersion) bool {
	i := slices.IndexFunc(t.objects, func(o manifests.Object) bool {
		id := o.ID()
		return id.GroupKind() == index.APIService && id.Name == gv.Version+"."+gv.Group
	})
	return i >= 0 && (t.Simulated || t.unpulled.Has(i))
}

// indexAll indexes the rendered objects and notes those that are not looked up.
func (t *target) indexAll() error {
	for i, o := range t.objects {
		id := t.kinds.LiveID(o)
		if rule, _ := unsought(o); rule != "" {
			t.unsought = append(t.unsought, i)
			if o.GetName() == "" {
				id.Name = o.GetGenerateName()
				t.prefixes[id] = true
				continue
			}
		}
		if other, ok := t.index[id]; ok {
			return fmt.Errorf("%s is rendered twice, at %s and %s", id, t.objects[other].Origin, o.Origin)
		}
		t.index[id] = i
	}
	return nil
}

// rendered returns the index of the rendered object with this ID. In a listing, objects that
// are never written do not count, because the listing shows what comes back. Hooks that do
// not run in a rebuild still count.
func (t *target) rendered(id manifests.ID) (i int, ok bool) {
	i, ok = t.index[id]
	if !ok || t.Listing == nil {
		return i, ok
	}
	return i, !t.objects[i].NeverWritten() || t.objects[i].IsHook()
}

// generated reports whether a live object was created from a rendered one with a generateName.
func (t *target) generated(id manifests.ID, prefix string) bool {
	return prefix != "" && strings.HasPrefix(id.Name, prefix) &&
		t.prefixes[manifests.NewID(id.GroupKind(), id.Namespace, prefix)]
}

func (t *target) finding(i int, detail string) Finding {
	return Finding{ID: t.objects[i].ID(), Origin: t.objects[i].Origin, Detail: detail}
}

func (t *target) assessment(o manifests.Object, live *unstructured.Unstructured) health.Assessment {
	return health.Assess(live, health.Environment{
		Simulated:         t.Simulated,
		StatusSubresource: t.kinds.HasStatus,
		WaitsForConsumer:  t.classes.WaitsForConsumer,
		Check:             func(manifests.ID) *manifests.HealthCheck { return o.EffectiveRules().Health },
	})
}

// healthOf returns the health of a live object. It also reads the objects that it follows, such as
// the ClusterServiceVersion of a Subscription. Those in changed replace the ones that it reads.
func (t *target) healthOf(
	ctx context.Context,
	i int,
	live *unstructured.Unstructured,
	changed ...health.Leader,
) (health.Assessment, error) {
	a := t.assessment(t.objects[i], live)
	if reason := t.Unproven[t.objects[i].ID()]; reason != "" && a.Status != health.Healthy {
		return health.Assessment{Status: health.NotProvable, Message: reason}, nil
	}
	if a.Follows == (manifests.ID{}) {
		return t.unpulled.Assess(i, a), nil
	}
	r, served := t.leaderResource(t.objects[i])
	if !served {
		return a, nil
	}
	leaders, err := t.readLeaders(ctx, r, a.Follows)
	if err != nil {
		return a, fmt.Errorf("read %s for %s: %w", r, t.objects[i].ID(), err)
	}
	for _, l := range changed {
		leaders[l.ID] = l
	}
	return a.Following(leaders), nil
}

// leaderResource returns the resource of the objects that an object follows.
func (t *target) leaderResource(o manifests.Object) (cluster.Resource, bool) {
	gvk, follows := health.LeaderKind(o.GroupKind())
	if !follows {
		return cluster.Resource{}, false
	}
	return t.kinds.Lookup(gvk)
}

// readLeaders reads one object, or all of the resource if id has no name.
func (t *target) readLeaders(ctx context.Context, r cluster.Resource, id manifests.ID) (health.Leaders, error) {
	leaders := health.Leaders{}
	add := func(u *unstructured.Unstructured) error {
		if l, ok := health.LeaderOf(u, health.Environment{Simulated: t.Simulated}); ok {
			leaders[l.ID] = l
		}
		return nil
	}
	if id.Name == "" {
		_, err := t.client.List(ctx, r, add)
		return leaders, err
	}
	u, err := t.client.Get(ctx, r, id.Namespace, id.Name)
	switch {
	case apierrors.IsNotFound(err):
		return leaders, nil
	case err != nil:
		return nil, err
	}
	return leaders, add(u)
}
