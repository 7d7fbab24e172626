package detect_test

import (
	"testing"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/providers/capi"
	"github.com/refloat-dev/refloat/recovery/detect"
)

func TestExpect(t *testing.T) {
	for name, test := range map[string]struct {
		seen                       capi.Observation
		byRun, failedOver          bool
		planned, vanished, watched bool
	}{
		"up":                     {seen: capi.Observation{Exists: true, Initialized: true}, watched: true},
		"being created":          {seen: capi.Observation{Exists: true}, planned: true},
		"paused":                 {seen: capi.Observation{Exists: true, Initialized: true, Paused: true}},
		"replaced by a standby":  {seen: capi.Observation{Exists: true, Initialized: true}, failedOver: true, planned: true},
		"a user deletes it":      {seen: capi.Observation{Exists: true, DeletingSince: at(1)}, watched: true},
		"a run deletes it":       {seen: capi.Observation{Exists: true, DeletingSince: at(1)}, byRun: true, planned: true},
		"a user has deleted it":  {vanished: true},
		"a run has deleted that": {byRun: true, planned: true},
	} {
		policy, plan := &v1beta1.FailoverPolicy{}, &v1beta1.RecoveryPlan{}
		policy.Status.Cluster, test.seen.UID = &v1beta1.WatchedCluster{UID: "uid"}, "uid"
		if test.failedOver {
			plan.Status.Active = &v1beta1.ActiveStatus{Plan: "standby"}
		}
		o := detect.Expect(detect.Observation{Policy: policy, Watched: policy.Status.Cluster}, plan, test.seen, test.byRun)
		if o.Planned != test.planned || (o.Vanished != "") != test.vanished || (o.Watched != nil) != test.watched {
			t.Errorf("%s: planned is %t, vanished %q, watched %+v", name, o.Planned, o.Vanished, o.Watched)
		}
	}
}
