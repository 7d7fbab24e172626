package controllers

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util"
	"sigs.k8s.io/cluster-api/util/secret"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/providers/local/controlplane"
)

// errSecret is wrapped by every error about invalid data in a Secret, which only its owner can fix.
// Errors never contain the data.
var errSecret = errors.New("invalid Secret")

// clusterSecrets reads and writes the Secrets that Cluster API defines for a cluster: its CA keys
// and its kubeconfig. The client reads without a cache, because a cache would contain every Secret
// of the management cluster.
type clusterSecrets struct {
	client client.Client
	key    types.NamespacedName
	owner  metav1.OwnerReference
}

// authorities returns the CA keys of the cluster. As Cluster API requires, it uses those in
// existing Secrets. It creates the missing ones.
func (s *clusterSecrets) authorities(ctx context.Context, now time.Time) (*controlplane.Authorities, error) {
	generated, err := controlplane.GenerateAuthorities(s.key.Name, now)
	if err != nil {
		return nil, fmt.Errorf("create the keys of cluster %s: %w", s.key, err)
	}
	for _, one := range []struct {
		purpose secret.Purpose
		pair    *controlplane.Pair
	}{
		{secret.ClusterCA, &generated.CA},
		{secret.FrontProxyCA, &generated.FrontProxy},
		{secret.ServiceAccount, &generated.ServiceAccount},
	} {
		if err := s.lookupOrSave(ctx, one.purpose, one.pair); err != nil {
			return nil, err
		}
	}
	return generated, nil
}

// lookupOrSave replaces pair with the content of the Secret for this purpose, or writes pair to a
// new Secret.
func (s *clusterSecrets) lookupOrSave(ctx context.Context, purpose secret.Purpose, pair *controlplane.Pair) error {
	found, err := s.get(ctx, purpose)
	if err != nil {
		return err
	}
	if found == nil {
		return s.create(ctx, purpose, map[string][]byte{secret.TLSCrtDataName: pair.Cert, secret.TLSKeyDataName: pair.Key})
	}
	pair.Cert, pair.Key = found.Data[secret.TLSCrtDataName], found.Data[secret.TLSKeyDataName]
	if len(pair.Cert) == 0 || len(pair.Key) == 0 {
		return fmt.Errorf("%w %s/%s: keys %s and %s must both be set", errSecret,
			found.Namespace, found.Name, secret.TLSCrtDataName, secret.TLSKeyDataName)
	}
	return s.adopt(ctx, found)
}

// kubeconfig creates or updates the kubeconfig Secret, and returns when its client certificate must
// be replaced.
func (s *clusterSecrets) kubeconfig(
	ctx context.Context, a *controlplane.Authorities, e controlplane.Endpoint, now time.Time,
) (time.Time, error) {
	found, err := s.get(ctx, secret.Kubeconfig)
	if err != nil {
		return time.Time{}, err
	}
	if found != nil {
		if renewAt := controlplane.RenewalOf(found.Data[secret.KubeconfigDataName], a, e); now.Before(renewAt) {
			return renewAt, s.adopt(ctx, found)
		}
	}
	data, err := controlplane.KubeconfigFor(a, s.key.Name, e, controlplane.Admin, now)
	if err != nil {
		return time.Time{}, fmt.Errorf("create the kubeconfig of cluster %s: %w", s.key, err)
	}
	renewAt := controlplane.RenewalOf(data, a, e)
	if renewAt.IsZero() {
		return renewAt, fmt.Errorf("%w %s-ca: its certificate is not that of a CA", errSecret, s.key)
	}
	return renewAt, s.writeKubeconfig(ctx, found, data)
}

func (s *clusterSecrets) writeKubeconfig(ctx context.Context, found *corev1.Secret, data []byte) error {
	fresh := map[string][]byte{secret.KubeconfigDataName: data}
	if found == nil {
		return s.create(ctx, secret.Kubeconfig, fresh)
	}
	if found.Type != clusterv1.ClusterSecretType {
		return fmt.Errorf("%w %s/%s: the type is %s, expected %s; delete the Secret, and it is recreated", errSecret,
			found.Namespace, found.Name, found.Type, clusterv1.ClusterSecretType)
	}
	found.Data = fresh
	s.claim(found)
	if err := s.client.Update(ctx, found); err != nil {
		return fmt.Errorf("update Secret %s/%s: %w", found.Namespace, found.Name, err)
	}
	return nil
}

