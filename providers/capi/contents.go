package capi

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"golang.org/x/sync/errgroup"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/secret"

	"github.com/refloat-dev/refloat/api/keys"
	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/internal/nested"
	words "github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/providers/capi/proof"
)

// Item is an object on the management cluster that belongs to a workload cluster.
type Item struct {
	Kind, Name string
	UID        types.UID
	Finalizers []string
	Deleting   bool
	// Owned is true if the item is deleted with the Cluster or its other owners. If another living
	// object owns it as well, the item stays and is not Owned.
	Owned bool
	// Made is true if Refloat created the item, in any run.
	Made bool
	// InUse is true for a ClusterClass that other Clusters use. It cannot be deleted until they
	// stop using it.
	InUse bool
	// Message is the condition that explains why the deletion is blocked, if any.
	Message string
	// Reason classifies Message, if there is a reason of v1beta1.Waiting for it.
	Reason string
	// AtWork is true if Cluster API or a provider is deleting it, and nothing shows that this fails.
	AtWork bool

	gvk     schema.GroupVersionKind
	version string
	stamp   Stamp
	owners  []types.UID
}

// Goes reports whether the item disappears without Refloat when the Cluster is gone.
func (i Item) Goes() bool { return i.Owned || i.Deleting }

// Abandoned reports whether only Refloat can delete the item: it created the item, which has no owner.
func (i Item) Abandoned() bool { return i.Made && !i.Goes() && len(i.owners) == 0 }

// String returns the item with its finalizers and the reason why it stays.
func (i Item) String() string {
	s := i.Kind + " " + i.Name
	if len(i.Finalizers) > 0 {
		s += " (finalizer " + strings.Join(i.Finalizers, ", ") + ")"
	}
	if i.Message != "" {
		s += ": " + i.Message
	}
	return s
}

// Contents lists the objects of one incarnation besides the Cluster itself: objects of Cluster API
// kinds, Secrets and ConfigMaps that have its name or are owned by it. A deletion is complete when
// the Cluster is gone and Contents is empty.
func (c *Catalog) Contents(ctx context.Context, inc Incarnation) ([]Item, error) {
	kinds, err := c.kinds(ctx)
	if err != nil {
		return nil, err
	}
	wellKnown := map[string]bool{}
	for _, purpose := range []secret.Purpose{secret.Kubeconfig, secret.ClusterCA, secret.EtcdCA, secret.FrontProxyCA, secret.ServiceAccount} {
		wellKnown[secret.Name(inc.Name, purpose)] = true
	}
	lists, err := c.listAll(ctx, kinds, inc.Namespace)
	if err != nil {
		return nil, err
	}
	var items []Item
	var found []*metav1.PartialObjectMetadata
	line := c.lineage(inc)
	for n, gvk := range kinds {
		for _, listed := range lists[n] {
			if belongs(&listed.ObjectMeta, gvk, inc, wellKnown) {
				o := &metav1.PartialObjectMetadata{ObjectMeta: listed.ObjectMeta}
				o.SetGroupVersionKind(gvk)
				items, found = append(items, itemOf(o, gvk)), append(found, o)
				line.known[o.UID] = o
			}
		}
	}
	for i := range items {
		if items[i].Owned, err = line.goes(ctx, found[i]); err != nil {
			return nil, err
		}
		for _, owner := range found[i].OwnerReferences {
			items[i].Message = cmp.Or(items[i].Message, line.held[owner.UID])
		}
	}
	slices.SortFunc(items, func(a, b Item) int { return cmp.Or(cmp.Compare(a.Kind, b.Kind), cmp.Compare(a.Name, b.Name)) })
	return items, nil
}

// listsAtOnce is the maximum number of parallel list requests.
const listsAtOnce = 16

