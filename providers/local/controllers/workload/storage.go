package workload

import (
	"cmp"
	"context"
	"fmt"
	"os"
	"path/filepath"

	corev1 "k8s.io/api/core/v1"
	storagev1 "k8s.io/api/storage/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/utils/ptr"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/handler"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/refloat-dev/refloat/api/keys"
	"github.com/refloat-dev/refloat/internal/ctrlopts"
	"github.com/refloat-dev/refloat/providers/local/api"
)

// Annotations between Kubernetes' volume controllers and a provisioner.
const (
	provisionerAnnotation     = "volume.kubernetes.io/storage-provisioner"
	betaProvisionerAnnotation = "volume.beta.kubernetes.io/storage-provisioner"
	selectedNodeAnnotation    = "volume.kubernetes.io/selected-node"
	provisionedByAnnotation   = "pv.kubernetes.io/provisioned-by"
	betaClassAnnotation       = "volume.beta.kubernetes.io/storage-class"
	noProvisioner             = "kubernetes.io/no-provisioner"
)

// disk is the directory with the data of the volumes. It is empty in a simulated cluster.
type disk string

// create makes the directory of a volume writable for every user, also for pods without an fsGroup.
func (d disk) create(volume string) error {
	if d == "" {
		return nil
	}
	dir := filepath.Join(string(d), volume)
	if err := os.MkdirAll(dir, 0o700); err != nil {
		return err
	}
	return os.Chmod(dir, 0o777) //nolint:gosec // the parent is private
}

// adapt makes a volume with data a local one, because backup tools skip a hostPath. Kubernetes requires
// a node affinity for it, and all nodes share the directory.
func (d disk) adapt(spec *corev1.PersistentVolumeSpec) {
	if d == "" {
		return
	}
	spec.PersistentVolumeSource = corev1.PersistentVolumeSource{Local: &corev1.LocalVolumeSource{Path: spec.HostPath.Path}}
	spec.MountOptions = nil // they are meant for the disks of a cloud, and the kubelet would pass them to mount
	spec.NodeAffinity = &corev1.VolumeNodeAffinity{Required: &corev1.NodeSelector{NodeSelectorTerms: []corev1.NodeSelectorTerm{{
		MatchExpressions: []corev1.NodeSelectorRequirement{{Key: corev1.LabelOSStable, Operator: corev1.NodeSelectorOpExists}},
	}}}}
}

func (d disk) remove(volume string) error {
	if d == "" {
		return nil
	}
	return os.RemoveAll(filepath.Join(string(d), volume)) // the name of an object has no slash
}

func setupStorage(mgr ctrl.Manager, o Options) error {
	var data disk
	if o.Containers {
		data = disk(o.Volumes)
	}
	err := ctrl.NewControllerManagedBy(mgr).Named("local-claims").
		For(&corev1.PersistentVolumeClaim{}).
		Watches(&storagev1.StorageClass{}, handler.EnqueueRequestsFromMapFunc(claimsOfClass(mgr.GetClient()))).
		Complete(&claimReconciler{client: mgr.GetClient(), disk: data})
	if err != nil {
		return err
	}
	return ctrl.NewControllerManagedBy(mgr).Named("local-volumes").
		For(&corev1.PersistentVolume{}).
		Complete(&volumeReconciler{client: mgr.GetClient(), disk: data})
}

// claimsOfClass returns the claims that wait for a storage class.
func claimsOfClass(c client.Client) handler.MapFunc {
	return func(ctx context.Context, class client.Object) []reconcile.Request {
		var claims corev1.PersistentVolumeClaimList
		if err := c.List(ctx, &claims); err != nil {
			ctrl.LoggerFrom(ctx).Error(err, "list the claims of a storage class", "class", class.GetName())
			return nil
		}
		return ctrlopts.Requests(claims.Items, func(claim *corev1.PersistentVolumeClaim) bool {
			return claim.Spec.VolumeName == "" && className(claim) == class.GetName()
		})
	}
}

// claimReconciler provisions a volume for each claim. It replaces the provisioners of all classes,
// because the workloads use classes of a real cloud, whose drivers are only simulated here.
type claimReconciler struct {
	client client.Client
	disk   disk
}

