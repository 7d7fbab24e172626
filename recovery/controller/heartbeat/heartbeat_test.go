package heartbeat

import (
	"errors"
	"testing"
	"time"

	coordinationv1 "k8s.io/api/coordination/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	fakecoordination "k8s.io/client-go/kubernetes/typed/coordination/v1/fake"
	clienttesting "k8s.io/client-go/testing"
	clocktesting "k8s.io/utils/clock/testing"

	"github.com/refloat-dev/refloat/e2e/support/capi/fake"
	"github.com/refloat-dev/refloat/providers/capi"
	"github.com/refloat-dev/refloat/providers/capi/template"
)

// hurried is a clock whose waits end at once.
type hurried struct{ *clocktesting.FakeClock }

func (h hurried) After(d time.Duration) <-chan time.Time {
	defer h.Step(d)
	return h.FakeClock.After(d)
}

func TestRenewedByAnother(t *testing.T) {
	now := time.Unix(1e9, 0)
	type answer func() (runtime.Object, error)
	held := func(by string, age time.Duration) answer {
		return func() (runtime.Object, error) {
			return &coordinationv1.Lease{Spec: coordinationv1.LeaseSpec{HolderIdentity: &by, RenewTime: new(metav1.NewMicroTime(now.Add(-age)))}}, nil
		}
	}
	absent := func() (runtime.Object, error) {
		return nil, apierrors.NewNotFound(coordinationv1.Resource("leases"), "")
	}
	silent := func() (runtime.Object, error) { return nil, errors.New("no answer") }
	for name, c := range map[string]struct {
		answers        []answer
		renewed, fails bool
	}{
		"renewed":          {answers: []answer{held("old", time.Minute), held("old", 0)}, renewed: true},
		"created":          {answers: []answer{absent, held("old", 0)}, renewed: true},
		"not renewed":      {answers: []answer{held("old", time.Minute), held("old", time.Minute)}},
		"never created":    {answers: []answer{absent, absent}},
		"renewed by us":    {answers: []answer{held("old", time.Minute), held("new", 0)}},
		"very old":         {answers: []answer{held("old", time.Hour)}},
		"no second answer": {answers: []answer{held("old", time.Minute), silent}, fails: true},
	} {
		api := &fakecoordination.FakeCoordinationV1{Fake: &clienttesting.Fake{}}
		api.AddReactor("get", "leases", func(clienttesting.Action) (bool, runtime.Object, error) {
			lease, err := c.answers[0]()
			c.answers = c.answers[1:]
			return true, lease, err
		})
		renewed, err := RenewedByAnother(t.Context(), api.Leases(metav1.NamespaceSystem), "new", hurried{clocktesting.NewFakeClock(now)})
		if renewed != c.renewed || (err != nil) != c.fails {
			t.Errorf("%s: renewed %t, error %v", name, renewed, err)
		}
	}
}

// TestOnlyThePinnedClusterGetsALease checks design rule 5.
func TestOnlyThePinnedClusterGetsALease(t *testing.T) {
	ctx, m := t.Context(), fake.New(t, fake.Options{Clock: clocktesting.NewFakeClock(time.Now())})
	r := &Renewer{Cache: m.Store, Clusters: m.Clusters(m.Store)}
	manifests, err := template.Parse(fake.Sources("dev"), "dev", "fleet")
	if err != nil {
		t.Fatal(err)
	}
	inc, err := r.Clusters.Create(ctx, manifests, capi.Stamp{Run: "run", Epoch: 1})
	if err := errors.Join(err, m.Settle(ctx)); err != nil {
		t.Fatal(err)
	}
	cluster := &metav1.PartialObjectMetadata{Namespace: inc.Namespace, Name: inc.Name, UID: inc.UID}
	if c, err := r.connect(ctx, cluster); c != nil || err != nil {
		t.Errorf("before a run has identified the cluster: connection %v, error %v", c, err)
	}
	if err := r.Clusters.Pin(ctx, inc, "another"); err != nil {
		t.Fatal(err)
	}
	_, err = r.connect(ctx, cluster)
	if _, refused := errors.AsType[*capi.IdentityChangedError](err); !refused {
		t.Errorf("behind the kubeconfig of another cluster: %v", err)
	}
}
