package check

import (
	"cmp"
	"context"
	"fmt"
	"time"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/hook"
	"github.com/refloat-dev/refloat/recovery/hub"
)

// checkHub limits the requests to one hub.
const checkHub = 10 * time.Second

// hubsLetGo checks that each hub answers and allows what a rebuild needs. It calls no hook. A run learns the same when it
// detaches the cluster.
func hubsLetGo(ctx context.Context, s *Subject) (found []Finding) {
	plan := s.scope().Spec
	if len(plan.Hubs) == 0 {
		return nil
	}
	_, cluster, err := s.Observe(ctx, s.scope(), plan.Cluster.Name)
	if err != nil {
		return failure(err)
	}
	for _, h := range plan.Hubs {
		checked, err := askHub(ctx, s, h)
		found = append(found, judgeHub(s.plan.Name, h, cluster.Exists, checked, err)...)
	}
	return found
}

func askHub(ctx context.Context, s *Subject, h v1beta1.Hub) (hub.Checked, error) {
	ctx, cancel := context.WithTimeout(ctx, checkHub)
	defer cancel()
	request := hub.Request{Hub: h, Plan: s.plan.Namespace + "/" + s.plan.Name, Cluster: s.plan.Spec.Cluster.Name}
	return hub.Caller{Hooks: hook.Sender{Secret: s.Secret}}.Check(ctx, s.scope(), request)
}

// judgeHub judges the check of a hub. Only a refusal to detach an existing cluster stops a run.
func judgeHub(plan string, h v1beta1.Hub, exists bool, checked hub.Checked, err error) (found []Finding) {
	switch {
	case exists && recovery.AsFault(err) != nil:
		found = blocker(fmt.Sprintf("hub %s would stop a rebuild or teardown: %v", h.Name, err), "")
	case err != nil || checked.NoRegister != nil:
		found = warning(fmt.Sprintf("hub %s may not get the next cluster: %v", h.Name, cmp.Or(err, checked.NoRegister)), "")
	}
	if exists && checked.Detached {
		found = append(found, warning("hub "+h.Name+" is still detached from the cluster", "run refloat cluster register "+plan)...)
	}
	return found
}
