package probe

import (
	"cmp"
	"context"
	"fmt"

	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/providers/capi"
	"github.com/refloat-dev/refloat/recovery/queue"
)

// Records returns what runs recorded about the Clusters that they created.
func Records(reader client.Reader) capi.Records {
	return func(ctx context.Context, inc capi.Incarnation, by types.UID) (capi.Recorded, error) {
		known := capi.Recorded{}
		// An unfinished run may not have recorded the UID of its Cluster yet.
		for _, which := range []client.ListOption{queue.ThatMade(inc.UID), queue.Unfinished()} {
			runs := &v1beta1.RecoveryRunList{}
			if err := reader.List(ctx, runs, client.InNamespace(inc.Namespace), which); err != nil {
				return known, fmt.Errorf("list the runs that created clusters: %w", err)
			}
			for i := range runs.Items {
				t := runs.Items[i].Status.Target
				if t == nil || t.Name != inc.Name || t.UID != inc.UID && (t.UID != "" || runs.Items[i].UID != by) {
					continue
				}
				known.Made = true
				known.KubeSystemUID = cmp.Or(t.KubeSystemUID, known.KubeSystemUID)
			}
			if known.Made {
				break
			}
		}
		return known, nil
	}
}

// Identity returns the kube-system UID that runs recorded for an incarnation; empty when none did.
func Identity(ctx context.Context, reader client.Reader, inc capi.Incarnation) (types.UID, error) {
	runs := &v1beta1.RecoveryRunList{}
	if err := reader.List(ctx, runs, client.InNamespace(inc.Namespace), queue.ThatMade(inc.UID)); err != nil {
		return "", fmt.Errorf("list the runs that created clusters: %w", err)
	}
	for i := range runs.Items {
		if t := runs.Items[i].Status.Target; t != nil && t.KubeSystemUID != "" {
			return t.KubeSystemUID, nil
		}
	}
	return "", nil
}
