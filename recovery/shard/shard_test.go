package shard

import (
	"testing"
	"time"

	coordinationv1 "k8s.io/api/coordination/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/refloat-dev/refloat/api/keys"
	"github.com/refloat-dev/refloat/api/v1beta1"
)

// TestExactlyOneProcessHasEachRun holds for any label that a user may set.
func TestExactlyOneProcessHasEachRun(t *testing.T) {
	for _, label := range []string{"", "0", "1", "2", "-1", "01", "+1", "one"} {
		for _, started := range []*metav1.MicroTime{nil, {}} {
			run, have := &v1beta1.RecoveryRun{}, 0
			run.Labels, run.Status.StartedAt = map[string]string{keys.LabelShard: label}, started
			for _, role := range []Role{{Shards: 2}, {Name: "0"}, {Name: "1"}} {
				if role.CarriesOut(run) {
					have++
				}
			}
			if have != 1 || !(Role{}).CarriesOut(run) {
				t.Errorf("%d processes have a run with the label %q that started at %v", have, label, started)
			}
		}
	}
}

// TestEmptiest has a cache that shows none of the new labels.
func TestEmptiest(t *testing.T) {
	var plans []v1beta1.RecoveryPlan
	for i, label := range []string{"0", "0", "", "7", "", ""} {
		plans = append(plans, v1beta1.RecoveryPlan{UID: types.UID(rune('a' + i)), Labels: map[string]string{keys.LabelShard: label}})
	}
	a := &Assigner{Role: Role{Shards: 2}}
	for i, want := range []int{1, 1, 0, 1} {
		uid := plans[2+i].UID
		got := a.emptiest(plans, uid)
		if a.given[uid] = got; got != want {
			t.Errorf("plan %s gets shard %d, want %d", uid, got, want)
		}
	}
}

func TestShardIsDownWithoutRenewals(t *testing.T) {
	var r renewal
	for _, step := range []struct {
		second  int64
		version string
		down    bool
	}{{0, "", true}, {2, "1", false}, {19, "1", false}, {21, "1", true}, {23, "2", false}} {
		lease := &coordinationv1.Lease{ResourceVersion: step.version, Spec: coordinationv1.LeaseSpec{LeaseDurationSeconds: new(int32(15))}}
		if r = r.next(lease, time.Unix(step.second, 0)); r.down != step.down {
			t.Errorf("after %d s, the shard is down: %t", step.second, r.down)
		}
	}
}
