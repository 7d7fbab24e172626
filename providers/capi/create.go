package capi

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/types"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/keys"
	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/internal/nested"
	"github.com/refloat-dev/refloat/providers/capi/template"
)

// attempts is the maximum number of updates after conflicts. Cluster API writes the status of a
// Cluster a few times per second at most.
const attempts = 10

// Create creates every object of the manifests, the Cluster last, and returns the incarnation. If
// the same run calls it again, it continues where it stopped. It never changes objects that another
// run or anything else created, and returns a ForeignError for them. An object of an earlier
// incarnation that is still being deleted is a NotReadyError.
func (c *Clusters) Create(ctx context.Context, m *template.Manifests, stamp Stamp) (Incarnation, error) {
	return c.CreateWhile(ctx, m, stamp, func(context.Context) error { return nil })
}

// CreateWhile is Create with a check before each object. A process that was paused may have been
// replaced, and must not create more objects. wanted returns an error in that case, and CreateWhile
// returns it unchanged.
//
// The request of such a process can still arrive late, when the run has long ended and deleted its
// cluster. Providers ignore the other objects until a Cluster owns them. The Cluster is created
// paused, so that Cluster API ignores it, too. Pin starts it after another check.
func (c *Clusters) CreateWhile(
	ctx context.Context, m *template.Manifests, stamp Stamp, wanted func(context.Context) error,
) (Incarnation, error) {
	if c.Destroyer == nil {
		return Incarnation{}, errNoDestroyer(Incarnation{Namespace: m.Namespace, Name: m.Name})
	}
	uids, err := c.createShared(ctx, m)
	if err != nil {
		return Incarnation{}, err
	}
	for _, src := range m.Others {
		if err := wanted(ctx); err != nil {
			return Incarnation{}, err
		}
		created, err := c.createOne(ctx, m, src, stamp)
		if err != nil {
			return Incarnation{}, err
		}
		uids = append(uids, string(created.GetUID()))
	}
	if err := wanted(ctx); err != nil {
		return Incarnation{}, err
	}
	m = m.Annotated(keys.AnnotationPlan, c.plan).Annotated(keys.AnnotationObjects, strings.Join(uids, " "))
	cluster, err := c.createOne(ctx, m, paused(m.Cluster), stamp)
	if err != nil {
		return Incarnation{}, err
	}
	if err := wanted(ctx); err != nil {
		return Incarnation{}, err
	}
	inc := Incarnation{Namespace: m.Namespace, Name: m.Name, UID: cluster.GetUID()}
	// This comes before the owner references: some providers act on an object with an owner, although
	// the Cluster is paused.
	if err := c.Pin(ctx, inc, ""); err != nil {
		return Incarnation{}, err
	}
	for _, src := range m.Others {
		if err := c.own(ctx, src, inc); err != nil {
			return Incarnation{}, err
		}
	}
	return inc, nil
}

// paused returns the manifest of a Cluster with spec.paused and keys.AnnotationUnstarted.
func paused(cluster template.Source) template.Source {
	out := template.Source{Object: cluster.Object.DeepCopy(), From: cluster.From}
	out.Object.SetAnnotations(labels.Merge(out.Object.GetAnnotations(), labels.Set{keys.AnnotationUnstarted: out.Object.GetName()}))
	spec := nested.Map(out.Object.Object, "spec")
	if spec == nil {
		spec = map[string]any{}
		out.Object.Object["spec"] = spec
	}
	spec["paused"] = true
	return out
}

func (c *Clusters) createOne(
	ctx context.Context, m *template.Manifests, src template.Source, stamp Stamp,
) (*unstructured.Unstructured, error) {
	u := src.Object.DeepCopy()
	mark(u, m.Name, stamp)
	if u.GetKind() == clusterv1.ClusterKind {
		u.SetLabels(labels.Merge(u.GetLabels(), c.Labels))
	}
	err := c.Client.Create(ctx, u, client.FieldOwner(m.Manager))
	if err == nil {
		return u, nil
	}
	if !apierrors.IsAlreadyExists(err) {
		return nil, notCreated(src, err)
	}
	live := newUnstructured(u.GroupVersionKind())
	if err := c.Reader.Get(ctx, client.ObjectKeyFromObject(u), live); err != nil {
		if apierrors.IsNotFound(err) {
			return nil, &NotReadyError{Reason: v1beta1.ReasonConflict, Message: describe(u) + " was deleted during its creation"}
		}
		return nil, fmt.Errorf("read %s: %w", describe(u), err)
	}
	if found, _ := stampOf(live.GetAnnotations()); found.Run != stamp.Run {
		return nil, &ForeignError{Object: describe(live), Run: found.Run}
	}
	if live.GetDeletionTimestamp() != nil {
		return nil, &NotReadyError{Reason: v1beta1.ReasonConflict, Message: describe(live) + " is being deleted"}
	}
	return live, nil
}

