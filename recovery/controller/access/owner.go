package access

import (
	"context"
	"fmt"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/providers/capi"
	"github.com/refloat-dev/refloat/recovery"
)

// StampOf returns the mark that this process sets on the clusters of the run.
func StampOf(o recovery.Observation) capi.Stamp {
	return capi.Stamp{Run: o.Run.UID, Epoch: o.Claimed}
}

// OwnsRun checks with a fresh read that this process still owns the run, and that the run has not
// failed since.
func (a *Access) OwnsRun(ctx context.Context, o recovery.Observation) error {
	run := &v1beta1.RecoveryRun{}
	if err := a.Reader.Get(ctx, client.ObjectKeyFromObject(o.Run), run); err != nil {
		return fmt.Errorf("read run %s before a cluster is changed: %w", o.Run.Name, err)
	}
	if run.UID != o.Run.UID || run.Status.Epoch != o.Claimed || run.Finished() ||
		(run.Status.Failure == nil) != (o.Run.Status.Failure == nil) {
		return &capi.DeposedError{Object: "run " + run.Name, Mine: o.Claimed, Found: run.Status.Epoch}
	}
	return nil
}

// OwnedByRun makes an object be deleted with the run.
func OwnedByRun(run *v1beta1.RecoveryRun) metav1.OwnerReference {
	return *metav1.NewControllerRef(run, v1beta1.GroupVersion.WithKind("RecoveryRun"))
}
