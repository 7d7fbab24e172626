package verify

import (
	"context"
	"fmt"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/cluster"
	"github.com/refloat-dev/refloat/manifests/health"
)

// healthOf returns the health of a live object. It also reads the objects that it follows, such as
// the ClusterServiceVersion of a Subscription. Those in changed replace the ones that it reads.
func (v *verifier) healthOf(
	ctx context.Context,
	i int,
	live *unstructured.Unstructured,
	changed ...health.Leader,
) (health.Assessment, error) {
	a := v.assessment(v.objects[i], live)
	if reason := v.Unproven[v.objects[i].ID()]; reason != "" && a.Status != health.Healthy {
		return health.Assessment{Status: health.NotProvable, Message: reason}, nil
	}
	if a.Follows == (manifests.ID{}) {
		return v.unpulled.Assess(i, a), nil
	}
	r, served := v.leaderResource(v.objects[i])
	if !served {
		return a, nil
	}
	leaders, err := v.readLeaders(ctx, r, a.Follows)
	if err != nil {
		return a, fmt.Errorf("read %s for %s: %w", r, v.objects[i].ID(), err)
	}
	for _, l := range changed {
		leaders[l.ID] = l
	}
	return a.Following(leaders), nil
}

// leaderResource returns the resource of the objects that an object follows.
func (v *verifier) leaderResource(o manifests.Object) (cluster.Resource, bool) {
	gvk, follows := health.LeaderKind(o.ID().GroupKind())
	if !follows {
		return cluster.Resource{}, false
	}
	return v.kinds.Lookup(gvk)
}

// readLeaders reads one object, or all of the resource if id has no name.
func (v *verifier) readLeaders(ctx context.Context, r cluster.Resource, id manifests.ID) (health.Leaders, error) {
	leaders := health.Leaders{}
	add := func(u *unstructured.Unstructured) error {
		if l, ok := health.LeaderOf(u, health.Environment{Simulated: v.Simulated}); ok {
			leaders[l.ID] = l
		}
		return nil
	}
	if id.Name == "" {
		_, err := v.client.List(ctx, r, add)
		return leaders, err
	}
	u, err := v.client.Get(ctx, r, id.Namespace, id.Name)
	switch {
	case apierrors.IsNotFound(err):
		return leaders, nil
	case err != nil:
		return nil, err
	}
	return leaders, add(u)
}

// observeFollowers reports the health of the objects that follow an object. They do not change
// when it does. It uses the state in the event, so that it also notices a short failure.
func (v *verifier) observeFollowers(ctx context.Context, events chan<- watchEvent, u *unstructured.Unstructured, deleted bool) error {
	leader, ok := health.LeaderOf(u, health.Environment{Simulated: v.Simulated})
	if !ok {
		return nil
	}
	changed := []health.Leader{leader}
	if deleted {
		changed = nil
	}
	for _, o := range v.objects {
		gvk, _ := health.LeaderKind(o.ID().GroupKind())
		if gvk.GroupKind() != leader.ID.GroupKind() || leader.ID.Namespace != "" && leader.ID.Namespace != o.GetNamespace() {
			continue
		}
		if err := v.observeAgain(ctx, events, o, changed); err != nil {
			return err
		}
	}
	return nil
}

func (v *verifier) observeAgain(ctx context.Context, events chan<- watchEvent, o manifests.Object, changed []health.Leader) error {
	r, served := v.kinds.Lookup(o.GroupVersionKind())
	if !served {
		return nil
	}
	v.observing.Lock()
	defer v.observing.Unlock()
	live, err := v.client.Get(ctx, r, o.GetNamespace(), o.GetName())
	switch {
	case apierrors.IsNotFound(err): // its own watch reports that
		return nil
	case err != nil:
		return fmt.Errorf("read %s: %w", o.ID(), err)
	}
	return v.observeRendered(ctx, events, live, false, changed...)
}