// listAll lists the metadata of every kind, in the order of kinds. The items must not be changed.
func (c *Catalog) listAll(ctx context.Context, kinds []schema.GroupVersionKind, namespace string) ([][]*proof.Object, error) {
	lists := make([][]*proof.Object, len(kinds))
	group, ctx := errgroup.WithContext(ctx)
	group.SetLimit(listsAtOnce)
	for i, gvk := range kinds {
		group.Go(func() (err error) {
			if lists[i], err = c.metadataOfKind(ctx, gvk, namespace); errors.Is(err, errNotServed) {
				return nil // the upgrade of any provider would otherwise keep deleted clusters from coming back
			}
			return err
		})
	}
	return lists, group.Wait()
}

func belongs(o *metav1.ObjectMeta, gvk schema.GroupVersionKind, inc Incarnation, wellKnown map[string]bool) bool {
	if gvk.Kind == "Cluster" && gvk.Group == clusterv1.GroupVersion.Group {
		return false
	}
	if inc.UID != "" && slices.ContainsFunc(o.OwnerReferences, func(ref metav1.OwnerReference) bool { return ref.UID == inc.UID }) {
		return true
	}
	return o.Labels[clusterv1.ClusterNameLabel] == inc.Name || o.Labels[keys.LabelCluster] == inc.Name ||
		gvk.Kind == "Secret" && wellKnown[o.Name]
}

// itemOf sets everything except Owned, which needs a lineage.
func itemOf(o *metav1.PartialObjectMetadata, gvk schema.GroupVersionKind) Item {
	stamp, stamped := stampOf(o.Annotations)
	item := Item{
		Kind: gvk.Kind, Name: o.Name, UID: o.UID, Finalizers: o.Finalizers, Deleting: o.DeletionTimestamp != nil,
		Made: stamped && stamp.Run != "" && o.Labels[keys.LabelCluster] != "",
		gvk:  gvk, version: o.ResourceVersion, stamp: stamp,
	}
	for _, ref := range o.OwnerReferences {
		item.owners = append(item.owners, ref.UID)
	}
	return item
}

// Blocker returns the object that blocks the deletion of a Cluster: one that is being deleted, has
// finalizers, and has no such object below it. If there is none, it returns the Cluster, if that
// reports what it waits for. It returns nil if nothing is known to block the deletion.
func (c *Catalog) Blocker(ctx context.Context, inc Incarnation) (*Item, error) {
	items, err := c.Contents(ctx, inc)
	if err != nil {
		return nil, err
	}
	blocker := deepest(items)
	if blocker == nil {
		blocker = &Item{Kind: "Cluster", Name: inc.Name, UID: inc.UID, gvk: c.clusterGVK()}
	}
	live := newUnstructured(blocker.gvk)
	err = c.reader.Get(ctx, types.NamespacedName{Namespace: inc.Namespace, Name: blocker.Name}, live)
	if apierrors.IsNotFound(err) || err == nil && live.GetUID() != blocker.UID {
		return nil, nil // gone meanwhile
	}
	if err != nil {
		return nil, fmt.Errorf("read %s %s: %w", blocker.Kind, blocker.Name, err)
	}
	blocker.Finalizers, blocker.Deleting, blocker.Message = live.GetFinalizers(), live.GetDeletionTimestamp() != nil, deletionMessage(live)
	blocker.Reason = deletionReason(live)
	if failure := failureOf(live); blocker.ofProvider() && failure != "" {
		blocker.Message = failure
	} else {
		blocker.AtWork = deletionInProgress(live, c.clock.Now())
	}
	ordinary := len(blocker.Finalizers) == 0 || slices.Contains(blocker.Finalizers, clusterv1.ClusterFinalizer)
	if blocker.UID == inc.UID && blocker.Message == "" && ordinary {
		return nil, nil // Cluster API works on it
	}
	return blocker, nil
}

// cloudDeletionTimeout is how long a provider may take to delete a machine or a network without any error.
const cloudDeletionTimeout = 15 * time.Minute

// heldUp are the reasons of the condition Deleting with which Cluster API waits for something else than a provider.
var heldUp = []string{
	clusterv1.MachineDeletingDrainingNodeReason,
	clusterv1.MachineDeletingWaitingForVolumeDetachReason,
	clusterv1.InternalErrorReason,
}

