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
)

// hurried is a clock whose waits end at once.
type hurried struct{ *clocktesting.FakeClock }

func (hurried) After(time.Duration) <-chan time.Time { return time.After(0) }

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
