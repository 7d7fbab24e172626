package record

import (
	"context"

	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/providers/capi"
	"github.com/refloat-dev/refloat/recovery/controller/access"
)

// Current reads the record of a cluster, and adds what the holder of its lock has done so far. A run writes that
// into the record at its end, or when it suspends GitOps. The reader must not be a cache.
func Current(ctx context.Context, reader client.Reader, namespace, cluster string) (v1beta1.ClusterRecordSpec, error) {
	record, err := (&access.Access{Reader: reader}).ClusterRecord(ctx, namespace, cluster)
	if err != nil || record.Holder == nil {
		return record, err
	}
	holder, err := FindRun(ctx, reader, namespace, *record.Holder)
	if holder != nil {
		AddResult(&record, cluster, holder)
	}
	return record, err
}

// IdentityOf returns the kube-system UID of a Cluster that a run created, or took over as a standby; empty for any other.
func IdentityOf(ctx context.Context, reader client.Reader, inc capi.Incarnation) (types.UID, error) {
	record, err := Current(ctx, reader, inc.Namespace, inc.Name)
	if known := record.IncarnationOf(inc.UID); known.Run != "" {
		return known.KubeSystemUID, err
	}
	return "", err
}
