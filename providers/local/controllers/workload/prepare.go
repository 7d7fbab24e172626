package workload

import (
	"context"
	"fmt"
	"strconv"

	corev1 "k8s.io/api/core/v1"
	storagev1 "k8s.io/api/storage/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	corev1ac "k8s.io/client-go/applyconfigurations/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/keys"
	"github.com/refloat-dev/refloat/providers/local/api"
)

// Provisioner is the provisioner of the default storage classes.
const Provisioner = "local.refloat.dev/simulated"

const (
	// DefaultStorageClass binds a claim when its first pod is scheduled, as the default classes of
	// kind and most clouds do.
	DefaultStorageClass = "standard"
	// ImmediateStorageClass binds a claim immediately, for claims without a pod.
	ImmediateStorageClass = "standard-immediate"
)

const defaultClassAnnotation = "storageclass.kubernetes.io/is-default-class"

// Prepare creates the storage classes of a new cluster and then labels it as simulated or not. If
// the label exists, Prepare changes nothing, so storage classes that a user deleted are not created
// again.
func (c *Cluster) Prepare(ctx context.Context) error {
	direct, err := c.connect()
	if err != nil {
		return err
	}
	return prepare(ctx, direct, !c.options.Containers)
}

func prepare(ctx context.Context, c client.Client, simulated bool) error {
	system := &corev1.Namespace{}
	err := c.Get(ctx, client.ObjectKey{Name: metav1.NamespaceSystem}, system)
	switch {
	case err == nil && system.Labels[keys.LabelSimulated] != "":
		return nil
	case err != nil && !apierrors.IsNotFound(err):
		return fmt.Errorf("read namespace %s: %w", metav1.NamespaceSystem, err)
	}
	for _, class := range storageClasses() {
		if err := c.Create(ctx, class, fieldOwner); err != nil && !apierrors.IsAlreadyExists(err) {
			return fmt.Errorf("create storage class %s: %w", class.Name, err)
		}
	}
	// The API server creates kube-system shortly after it is ready. Server-side apply creates it if
	// it does not exist yet, so there is no need to wait.
	mark := corev1ac.Namespace(metav1.NamespaceSystem).
		WithLabels(map[string]string{keys.LabelSimulated: strconv.FormatBool(simulated)})
	if err := c.Apply(ctx, mark, fieldOwner, client.ForceOwnership); err != nil {
		return fmt.Errorf("label namespace %s: %w", metav1.NamespaceSystem, err)
	}
	return nil
}

func storageClasses() []*storagev1.StorageClass {
	class := func(name string, mode storagev1.VolumeBindingMode) *storagev1.StorageClass {
		return &storagev1.StorageClass{
			Name:              name,
			Labels:            map[string]string{keys.LabelSimulated: api.SimulatedValue},
			Provisioner:       Provisioner,
			ReclaimPolicy:     new(corev1.PersistentVolumeReclaimDelete),
			VolumeBindingMode: new(mode),
		}
	}
	standard := class(DefaultStorageClass, storagev1.VolumeBindingWaitForFirstConsumer)
	standard.Annotations = map[string]string{defaultClassAnnotation: "true"}
	return []*storagev1.StorageClass{standard, class(ImmediateStorageClass, storagev1.VolumeBindingImmediate)}
}
