package probe

import (
	"context"
	"fmt"
	"testing"
	"time"

	clocktesting "k8s.io/utils/clock/testing"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/providers/capi"
)

// region is a management cluster that counts its requests.
type region struct {
	Clusters
	silent bool
	asked  int
	during func()
}

func (r *region) Observe(_ context.Context, namespace, name string) (capi.Observation, error) {
	r.asked++
	if r.during != nil {
		r.during()
	}
	if r.silent {
		return capi.Observation{}, &capi.NotReadyError{Reason: v1beta1.ReasonManagementSilent, Message: "no answer"}
	}
	return capi.Observation{Exists: true, Namespace: namespace, Name: name, UID: "live"}, nil
}

// TestOneAsksForAll checks policies that watch clusters of a failed region. They do not wait one
// after the other, each sees the cluster in its status, and all notice when the region is back.
func TestOneAsksForAll(t *testing.T) {
	clock := clocktesting.NewFakeClock(time.Date(2026, 7, 1, 0, 0, 0, 0, time.UTC))
	l, far := NewProber(clock), &region{silent: true}
	look := func() (unreadable int) {
		for i := range 50 {
			name := fmt.Sprintf("prod-%d", i)
			plan := &v1beta1.RecoveryPlan{Namespace: "fleet", Name: name}
			plan.Spec.Cluster = v1beta1.ClusterTemplate{Name: name, ManagementClusterSecretRef: &v1beta1.LocalSecretReference{Name: "far"}}
			policy := &v1beta1.FailoverPolicy{}
			policy.Status.Cluster = &v1beta1.WatchedCluster{Name: name, UID: "remembered"}
			seen, why, err := l.See(t.Context(), far, policy, plan)
			if err != nil || (why == "") != (seen.UID == "live") || (why != "") != (seen.UID == "remembered") {
				t.Fatalf("%s: %+v, %q, %v", name, seen, why, err)
			}
			if why != "" {
				unreadable++
			}
		}
		return unreadable
	}
	if unreadable := look(); unreadable != 50 || far.asked != 1 {
		t.Errorf("%d of 50 clusters are not seen after %d questions, want one for all", unreadable, far.asked)
	}
	clock.Step(silentFor)
	far.during = func() { // another policy asks while the first one waits for the answer
		far.during = nil
		clock.Step(seeTimeout)
		look()
	}
	if look(); far.asked != 2 {
		t.Errorf("%d questions after the second one, which was not answered yet", far.asked)
	}
	clock.Step(silentFor)
	far.silent = false
	if unreadable := look(); unreadable != 0 || far.asked != 52 {
		t.Errorf("%d of 50 clusters are not seen after %d questions, although the region is back", unreadable, far.asked)
	}
}
