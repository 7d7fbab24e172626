package capi

import (
	"cmp"
	"context"
	"strconv"
	"strings"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/keys"
	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/providers/capi/proof"
)

// kubectl, clusterctl move and restored backups copy annotations together with the object. So the
// annotation that allows Refloat to delete a Cluster has the UID of that Cluster, which a copy does
// not have.

// Records returns what runs recorded about a Cluster without this annotation. It is missing if the
// creation was interrupted before it was written.
type Records func(ctx context.Context, inc Incarnation, run types.UID) (Recorded, error)

// Recorded is what a run recorded about a Cluster.
type Recorded struct {
	// Made is true if a run created this Cluster.
	Made bool
	// KubeSystemUID is the UID of the cluster's kube-system namespace. It is empty if no run read
	// it.
	KubeSystemUID types.UID
}

// markOf parses keys.AnnotationIncarnation into the UID of the Cluster and that of its kube-system
// namespace, which can be empty.
func markOf(annotations map[string]string) (cluster, kubeSystem types.UID) {
	first, second, _ := strings.Cut(annotations[keys.AnnotationIncarnation], "/")
	return types.UID(first), types.UID(second)
}

// ownership checks whether Refloat may delete a Cluster. If not, foreign is set. It also returns
// the known UID of the cluster's kube-system namespace.
func (c *Clusters) ownership(ctx context.Context, cluster *clusterv1.Cluster) (kubeSystem types.UID, foreign *ForeignError, err error) {
	inc := Incarnation{Namespace: cluster.Namespace, Name: cluster.Name, UID: cluster.UID}
	stamp, stamped := stampOf(cluster.Annotations)
	bound, kubeSystem := markOf(cluster.Annotations)
	if bound != cluster.UID {
		kubeSystem = ""
	}
	var known Recorded
	if stamped && bound == "" {
		if known, err = c.recorded(ctx, inc, stamp.Run); err != nil {
			return "", nil, err
		}
	}
	handOver := proof.AdoptCommand("cluster", inc.Namespace, inc.Name, inc.UID)
	if bound == cluster.UID || known.Made || adopted(cluster) || unstarted(cluster) {
		return cmp.Or(kubeSystem, known.KubeSystemUID), c.ofAnotherPlan(cluster), nil
	}
	if c.plan != "" {
		handOver += " " + keys.AnnotationPlan + "=" + c.plan
	}
	return "", &ForeignError{Object: "Cluster " + inc.String(), Adopt: handOver, Copied: stamped}, nil
}

// ofAnotherPlan returns a ForeignError if a Cluster names another plan than that of this access.
func (c *Clusters) ofAnotherPlan(cluster *clusterv1.Cluster) *ForeignError {
	plan := cluster.Annotations[keys.AnnotationPlan]
	if plan == "" || plan == c.plan {
		return nil
	}
	inc := Incarnation{Namespace: cluster.Namespace, Name: cluster.Name}
	return &ForeignError{Object: "Cluster " + inc.String(), Plan: plan, Adopt: HandOverCommand(inc, c.plan)}
}

// HandOverCommand returns the command that gives a Cluster to a plan.
func HandOverCommand(inc Incarnation, plan string) string {
	return proof.AnnotateCommand("cluster", inc.Namespace, inc.Name, keys.AnnotationPlan+"="+plan)
}

// unstarted reports whether Refloat created a Cluster and did not start it yet; see CreateWhile.
// Nothing exists for it, so any run may delete it.
func unstarted(cluster *clusterv1.Cluster) bool {
	return ptr.Deref(cluster.Spec.Paused, false) && cluster.Annotations[keys.AnnotationUnstarted] == cluster.Name
}

// start marks a Cluster as one that Refloat may delete, and unpauses it if Refloat paused it.
func start(cluster *clusterv1.Cluster, kubeSystem types.UID) {
	if unstarted(cluster) {
		cluster.Spec.Paused = nil
	}
	delete(cluster.Annotations, keys.AnnotationUnstarted)
	incarnation := strings.TrimSuffix(string(cluster.UID)+"/"+string(kubeSystem), "/")
	metav1.SetMetaDataAnnotation(&cluster.ObjectMeta, keys.AnnotationIncarnation, incarnation)
}

