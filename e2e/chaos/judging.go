package chaos

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"sync"
	"time"

	rbacv1 "k8s.io/api/rbac/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/e2e/chaos/auditlog"
	"github.com/refloat-dev/refloat/e2e/chaos/faultproxy"
	"github.com/refloat-dev/refloat/recovery/controller"
	"github.com/refloat-dev/refloat/recovery/controller/access"
	"github.com/refloat-dev/refloat/recovery/engine"
	"github.com/refloat-dev/refloat/recovery/report"
)

// judge checks the run by the audit logs, and compares its end with that of a run without faults.
func (t *trial) judge(ctx context.Context, marks []*auditlog.Mark, run *v1beta1.RecoveryRun) ([]auditlog.Breach, error) {
	events, err := t.events(ctx, marks)
	if err != nil {
		return nil, err
	}
	outputs, err := t.outputs(ctx, run)
	if err != nil {
		return nil, err
	}
	t.lifecycle.mu.Lock()
	identity, liveUID, stopped := t.lifecycle.identity, t.lifecycle.liveUID, maps.Clone(t.lifecycle.stopped)
	t.lifecycle.mu.Unlock()
	side := sidesOf(t.point.Operation)
	c := auditlog.Case{
		Namespace: t.namespace, Run: run.Name, RunUID: run.UID, Operation: t.point.Operation,
		Cluster: side.from, LiveUID: liveUID, Identity: identity,
		Budget:   budgetName,
		Before:   before,
		State:    state,
		Canaries: []string{bootstrapSecretCanary, stateCanary, hookCanary},
		Outputs:  outputs,
		Events:   events,
		Frozen:   t.point.Fault.Kind == faultproxy.Freeze,
	}
	if takesOver(t.point.Operation) {
		c.Takeover = &auditlog.Takeover{
			Record:     clusterName,
			FromPlan:   side.fromPlan,
			ToPlan:     side.toPlan,
			To:         side.to,
			FoundEpoch: foundEpoch(t.point.Operation), Stopped: stopped, Users: usersName, Calls: t.receiver.received(),
		}
	}
	found := slices.Concat(auditlog.Judge(c), t.runsOn(run), t.storedFirst(ctx, events))
	end, err := t.end(ctx, run)
	if err != nil {
		return found, err
	}
	if t.refused(run) {
		return found, nil
	}
	if why := t.point.Fault.Refuses; why != "" && (run.Status.Failure == nil || run.Status.Failure.Reason != why) {
		found = append(found, auditlog.Breach{
			Rule: leftAlone,
			What: fmt.Sprintf("the run ended with %+v, and had to leave the cluster alone with reason %s", run.Status.Failure, why),
		})
	}
	believed, err := t.disguise(ctx)
	return slices.Concat(found, t.compare(end), believed), err
}

// disguise adds a binding under a name of Kubernetes to the new cluster, and returns a violation unless
// a verification finds it.
func (t *trial) disguise(ctx context.Context) (_ []auditlog.Breach, err error) {
	if !t.point.Fault.Disguises {
		return nil, nil
	}
	workload, err := client.New(t.plane.AdminConfig(), client.Options{})
	if err != nil {
		return nil, err
	}
	binding := &rbacv1.ClusterRoleBinding{
		ObjectMeta: metav1.ObjectMeta{Name: "system:stranger"},
		RoleRef:    rbacv1.RoleRef{Kind: "ClusterRole", Name: "view"},
	}
	if err := workload.Create(ctx, binding, client.FieldOwner("kubeadm")); err != nil {
		return nil, err
	}
	defer func() { err = errors.Join(err, workload.Delete(ctx, binding)) }()
	v, err := controller.VerifyPlan(ctx, access.ForUser(t.client, ""), controller.VerifyOptions{
		Engine:    engine.New(engine.Options{}),
		Namespace: t.namespace,
		Plan:      planName,
	})
	if err != nil || slices.ContainsFunc(v.Details.Extra, func(f report.Finding) bool { return strings.HasSuffix(f.ID, binding.Name) }) {
		return nil, err
	}
	return []auditlog.Breach{{Rule: namesProveNothing, What: "a verification does not list ClusterRoleBinding system:stranger as extra"}}, nil
}

