package chaos

import (
	"context"
	"errors"
	"fmt"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/keys"
	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/e2e/chaos/auditlog"
	"github.com/refloat-dev/refloat/providers/capi"
)

// secondName is the name of a run that another user creates while the first one is in progress.
const secondName = runName + "-second"

// secondRequest creates the same run as another user. Its label keeps it out of the controller's
// cache until the first run is checked.
func secondRequest(ctx context.Context, t *trial) error {
	run := newRequest(t.namespace, secondName, t.point.Operation)
	run.Labels = map[string]string{keys.LabelPast: string(t.point.Operation)}
	return t.create(ctx, run)
}

// repeat repeats a run that succeeded: it reveals the run of the second user, or deletes the run
// and creates it again. Neither may change the cluster, and the recreated run must fail.
func (t *trial) repeat(ctx context.Context, first *v1beta1.RecoveryRun) ([]auditlog.Breach, error) {
	if !t.point.Fault.Repeat || first.Status.FinishedAt == nil || first.Status.Failure != nil {
		return nil, nil
	}
	if t.point.Fault.action != nil && len(t.sequence.Hits()) == 0 {
		return nil, nil // the run ended before the fault, so there is no second run
	}
	before, err := t.clusterUID(ctx)
	if err != nil {
		return nil, err
	}
	run, err := t.secondRun(ctx, first)
	if err != nil {
		return nil, fmt.Errorf("repeat the request: %w", err)
	}
	if err := t.startProcess(ctx); err != nil {
		return nil, err
	}
	defer t.stopAll()
	breach := func(format string, args ...any) []auditlog.Breach {
		return []auditlog.Breach{{Rule: onlyOnce, What: "the request was repeated: " + fmt.Sprintf(format, args...)}}
	}
	done, err := t.await(ctx, run)
	if err != nil {
		return breach("%v", err), nil
	}
	after, err := t.clusterUID(ctx)
	switch {
	case err != nil:
		return nil, err
	case t.point.Fault.action == nil && done.Status.Failure == nil:
		return breach("run %s was carried out", run.Name), nil
	case after != before:
		return breach("Cluster %s is another one", clusterName), nil
	case t.point.Bug != "" && done.Status.Failure != nil: // it tells why a bug had no effect
		return []auditlog.Breach{{Rule: "harness", What: "the second run failed: " + done.Status.Failure.Message}}, nil
	}
	return nil, nil
}

// secondRun reveals the run of the other user, or creates the first one again, with its plan.
func (t *trial) secondRun(ctx context.Context, first *v1beta1.RecoveryRun) (*v1beta1.RecoveryRun, error) {
	if t.point.Fault.action != nil {
		second := newRequest(t.namespace, secondName, t.point.Operation)
		patch := fmt.Appendf(nil, `{"metadata":{"labels":{%q:null}}}`, keys.LabelPast)
		return second, t.client.Patch(ctx, second, client.RawPatch(types.MergePatchType, patch))
	}
	if err := t.client.Delete(ctx, first); err != nil {
		return nil, err
	}
	old := &v1beta1.RecoveryPlan{}
	if err := t.client.Get(ctx, client.ObjectKey{Namespace: t.namespace, Name: planName}, old); err != nil {
		return nil, err
	}
	plan := &v1beta1.RecoveryPlan{
		ObjectMeta: metav1.ObjectMeta{Namespace: old.Namespace, Name: old.Name, Labels: old.Labels, Annotations: old.Annotations},
		Spec:       old.Spec,
	}
	if err := errors.Join(t.client.Delete(ctx, old), t.client.Create(ctx, plan)); err != nil {
		return nil, err
	}
	// It names the present Cluster, so only its own name can stop it.
	again := newRequest(t.namespace, runName, t.point.Operation)
	var last error
	err := until(ctx, 20*time.Millisecond, func() bool {
		last = t.create(ctx, again)
		return !apierrors.IsAlreadyExists(last)
	})
	if err != nil {
		return nil, err
	}
	return again, last
}

func (t *trial) clusterUID(ctx context.Context) (types.UID, error) {
	obs, err := (&capi.Clusters{Client: t.client, Reader: t.client, Clock: t.clock}).Observe(ctx, t.namespace, clusterName)
	return obs.UID, err
}
