package access

import (
	"errors"
	"testing"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"

	"github.com/refloat-dev/refloat/api/v1beta1"
)

// TestOnlyTheSpecConflicts checks that a schedule that writes the record does not keep a run from taking the lock. Another run does.
func TestOnlyTheSpecConflicts(t *testing.T) {
	scheme := runtime.NewScheme()
	if err := v1beta1.AddToScheme(scheme); err != nil {
		t.Fatal(err)
	}
	for _, holder := range []string{"mine", "other"} {
		record := &v1beta1.ClusterRecord{Namespace: "fleet", Name: "dev"}
		c := fake.NewClientBuilder().WithScheme(scheme).WithObjects(record).WithStatusSubresource(record).Build()
		a := &Access{Client: c, Reader: c}
		err := a.ChangeClusterRecord(t.Context(), "fleet", "dev", func(spec *v1beta1.ClusterRecordSpec) error {
			spec.Holder = &v1beta1.RunIdentity{Name: "mine"}
			record.Status.Schedules = []v1beta1.ScheduleRecord{{Name: "nights"}}
			err := c.Status().Update(t.Context(), record)
			if holder == "other" {
				record.Spec.Holder = &v1beta1.RunIdentity{Name: "other"}
				err = errors.Join(err, c.Update(t.Context(), record))
			}
			return err
		})
		if err := c.Get(t.Context(), client.ObjectKeyFromObject(record), record); err != nil {
			t.Fatal(err)
		}
		if apierrors.IsConflict(err) != (holder == "other") || record.Spec.Holder.Name != holder || len(record.Status.Schedules) != 1 {
			t.Errorf("want the holder %s: %v, %+v", holder, err, record)
		}
	}
}