// adopted reports whether a user allowed Refloat to delete this Cluster.
func adopted(cluster *clusterv1.Cluster) bool {
	return cluster.Annotations[keys.AnnotationAdopt] == string(cluster.UID)
}

func (c *Clusters) recorded(ctx context.Context, inc Incarnation, run types.UID) (Recorded, error) {
	switch {
	case c.Records != nil:
		return c.Records(ctx, inc, run)
	case c.Home != nil:
		return c.Home.recorded(ctx, inc, run)
	}
	return Recorded{}, nil
}

// Pin records in keys.AnnotationIncarnation that Refloat may delete this incarnation, and the UID of its
// kube-system namespace, unless that is empty. It starts a Cluster that was just created, and names
// the plan on one that names none. A recorded UID is not overwritten. If it differs, Pin returns an
// IdentityChangedError.
func (c *Clusters) Pin(ctx context.Context, inc Incarnation, kubeSystem types.UID) error {
	if c.Destroyer == nil {
		return errNoDestroyer(inc)
	}
	for range attempts {
		cluster, err := c.getCluster(ctx, inc)
		if err != nil {
			return err
		}
		bound, known := markOf(cluster.Annotations)
		unnamed := c.plan != "" && cluster.Annotations[keys.AnnotationPlan] == ""
		switch {
		case bound != inc.UID:
			known = ""
		case kubeSystem != "" && known != "" && known != kubeSystem:
			return errWrongCluster(inc, known, kubeSystem)
		case !unnamed && (kubeSystem == "" || known == kubeSystem):
			return nil
		}
		before := cluster.DeepCopy()
		start(cluster, cmp.Or(kubeSystem, known))
		if unnamed {
			cluster.Annotations[keys.AnnotationPlan] = c.plan
		}
		err = c.Destroyer.Patch(ctx, cluster, client.MergeFromWithOptions(before, client.MergeFromWithOptimisticLock{}))
		if !apierrors.IsConflict(err) {
			return unlessChanged(err, inc, "mark")
		}
	}
	return notReadyf(v1beta1.ReasonConflict, "Cluster %s changed %d times while it was being marked", inc, attempts)
}

// AllowDeletion hands a Cluster to the plan, as a user does with kubectl. It fails if the Cluster was
// recreated meanwhile.
func (c *Clusters) AllowDeletion(ctx context.Context, inc Incarnation) error {
	before := c.Catalog().clusterNamed(inc)
	cluster := before.DeepCopy()
	cluster.SetUID(inc.UID)
	cluster.SetAnnotations(map[string]string{keys.AnnotationAdopt: string(inc.UID), keys.AnnotationPlan: c.plan})
	return unlessChanged(c.Client.Patch(ctx, cluster, client.MergeFrom(before)), inc, "adopt")
}

// MarkActive records on one incarnation whether it is active since an epoch. A higher epoch is not
// overwritten. It makes one attempt. After a NotFoundError or IdentityChangedError, there is no
// Cluster to update. If the Cluster changed meanwhile, it returns a NotReadyError.
func (c *Clusters) MarkActive(ctx context.Context, inc Incarnation, epoch int64, serves bool) error {
	if c.Destroyer == nil {
		return errNoDestroyer(inc)
	}
	cluster, err := c.getCluster(ctx, inc)
	if err != nil {
		return err
	}
	found, err := strconv.ParseInt(cluster.Annotations[keys.AnnotationActiveEpoch], 10, 64)
	marked := found == epoch && cluster.Annotations[keys.AnnotationActive] == strconv.FormatBool(serves)
	if err == nil && (found > epoch || marked) {
		return nil
	}
	before := cluster.DeepCopy()
	metav1.SetMetaDataAnnotation(&cluster.ObjectMeta, keys.AnnotationActiveEpoch, strconv.FormatInt(epoch, 10))
	cluster.Annotations[keys.AnnotationActive] = strconv.FormatBool(serves)
	patch := client.MergeFromWithOptions(before, client.MergeFromWithOptimisticLock{})
	return unlessChanged(c.Destroyer.Patch(ctx, cluster, patch), inc, "mark")
}