// adopt sets owner and label of an existing Secret of Cluster API's type. Secrets of other types
// belong to the user who created them, and remain when the cluster is deleted.
func (s *clusterSecrets) adopt(ctx context.Context, found *corev1.Secret) error {
	if found.Type != clusterv1.ClusterSecretType {
		return nil
	}
	before := found.DeepCopy()
	if !s.claim(found) {
		return nil
	}
	if err := s.client.Patch(ctx, found, client.MergeFromWithOptions(before, client.MergeFromWithOptimisticLock{})); err != nil {
		return fmt.Errorf("adopt Secret %s/%s: %w", found.Namespace, found.Name, err)
	}
	return nil
}

// claim sets owner and label and reports whether that changed anything. An outdated owner of the
// same name, for example after a restore, is replaced.
func (s *clusterSecrets) claim(o *corev1.Secret) bool {
	owner := s.owner
	for _, other := range o.OwnerReferences {
		// An object can have only one controller. If there is another one, add a plain owner.
		if ptr.Deref(other.Controller, false) && (other.Kind != owner.Kind || other.Name != owner.Name) {
			owner.Controller = nil
		}
	}
	owners := util.EnsureOwnerRef(slices.Clone(o.OwnerReferences), owner)
	changed := !slices.EqualFunc(owners, o.OwnerReferences, sameOwner) ||
		o.Labels[clusterv1.ClusterNameLabel] != s.key.Name
	o.OwnerReferences = owners
	metav1.SetMetaDataLabel(&o.ObjectMeta, clusterv1.ClusterNameLabel, s.key.Name)
	return changed
}

func sameOwner(a, b metav1.OwnerReference) bool { return a.UID == b.UID && a.Name == b.Name }

// remove deletes the Secrets that the control plane owns. Garbage collection would delete them
// later, but not in every environment, and the keys of a deleted cluster should not remain.
func (s *clusterSecrets) remove(ctx context.Context) error {
	for _, purpose := range []secret.Purpose{
		secret.Kubeconfig, secret.ClusterCA, secret.FrontProxyCA, secret.ServiceAccount,
	} {
		found, err := s.get(ctx, purpose)
		if err != nil {
			return err
		}
		if found == nil || !slices.ContainsFunc(found.OwnerReferences, func(r metav1.OwnerReference) bool { return r.UID == s.owner.UID }) {
			continue
		}
		err = s.client.Delete(ctx, found, client.Preconditions{UID: &found.UID})
		if client.IgnoreNotFound(err) != nil {
			return fmt.Errorf("delete Secret %s/%s: %w", found.Namespace, found.Name, err)
		}
	}
	return nil
}

// get returns the Secret for a purpose, or nil.
func (s *clusterSecrets) get(ctx context.Context, purpose secret.Purpose) (*corev1.Secret, error) {
	found := &corev1.Secret{}
	key := client.ObjectKey{Namespace: s.key.Namespace, Name: secret.Name(s.key.Name, purpose)}
	err := s.client.Get(ctx, key, found)
	if apierrors.IsNotFound(err) {
		return nil, nil
	}
	if err != nil {
		return nil, fmt.Errorf("read Secret %s: %w", key, err)
	}
	return found, nil
}

func (s *clusterSecrets) create(ctx context.Context, purpose secret.Purpose, data map[string][]byte) error {
	fresh := &corev1.Secret{
		Namespace:       s.key.Namespace,
		Name:            secret.Name(s.key.Name, purpose),
		Labels:          map[string]string{clusterv1.ClusterNameLabel: s.key.Name},
		OwnerReferences: []metav1.OwnerReference{s.owner},
		Type:            clusterv1.ClusterSecretType,
		Data:            data,
	}
	if err := s.client.Create(ctx, fresh); err != nil {
		return fmt.Errorf("create Secret %s/%s: %w", fresh.Namespace, fresh.Name, err)
	}
	return nil
}
