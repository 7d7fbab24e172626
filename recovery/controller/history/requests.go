package history

import (
	"context"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/gates"
)

// RememberRequest stores the run in the record of its cluster before anything else.
func (s *Store) RememberRequest(ctx context.Context, o recovery.Observation) error {
	return s.ChangeClusterRecord(ctx, o.Plan.Namespace, o.Plan.Spec.Cluster.Name, func(record *v1beta1.ClusterRecordSpec) error {
		gates.Remember(record, o.Run)
		return nil
	})
}