func notCreated(src template.Source, err error) error {
	var status apierrors.APIStatus
	switch {
	case apierrors.IsInvalid(err):
		return rejected(src, err)
	case src.Object.GetKind() == "Secret" && errors.As(err, &status):
		// The error may quote the object.
		return fmt.Errorf("create %s (%s): the API server refused it (%d %s)",
			describe(src.Object), src.From, status.Status().Code, status.Status().Reason)
	}
	return fmt.Errorf("create %s (%s): %w", describe(src.Object), src.From, err)
}

// own makes the Cluster an owner of an object, so that the garbage collector deletes the object
// with the Cluster. Cluster API does this only for some kinds, and not if the Cluster is deleted
// before Cluster API saw it.
func (c *Clusters) own(ctx context.Context, src template.Source, inc Incarnation) error {
	live := newUnstructured(src.Object.GroupVersionKind())
	key := types.NamespacedName{Namespace: inc.Namespace, Name: src.Object.GetName()}
	for range attempts {
		if err := c.Reader.Get(ctx, key, live); err != nil {
			return fmt.Errorf("read %s: %w", describe(src.Object), err)
		}
		if slices.ContainsFunc(live.GetOwnerReferences(), func(o metav1.OwnerReference) bool { return o.UID == inc.UID }) {
			return nil
		}
		owned := live.DeepCopy()
		owned.SetLabels(labels.Merge(owned.GetLabels(), labels.Set{keys.LabelCluster: inc.Name}))
		owned.SetOwnerReferences(append(owned.GetOwnerReferences(), metav1.OwnerReference{
			APIVersion: servedVersion(c.Client.RESTMapper()).String(), Kind: "Cluster", Name: inc.Name, UID: inc.UID,
		}))
		err := c.Client.Patch(ctx, owned, client.MergeFromWithOptions(live, client.MergeFromWithOptimisticLock{}))
		if err == nil {
			return nil
		}
		if !apierrors.IsConflict(err) {
			return fmt.Errorf("set the owner of %s: %w", describe(src.Object), err)
		}
	}
	return notReadyf(v1beta1.ReasonConflict, "%s changed %d times while its owner was being set", describe(src.Object), attempts)
}

func mark(u *unstructured.Unstructured, cluster string, stamp Stamp) {
	annotations := labels.Merge(u.GetAnnotations(), labels.Set{
		keys.AnnotationRun:   string(stamp.Run),
		keys.AnnotationEpoch: strconv.FormatInt(stamp.Epoch, 10),
	})
	delete(annotations, corev1.LastAppliedConfigAnnotation)
	u.SetAnnotations(annotations)
	u.SetLabels(labels.Merge(u.GetLabels(), labels.Set{keys.LabelCluster: cluster}))
}

// maxEpoch is higher than any run gets. Each start of a controller adds one epoch.
const maxEpoch = 1 << 31

// stampOf returns the stamp of an object. ok is false if it has none. An invalid epoch counts as 0,
// which is lower than that of every process.
func stampOf(annotations map[string]string) (stamp Stamp, ok bool) {
	run := annotations[keys.AnnotationRun]
	epoch, err := strconv.ParseInt(annotations[keys.AnnotationEpoch], 10, 64)
	if err != nil || epoch < 0 || epoch > maxEpoch {
		epoch = 0
	}
	return Stamp{Run: types.UID(run), Epoch: epoch}, run != ""
}

func describe(o client.Object) string {
	kind := o.GetObjectKind().GroupVersionKind().Kind
	return kind + " " + o.GetNamespace() + "/" + o.GetName()
}