// deletionInProgress reports whether only Cluster API or a provider holds an object, and has not had much time yet.
func deletionInProgress(live *unstructured.Unstructured, now time.Time) bool {
	since, foreign := live.GetDeletionTimestamp(), func(finalizer string) bool { return !strings.Contains(finalizer, "cluster.x-k8s.io") }
	paused := hasKey(live.GetAnnotations(), clusterv1.PausedAnnotation) ||
		conditionsOf(live)[clusterv1.PausedCondition].Status == metav1.ConditionTrue
	waits := deletionReason(live) != "" || slices.Contains(heldUp, conditionsOf(live)[clusterv1.DeletingCondition].Reason)
	recent := since != nil && now.Sub(since.Time) < cloudDeletionTimeout
	return recent && !paused && !waits && !slices.ContainsFunc(live.GetFinalizers(), foreign)
}

// deepest returns the first item that is being deleted, has finalizers, and has no such item below
// it. Items between two of them need not have finalizers.
func deepest(items []Item) *Item {
	owners := map[types.UID][]types.UID{}
	for _, item := range items {
		owners[item.UID] = item.owners
	}
	above := map[types.UID]bool{}
	var climb func([]types.UID)
	climb = func(uids []types.UID) {
		for _, uid := range uids {
			if !above[uid] {
				above[uid] = true
				climb(owners[uid])
			}
		}
	}
	holds := func(item Item) bool { return item.Deleting && len(item.Finalizers) > 0 }
	for _, item := range items {
		if holds(item) {
			climb(item.owners)
		}
	}
	for i, item := range items {
		if holds(item) && !above[item.UID] {
			return &items[i]
		}
	}
	return nil
}

// deletionMessage returns the condition that explains a pending deletion. There is none if only
// finalizers of other controllers are left.
func deletionMessage(live *unstructured.Unstructured) string {
	conditions := conditionsOf(live)
	says := func(kind string, status bool) string {
		if c := conditions[kind]; c.Message != "" && (c.Status == metav1.ConditionTrue) == status {
			return oneLine(c.Message)
		}
		return ""
	}
	deleting := says(clusterv1.DeletingCondition, true)
	switch conditions[clusterv1.DeletingCondition].Reason {
	case clusterv1.DeletionCompletedReason:
		return ""
	case clusterv1.ClusterDeletingWaitingForBeforeDeleteHookReason:
		if hook := says(clusterv1.ClusterTopologyReconciledCondition, false); hook != "" {
			deleting += ": " + hook
		}
	}
	if hasKey(live.GetAnnotations(), clusterv1.PausedAnnotation) {
		return "paused by annotation " + clusterv1.PausedAnnotation
	}
	return cmp.Or(says(clusterv1.PausedCondition, true), deleting, says("Ready", false))
}

// deletionReason returns the reason for a deletion that waits for a hook; otherwise "".
func deletionReason(live *unstructured.Unstructured) string {
	switch conditionsOf(live)[clusterv1.DeletingCondition].Reason {
	case clusterv1.ClusterDeletingWaitingForBeforeDeleteHookReason,
		clusterv1.MachineDeletingWaitingForPreDrainHookReason, clusterv1.MachineDeletingWaitingForPreTerminateHookReason:
		return v1beta1.ReasonDeletionHook
	}
	return ""
}

// conditionsOf returns the conditions of an object of any kind, by type.
func conditionsOf(live *unstructured.Unstructured) map[string]metav1.Condition {
	found := map[string]metav1.Condition{}
	conditions := nested.Maps(live.Object, "status", "conditions")
	newer := nested.Maps(live.Object, "status", "v1beta2", "conditions") // of v1beta1 objects
	for _, c := range append(conditions, newer...) {
		found[nested.String(c, "type")] = metav1.Condition{
			Status: metav1.ConditionStatus(nested.String(c, "status")), Reason: nested.String(c, "reason"), Message: nested.String(c, "message"),
		}
	}
	return found
}

// oneLine shortens a condition message to one line.
func oneLine(message string) string {
	const limit = 300
	return words.Line(message, limit)
}
