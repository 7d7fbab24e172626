package chaos

import (
	"context"
	"fmt"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	corev1apply "k8s.io/client-go/applyconfigurations/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/e2e/chaos/auditlog"
	"github.com/refloat-dev/refloat/providers/capi"
	"github.com/refloat-dev/refloat/recovery/record"
)

const (
	// standbyPlan and standbyCluster are the second plan and cluster of a failover.
	standbyPlan    = "standby"
	standbyCluster = "spare"
	hookSecret     = "hooks"
	// usersName is the ConfigMap in the directory that the switch applies.
	usersName  = "users"
	hookCanary = "canary-of-the-hook-55d0"
)

// sides are the clusters before and after an operation, with their plans. They differ only in a
// failover or failback.
type sides struct{ fromPlan, from, toPlan, to string }

func sidesOf(operation v1beta1.Operation) sides {
	switch operation {
	case v1beta1.OperationFailover:
		return sides{planName, clusterName, standbyPlan, standbyCluster}
	case v1beta1.OperationFailback:
		return sides{standbyPlan, standbyCluster, planName, clusterName}
	}
	return sides{planName, clusterName, planName, clusterName}
}

func takesOver(operation v1beta1.Operation) bool {
	return operation == v1beta1.OperationFailover || operation == v1beta1.OperationFailback
}

// foundEpoch returns the epoch of the active cluster's record before the operation.
func foundEpoch(operation v1beta1.Operation) int64 {
	if operation == v1beta1.OperationFailback {
		return 1
	}
	return 0
}

// policyOf returns the failover policy: the old cluster is deleted, and the switch uses a hook and
// a directory.
func policyOf(r *receiver) *v1beta1.PlanFailover {
	return &v1beta1.PlanFailover{
		Fence: v1beta1.FencePolicy{Method: v1beta1.FenceDelete},
		Switch: []v1beta1.SwitchHook{
			{Name: "dns", URL: r.url("dns"), SecretRef: &v1beta1.LocalSecretReference{Name: hookSecret}},
			{Name: usersName, Apply: "names"},
		},
	}
}

// prepareSides creates what a failover needs besides the primary plan: the receiver, the second
// plan and, before a failback, the record that the second plan is active.
func (t *trial) prepareSides(ctx context.Context, clusters *capi.Clusters, plan *v1beta1.RecoveryPlan) error {
	operation := t.point.Operation
	if !takesOver(operation) {
		return nil
	}
	var err error
	if t.receiver, err = t.startReceiver(); err != nil {
		return err
	}
	other := plan.DeepCopy()
	other.Name, other.Spec.Cluster.Name = standbyPlan, standbyCluster
	plan.Spec.Failover = policyOf(t.receiver)
	authorities := t.management.Authorities()
	secret := &corev1.Secret{ObjectMeta: metav1.ObjectMeta{Namespace: t.namespace, Name: hookSecret},
		StringData: map[string]string{"key": hookCanary, "token": hookCanary, "ca.crt": string(authorities.CA.Cert)}}
	for _, o := range []client.Object{other, secret} {
		if err := t.client.Create(ctx, o); err != nil {
			return fmt.Errorf("create %T: %w", o, err)
		}
	}
	users := corev1apply.ConfigMap(usersName, t.namespace).WithData(map[string]string{"cluster": sidesOf(operation).from})
	if err := t.client.Apply(ctx, users, client.FieldOwner("refloat-switch")); err != nil { // as an earlier switch did
		return fmt.Errorf("send users to the active cluster: %w", err)
	}
	if operation == v1beta1.OperationFailback {
		return t.prepareActive(ctx, clusters)
	}
	return nil
}

// prepareActive records that the second plan is active, as a failover does.
func (t *trial) prepareActive(ctx context.Context, clusters *capi.Clusters) error {
	obs, err := clusters.Observe(ctx, t.namespace, standbyCluster)
	if err != nil {
		return err
	}
	clusters.Destroyer = t.client
	if err := clusters.MarkActive(ctx, obs.Incarnation, 1, true); err != nil {
		return err
	}
	active := v1beta1.ActiveStatus{Plan: standbyPlan, Cluster: standbyCluster, Epoch: 1, Run: earlier}
	return t.client.Create(ctx, &v1beta1.ClusterRecord{
		ObjectMeta: metav1.ObjectMeta{Namespace: t.namespace, Name: clusterName},
		Spec:       v1beta1.ClusterRecordSpec{Active: &v1beta1.ActiveRole{ActiveStatus: active}},
	})
}

// again starts a failed failover again. It must succeed, because a failure must leave nothing that
// blocks it. Faults that last are left out.
func (t *trial) again(ctx context.Context, failed *v1beta1.RecoveryRun) ([]auditlog.Breach, error) {
	if !t.repeats(failed) {
		return nil, nil
	}
	t.clock.offset.Store(0) // the API server sets the creation time of the run by its own clock
	if err := t.startControllers(ctx); err != nil {
		return nil, err
	}
	defer t.stopAll()
	run := newRequest(t.namespace, runName+"-again", t.point.Operation)
	if err := t.create(ctx, run); err != nil {
		return nil, fmt.Errorf("request the failover again: %w", err)
	}
	breach := func(format string, args ...any) []auditlog.Breach {
		what := fmt.Sprintf("the run failed (%s: %s) and was requested again: ", failed.Status.Failure.Reason, failed.Status.Failure.Message)
		return []auditlog.Breach{{Rule: completes, What: what + fmt.Sprintf(format, args...)}}
	}
	done, err := t.await(ctx, run)
	if err != nil {
		return breach("%v", err), nil
	}
	if f := done.Status.Failure; f != nil {
		return breach("it failed in %s with %s: %s", f.Phase, f.Reason, f.Message), nil
	}
	s, err := t.activeRecord(ctx)
	if err != nil {
		return nil, err
	}
	side := sidesOf(t.point.Operation)
	if s == nil || s.Plan != side.toPlan || s.Pending.Plan != "" || s.Epoch <= foundEpoch(t.point.Operation) {
		return breach("it succeeded, and the record says %+v", s), nil
	}
	obs, err := (&capi.Clusters{Client: t.client, Reader: t.client, Clock: t.clock}).Observe(ctx, t.namespace, side.from)
	if err == nil && obs.Exists {
		return breach("it succeeded, and Cluster %s is still there", obs.Incarnation), nil
	}
	return nil, err
}

func (t *trial) repeats(run *v1beta1.RecoveryRun) bool {
	lasts := t.point.Fault.OwnSource || t.point.Fault.Refuses != ""
	return takesOver(t.point.Operation) && run.Status.FinishedAt != nil && run.Status.Failure != nil && !lasts
}

// activeRecord reads which cluster serves the primary plan.
func (t *trial) activeRecord(ctx context.Context) (*v1beta1.ActiveRole, error) {
	primary := &v1beta1.RecoveryPlan{}
	if err := t.client.Get(ctx, client.ObjectKey{Namespace: t.namespace, Name: planName}, primary); err != nil {
		return nil, err
	}
	return record.Active(ctx, t.client, primary)
}
