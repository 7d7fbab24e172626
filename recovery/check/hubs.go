package check

import (
	"context"
	"fmt"
	"time"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/check/verdict"
	"github.com/refloat-dev/refloat/recovery/hook"
	"github.com/refloat-dev/refloat/recovery/hub"
)

// checkHub limits the requests to one hub.
const checkHub = 10 * time.Second

// hubs checks that each hub answers and allows what a rebuild needs. It calls no hook.
func (e *evaluation) hubs(ctx context.Context) error {
	plan := e.run.Status.Pinned.Plan
	if len(plan.Hubs) == 0 || e.cutOff {
		return nil
	}
	_, cluster, err := e.Observe(ctx, e.run, plan.Cluster.Name)
	if err != nil {
		return err
	}
	for _, h := range plan.Hubs {
		checked, err := e.askHub(ctx, h)
		e.facts.Faults = append(e.facts.Faults, hubFaults(e.plan.Name, h, cluster.Exists, checked, err)...)
	}
	return nil
}

func (e *evaluation) askHub(ctx context.Context, h v1beta1.Hub) (hub.Checked, error) {
	ctx, cancel := context.WithTimeout(ctx, checkHub)
	defer cancel()
	request := hub.Request{Hub: h, Plan: e.plan.Namespace + "/" + e.plan.Name, Cluster: e.plan.Spec.Cluster.Name}
	return hub.Caller{Hooks: hook.Sender{Secret: e.Secret}}.Check(ctx, e.run, request)
}

// hubFaults judges the check of a hub. Only a refusal to detach an existing cluster stops a run.
func hubFaults(plan string, h v1beta1.Hub, exists bool, checked hub.Checked, err error) []verdict.Fault {
	var out []verdict.Fault
	add := func(warning bool, format string, args ...any) {
		out = append(out, verdict.Fault{
			Check:   verdict.CheckHubs,
			Warning: warning,
			Message: "hub " + h.Name + " " + fmt.Sprintf(format, args...),
		})
	}
	switch {
	case exists && recovery.AsFault(err) != nil:
		add(false, "would stop a rebuild or teardown: %v", err)
	case err != nil:
		add(true, "may not get the next cluster: %v", err)
	case checked.NoRegister != nil:
		add(true, "may not get the next cluster: %v", checked.NoRegister)
	}
	if exists && checked.Detached {
		add(true, "is still detached from the cluster. To fix it: refloat cluster register %s", plan)
	}
	return out
}