// Reconcile creates the volume of one claim.
func (r *claimReconciler) Reconcile(ctx context.Context, request reconcile.Request) (reconcile.Result, error) {
	claim := &corev1.PersistentVolumeClaim{}
	if err := r.client.Get(ctx, request.NamespacedName, claim); err != nil {
		return reconcile.Result{}, client.IgnoreNotFound(err)
	}
	class := &storagev1.StorageClass{}
	if name := className(claim); name == "" {
		return reconcile.Result{}, nil
	} else if err := r.client.Get(ctx, client.ObjectKey{Name: name}, class); err != nil {
		return reconcile.Result{}, client.IgnoreNotFound(err)
	}
	if !wantsVolume(claim, class) {
		return reconcile.Result{}, nil
	}
	volume := volumeFor(claim, class)
	r.disk.adapt(&volume.Spec)
	if err := r.disk.create(volume.Name); err != nil {
		return reconcile.Result{}, fmt.Errorf("create the directory for claim %s: %w", request, err)
	}
	if err := r.client.Create(ctx, volume); err != nil && !apierrors.IsAlreadyExists(err) {
		return reconcile.Result{}, fmt.Errorf("create volume %s for claim %s: %w", volume.Name, request, err)
	}
	return reconcile.Result{}, nil
}

// volumeReconciler deletes the volumes of claimReconciler when their claims are gone.
type volumeReconciler struct {
	client client.Client
	disk   disk
}

// Reconcile deletes a volume if it is released and its reclaim policy allows it.
func (r *volumeReconciler) Reconcile(ctx context.Context, request reconcile.Request) (reconcile.Result, error) {
	volume := &corev1.PersistentVolume{}
	if err := r.client.Get(ctx, request.NamespacedName, volume); err != nil {
		return reconcile.Result{}, client.IgnoreNotFound(err)
	}
	if !disposable(volume) {
		return reconcile.Result{}, nil
	}
	err := r.client.Delete(ctx, volume, client.Preconditions{UID: &volume.UID})
	if client.IgnoreNotFound(err) != nil {
		return reconcile.Result{}, fmt.Errorf("delete released volume %s: %w", volume.Name, err)
	}
	return reconcile.Result{}, r.disk.remove(volume.Name)
}

// wantsVolume reports whether Kubernetes has requested a volume for the claim by an annotation. A
// claim that waits for its first consumer also needs the node that the scheduler chose.
func wantsVolume(claim *corev1.PersistentVolumeClaim, class *storagev1.StorageClass) bool {
	if claim.Spec.VolumeName != "" || !claim.DeletionTimestamp.IsZero() || class.Provisioner == noProvisioner {
		return false
	}
	provisioner := claim.Annotations[provisionerAnnotation]
	provisioner = cmp.Or(provisioner, claim.Annotations[betaProvisionerAnnotation])
	if provisioner == "" || provisioner != class.Provisioner {
		return false
	}
	waits := ptr.Deref(class.VolumeBindingMode, storagev1.VolumeBindingImmediate) == storagev1.VolumeBindingWaitForFirstConsumer
	return !waits || claim.Annotations[selectedNodeAnnotation] != ""
}

func disposable(volume *corev1.PersistentVolume) bool {
	return volume.Labels[keys.LabelSimulated] == api.SimulatedValue &&
		volume.DeletionTimestamp.IsZero() &&
		volume.Status.Phase == corev1.VolumeReleased &&
		volume.Spec.PersistentVolumeReclaimPolicy == corev1.PersistentVolumeReclaimDelete
}

// volumeFor returns the volume for a claim. Its name contains the UID of the claim, so that it
// cannot be created twice.
func volumeFor(claim *corev1.PersistentVolumeClaim, class *storagev1.StorageClass) *corev1.PersistentVolume {
	name := "pvc-" + string(claim.UID)
	return &corev1.PersistentVolume{
		Name:        name,
		Labels:      map[string]string{keys.LabelSimulated: api.SimulatedValue},
		Annotations: map[string]string{provisionedByAnnotation: class.Provisioner},
		Spec: corev1.PersistentVolumeSpec{
			Capacity:                      corev1.ResourceList{corev1.ResourceStorage: claim.Spec.Resources.Requests[corev1.ResourceStorage]},
			AccessModes:                   claim.Spec.AccessModes,
			VolumeMode:                    claim.Spec.VolumeMode,
			MountOptions:                  class.MountOptions,
			PersistentVolumeReclaimPolicy: ptr.Deref(class.ReclaimPolicy, corev1.PersistentVolumeReclaimDelete),
			StorageClassName:              class.Name,
			ClaimRef: &corev1.ObjectReference{
				APIVersion: "v1", Kind: "PersistentVolumeClaim",
				Namespace: claim.Namespace, Name: claim.Name, UID: claim.UID, ResourceVersion: claim.ResourceVersion,
			},
			PersistentVolumeSource: corev1.PersistentVolumeSource{
				HostPath: &corev1.HostPathVolumeSource{Path: api.VolumeDirectory + "/" + name},
			},
		},
	}
}

func className(claim *corev1.PersistentVolumeClaim) string {
	if name, ok := claim.Annotations[betaClassAnnotation]; ok {
		return name
	}
	return ptr.Deref(claim.Spec.StorageClassName, "")
}
