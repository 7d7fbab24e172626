package queue

import (
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	"sigs.k8s.io/controller-runtime/pkg/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/keys"
	"github.com/refloat-dev/refloat/api/v1beta1"
)

// present selects the runs without the label.
var present, _ = labels.Parse("!" + keys.LabelPast) // the selector is constant and always valid

// Present selects the runs without LabelPast.
func Present() client.ListOption { return client.MatchingLabelsSelector{Selector: present} }

// Cached configures how a manager caches runs. Runs with LabelPast are not cached. Of other
// finished runs, only the fields that controllers use are cached.
func Cached() map[client.Object]cache.ByObject {
	return map[client.Object]cache.ByObject{&v1beta1.RecoveryRun{}: {Label: present, Transform: slim}}
}

// slim removes the details of a finished run. Users read them from the API server. No controller
// updates such a run from the cache.
func slim(o any) (any, error) {
	run, ok := o.(*v1beta1.RecoveryRun)
	if !ok {
		return o, nil
	}
	run.ManagedFields = nil
	if !run.Finished() || len(run.Finalizers) > 0 {
		return o, nil
	}
	s := &run.Status
	s.Approval, s.Progress, s.Waiting, s.Verification, s.Loss, s.OverriddenHolds = nil, nil, nil, nil, nil, nil
	if p := s.Pinned; p != nil {
		s.Pinned = &v1beta1.PinnedInputs{
			Commit: p.Commit, PlanUID: p.PlanUID, PlanGeneration: p.PlanGeneration, FromPlan: p.FromPlan,
			Plan: v1beta1.RecoveryPlanSpec{Cluster: v1beta1.ClusterTemplate{Name: p.Plan.Cluster.Name}, Objective: p.Plan.Objective},
		}
	}
	if drain := s.Deletion.Drain; drain != nil {
		drain.Left = nil
	}
	for i := range s.Phases {
		s.Phases[i].Message = ""
	}
	if s.Failure != nil {
		s.Failure.Message = ""
	}
	conditions := make([]metav1.Condition, 0, len(s.Conditions))
	for _, c := range s.Conditions {
		conditions = append(conditions, metav1.Condition{Type: c.Type, Status: c.Status, Reason: c.Reason})
	}
	s.Conditions = conditions
	return run, nil
}