// runsOn returns a violation if a machine remains after its cluster was deleted, and the run does
// not report it.
func (t *trial) runsOn(run *v1beta1.RecoveryRun) []auditlog.Breach {
	t.lifecycle.mu.Lock()
	defer t.lifecycle.mu.Unlock()
	drain := run.Status.Deletion.Drain
	if !t.lifecycle.ranOn || run.Spec.Operation != v1beta1.OperationDrill || drain == nil {
		return nil
	}
	if drain.Outcome == v1beta1.DrainUnreachable || drain.Outcome == v1beta1.DrainSkipped ||
		slices.ContainsFunc(drain.Left, func(l v1beta1.Leftover) bool { return l.ID == machineID }) {
		return nil
	}
	return []auditlog.Breach{{
		Rule: runsOn,
		What: fmt.Sprintf("machine %s still runs without its cluster, and the run says: %s", machineID, drain.Message),
	}}
}

// refused reports whether the run failed because a hook was made to refuse its message. This ends a
// failover, and a new run continues it.
func (t *trial) refused(run *v1beta1.RecoveryRun) bool {
	kind, f := t.point.Fault.Kind, run.Status.Failure
	if f == nil || f.Reason != v1beta1.ReasonHookFailed || f.Phase != v1beta1.PhaseSwitch {
		return false
	}
	if kind != faultproxy.Conflict && kind != faultproxy.Storm {
		return false
	}
	return slices.ContainsFunc(t.sequence.Hits(), func(h faultproxy.Hit) bool { return h.Request.Server == auditlog.Receiver })
}

// quiet is how long an audit log must not grow before it counts as complete. A server responds
// shortly before it writes the line.
const quiet = 60 * time.Millisecond

// events returns the requests of the point on all servers.
func (t *trial) events(ctx context.Context, marks []*auditlog.Mark) ([]auditlog.Event, error) {
	var events []auditlog.Event
	var failed error
	grace := time.Now().Add(5 * time.Second)
	err := until(ctx, quiet, func() bool {
		n := len(events)
		for _, m := range marks {
			some, err := m.Since("refloat:" + t.namespace)
			failed = errors.Join(failed, err)
			events = append(events, some...)
		}
		calm := n == len(events) // also true if a point was interrupted and has no events
		return failed != nil || calm && (auditlog.Released(events, runName) || time.Now().After(grace))
	})
	return events, errors.Join(failed, err)
}

// compare compares the end with that of the run without faults.
func (t *trial) compare(end *outcome) []auditlog.Breach {
	if t.point.Fault.lawful(t.point, t.reference()) {
		return nil
	}
	reference := t.reference()
	if reference == nil {
		return t.adopt(end)
	}
	var out []auditlog.Breach
	if t.point.Fault.Late && t.point.Operation == v1beta1.OperationDrill {
		ignoreStray(reference, end)
	}
	for _, difference := range reference.differences(end) {
		out = append(out, auditlog.Breach{Rule: sameEnd, What: difference})
	}
	return out
}

// reference returns the end of the run without faults, or nil if there was none yet.
func (t *trial) reference() *outcome {
	references.Lock()
	defer references.Unlock()
	return t.references[string(t.point.Operation)]
}

// references protects the references of all worlds.
var references sync.Mutex

// adopt stores the end of the first run without faults as the reference.
func (t *trial) adopt(end *outcome) []auditlog.Breach {
	if t.point.Fault.Name != "" {
		return []auditlog.Breach{{Rule: "harness", What: "no run without faults to compare with"}}
	}
	end.writes = t.sequence.Writes()
	references.Lock()
	defer references.Unlock()
	t.references[string(t.point.Operation)] = end
	if end.result != string(v1beta1.ResultSucceeded) {
		return []auditlog.Breach{{Rule: sameEnd, What: "without faults the run ended as " + end.result}}
	}
	return nil
}
