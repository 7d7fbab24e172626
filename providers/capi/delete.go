package capi

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strconv"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/keys"
	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/providers/capi/template"
)

// Delete deletes one incarnation through Cluster API. It first proves that all that goes with it
// belongs to the plan (see Prove; m is nil if the cluster path is unknown), and writes the stamp of the
// run to the Cluster. Then it deletes the Cluster with preconditions on UID and resourceVersion. If another
// process took over the run meanwhile, one of them has changed, and the API server refuses the
// request.
//
// Delete makes one attempt and does not wait. If the Cluster changed meanwhile, Delete returns a
// NotReadyError. The caller must then check in the current run whether the Cluster should still be
// deleted.
//
// Delete returns nil if the deletion is in progress, whoever started it, and a NotFoundError if the
// cluster is gone. After an IdentityChangedError, ForeignError, RefusedError or DeposedError, nothing
// was deleted.
func (c *Clusters) Delete(ctx context.Context, inc Incarnation, stamp Stamp, m *template.Manifests) error {
	if c.Destroyer == nil {
		return errNoDestroyer(inc)
	}
	if inc.UID == "" || stamp.Run == "" {
		return refusedf(v1beta1.ReasonInternalError, "Cluster %s: a deletion needs the UID of the cluster and of the run", inc)
	}
	cluster, err := c.deletable(ctx, inc, stamp)
	if err == nil && cluster != nil && unstarted(cluster) { // Cluster API does not delete paused Clusters
		// Once it is started, Cluster API takes over what it refers to.
		if _, err = c.Catalog().Prove(ctx, Observation{Incarnation: inc}, m); err == nil {
			err = c.Pin(ctx, inc, "")
		}
		if err == nil {
			cluster, err = c.deletable(ctx, inc, stamp)
		}
	}
	if err == nil && cluster != nil {
		cluster, err = c.proven(ctx, cluster, stamp, m)
	}
	if err != nil || cluster == nil {
		return err
	}
	if err := c.claim(ctx, cluster, stamp); err != nil {
		return unlessChanged(err, inc, "stamp")
	}
	err = c.Destroyer.Delete(ctx, cluster, client.PropagationPolicy(metav1.DeletePropagationBackground),
		client.Preconditions{UID: &cluster.UID, ResourceVersion: &cluster.ResourceVersion})
	if err != nil {
		return unlessChanged(err, inc, "delete")
	}
	return nil
}

// Fence writes a higher epoch to one incarnation, if it exists and this run may delete it. After
// Fence returned nil, processes with a lower epoch cannot delete the cluster: the precondition of
// their request fails, or they find the higher epoch. A process that takes over a run which may
// have sent a deletion must call Fence first.
//
// Like Delete, it makes one attempt and returns the same errors for a change and for a higher
// epoch. A Cluster that Delete would refuse needs no fence.
func (c *Clusters) Fence(ctx context.Context, inc Incarnation, stamp Stamp) error {
	if c.Destroyer == nil {
		return errNoDestroyer(inc)
	}
	cluster, err := c.deletable(ctx, inc, stamp)
	var gone *NotFoundError
	var changed *IdentityChangedError
	var foreign *ForeignError
	if errors.As(err, &gone) || errors.As(err, &changed) || errors.As(err, &foreign) {
		return nil
	}
	if err != nil || cluster == nil {
		return err
	}
	err = unlessChanged(c.claim(ctx, cluster, stamp), inc, "stamp")
	if errors.As(err, &gone) {
		return nil
	}
	return err
}

// getCluster reads the Cluster of an incarnation. It returns a NotFoundError if that is gone, and an
// IdentityChangedError if another Cluster has its name.
func (c *Clusters) getCluster(ctx context.Context, inc Incarnation) (*clusterv1.Cluster, error) {
	cluster := &clusterv1.Cluster{}
	if err := c.Reader.Get(ctx, types.NamespacedName{Namespace: inc.Namespace, Name: inc.Name}, cluster); err != nil {
		return nil, ifGone(err, inc, "read")
	}
	if cluster.UID != inc.UID {
		return nil, &IdentityChangedError{Object: "Cluster " + inc.String(), Want: inc.UID, Got: cluster.UID}
	}
	return cluster, nil
}

// deletable reads the Cluster and checks that this run may delete it. If it returns nil without an
// error, the Cluster is already being deleted.
func (c *Clusters) deletable(ctx context.Context, inc Incarnation, stamp Stamp) (*clusterv1.Cluster, error) {
	cluster, err := c.getCluster(ctx, inc)
	if err != nil {
		return nil, err
	}
	found, _ := stampOf(cluster.Annotations)
	switch {
	case cluster.DeletionTimestamp != nil:
		return nil, nil
	case found.Run == stamp.Run && found.Epoch > stamp.Epoch:
		return nil, &DeposedError{Object: "Cluster " + inc.String(), Mine: stamp.Epoch, Found: found.Epoch}
	}
	_, foreign, err := c.ownership(ctx, cluster)
	if err == nil && foreign != nil {
		err = foreign
	}
	if err != nil {
		return nil, err
	}
	return cluster, nil
}

// proven makes the proof for a deletable Cluster, and returns it as deletable does. It reads the Cluster
// again, because its status may have changed meanwhile. Its references must not have.
func (c *Clusters) proven(ctx context.Context, before *clusterv1.Cluster, stamp Stamp, m *template.Manifests) (*clusterv1.Cluster, error) {
	inc := Incarnation{Namespace: before.Namespace, Name: before.Name, UID: before.UID}
	if _, err := c.Catalog().Prove(ctx, Observation{Incarnation: inc}, m); err != nil {
		return nil, err
	}
	if c.Confirm != nil {
		if err := c.Confirm(ctx); err != nil {
			return nil, err
		}
	}
	cluster, err := c.deletable(ctx, inc, stamp)
	if cluster != nil && cluster.Generation != before.Generation {
		return nil, notReadyf(v1beta1.ReasonConflict, "Cluster %s changed before Refloat could delete it", inc)
	}
	return cluster, err
}

// claim writes the stamp if the Cluster did not change, and updates the resourceVersion in cluster.
func (c *Clusters) claim(ctx context.Context, cluster *clusterv1.Cluster, stamp Stamp) error {
	if found, _ := stampOf(cluster.Annotations); found == stamp {
		return nil
	}
	before := cluster.DeepCopy()
	metav1.SetMetaDataAnnotation(&cluster.ObjectMeta, keys.AnnotationRun, string(stamp.Run))
	cluster.Annotations[keys.AnnotationEpoch] = strconv.FormatInt(stamp.Epoch, 10)
	for name, value := range c.Labels {
		metav1.SetMetaDataLabel(&cluster.ObjectMeta, name, value)
	}
	return c.Destroyer.Patch(ctx, cluster, client.MergeFromWithOptions(before, client.MergeFromWithOptimisticLock{}))
}

// errNoDestroyer returns the error of a client without the right to delete.
func errNoDestroyer(inc Incarnation) error {
	return refusedf(v1beta1.ReasonMissingRights, "Cluster %s: this client of the management cluster has no right to delete it", inc)
}

// unlessChanged turns a conflict into a NotReadyError.
func unlessChanged(err error, inc Incarnation, verb string) error {
	switch {
	case err == nil:
		return nil
	case apierrors.IsConflict(err):
		return notReadyf(v1beta1.ReasonConflict, "Cluster %s changed before Refloat could %s it", inc, verb)
	}
	return ifGone(err, inc, verb)
}

func ifGone(err error, inc Incarnation, verb string) error {
	if apierrors.IsNotFound(err) {
		return &NotFoundError{Namespace: inc.Namespace, Name: inc.Name}
	}
	return fmt.Errorf("%s Cluster %s: %w", verb, inc, err)
}

// Discard deletes objects that Refloat created for a cluster whose Cluster was never created or is
// gone. They have our stamp and no owner, so nothing else deletes them. Providers act on an object
// only when a Cluster owns it, so nothing exists outside of the management cluster for them.
// Discard refuses to work while a Cluster with the name exists. If a newer process of the run
// created an object, Discard returns a DeposedError.
func (c *Clusters) Discard(ctx context.Context, inc Incarnation, stamp Stamp) error {
	if c.Destroyer == nil {
		return errNoDestroyer(inc)
	}
	obs, err := c.Observe(ctx, inc.Namespace, inc.Name)
	if err != nil {
		return err
	}
	if obs.Exists {
		return refusedf(v1beta1.ReasonClusterExists, "Cluster %s exists; its objects are deleted together with it", inc)
	}
	return c.discard(ctx, inc, "", stamp)
}

// Clear deletes objects that other runs created for a cluster and left without a Cluster. Otherwise,
// the current run would refuse to create the cluster. Clear does nothing while a Cluster exists.
func (c *Clusters) Clear(ctx context.Context, inc Incarnation, run types.UID) error {
	if c.Destroyer == nil {
		return errNoDestroyer(inc)
	}
	obs, err := c.Observe(ctx, inc.Namespace, inc.Name)
	if err != nil || obs.Exists {
		return err
	}
	return c.discard(ctx, inc, run, Stamp{})
}

// discard deletes abandoned objects, except those of the run kept and those of a newer process than
// that of stamp.
func (c *Clusters) discard(ctx context.Context, inc Incarnation, kept types.UID, stamp Stamp) error {
	items, err := c.Catalog().Contents(ctx, inc)
	items = slices.DeleteFunc(items, func(item Item) bool { return !item.Abandoned() || item.stamp.Run == kept })
	if err != nil || len(items) == 0 {
		return err
	}
	if _, err := c.Catalog().Prove(ctx, Observation{Incarnation: inc}, nil); err != nil {
		return err
	}
	for _, item := range items {
		if item.stamp.Run == stamp.Run && item.stamp.Epoch > stamp.Epoch {
			return &DeposedError{Object: item.Kind + " " + inc.Namespace + "/" + item.Name, Mine: stamp.Epoch, Found: item.stamp.Epoch}
		}
		about := &metav1.PartialObjectMetadata{Namespace: inc.Namespace, Name: item.Name}
		about.SetGroupVersionKind(item.gvk)
		err := c.Destroyer.Delete(ctx, about, client.Preconditions{UID: &item.UID, ResourceVersion: &item.version})
		if err != nil && !apierrors.IsNotFound(err) {
			return fmt.Errorf("delete %s %s/%s: %w", item.Kind, inc.Namespace, item.Name, err)
		}
	}
	return nil
}
