// Package management finds the management cluster of a plan's cluster: the one that holds the plan,
// or another one that the plan names. Callers ask for it each time, so that the connection was
// checked just before.
package management

import (
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"sync"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/providers/capi"
	"github.com/refloat-dev/refloat/recovery"
)

const (
	// kubeconfigKey is the key in a kubeconfig Secret.
	kubeconfigKey = "value"
	// mostKnown limits how many connections are kept.
	mostKnown = 64
)

// Finder finds management clusters.
type Finder struct {
	// Here is the management cluster that holds the plans.
	Here *capi.Clusters
	// Reader reads Secrets there. It must not use a cache.
	Reader client.Reader
	// Dial connects to another management cluster; nil means Here.Elsewhere.
	Dial func(kubeconfig []byte) (*capi.Clusters, error)

	mu sync.Mutex
	// known keeps connections by the digest of their kubeconfig, so that the API discovery is not
	// repeated for each request.
	known map[[sha256.Size]byte]*capi.Clusters
}

// Place is the management cluster of a plan.
type Place struct {
	Namespace string
	// Named is nil for the management cluster that holds the plan.
	Named *v1beta1.LocalSecretReference
	// UID is the required UID of its kube-system namespace; empty for any.
	UID types.UID
}

// PlaceOf returns the place of a plan's cluster.
func PlaceOf(plan *v1beta1.RecoveryPlan) Place {
	return Place{Namespace: plan.Namespace, Named: plan.Spec.Cluster.ManagementClusterSecretRef}
}

// Find returns the access to a management cluster and its UID, which is empty for the one that
// holds the plan. The UID of another one is read each time. If it does not answer, the error is a
// capi.NotReadyError with v1beta1.ReasonManagementSilent. A problem with the Secret, or an unexpected UID, is a
// Fault.
func (f *Finder) Find(ctx context.Context, at Place) (*capi.Clusters, types.UID, error) {
	if at.Named == nil {
		return f.Here, "", nil
	}
	clusters, err := f.open(ctx, at)
	if err != nil {
		return nil, "", err
	}
	uid, err := clusters.Management(ctx)
	if err != nil {
		return nil, "", err
	}
	if at.UID != "" && uid != at.UID {
		return nil, "", recovery.Faultf(v1beta1.ReasonSecretUnusable,
			"the kubeconfig in %s connects to a different management cluster than before (kube-system UID %s, not %s); "+
				"nothing was changed there. Restore the Secret",
			secretOf(at), uid, at.UID)
	}
	own, err := f.Here.Management(ctx)
	if err != nil {
		return nil, "", err
	}
	if uid == own {
		return nil, "", recovery.Faultf(v1beta1.ReasonSecretUnusable,
			"the kubeconfig in %s connects to the management cluster of the plan itself; "+
				"use the kubeconfig of another one, or recreate the plan without spec.cluster.managementClusterSecretRef",
			secretOf(at))
	}
	return clusters, uid, nil
}

func secretOf(at Place) string {
	return fmt.Sprintf("Secret %s/%s (spec.cluster.managementClusterSecretRef)", at.Namespace, at.Named.Name)
}

// open connects with the current content of the Secret.
func (f *Finder) open(ctx context.Context, at Place) (*capi.Clusters, error) {
	ref, held := at.Named, &corev1.Secret{}
	err := f.Reader.Get(ctx, client.ObjectKey{Namespace: at.Namespace, Name: ref.Name}, held)
	if apierrors.IsNotFound(err) {
		return nil, recovery.Faultf(v1beta1.ReasonSecretUnusable,
			"%s does not exist; create it with the kubeconfig of the other management cluster", secretOf(at))
	}
	if err != nil {
		return nil, fmt.Errorf("read %s: %w", secretOf(at), err)
	}
	kubeconfig := held.Data[kubeconfigKey]
	if len(kubeconfig) == 0 {
		return nil, recovery.Faultf(v1beta1.ReasonSecretUnusable, "%s has no kubeconfig in key %s", secretOf(at), kubeconfigKey)
	}
	clusters, err := f.dial(kubeconfig)
	if refused, ok := errors.AsType[*capi.RefusedError](err); ok {
		return nil, recovery.Faultf(v1beta1.ReasonSecretUnusable, "%s: %s; nothing was changed", secretOf(at), refused.Message)
	}
	return clusters, err
}

func (f *Finder) dial(kubeconfig []byte) (*capi.Clusters, error) {
	digest := sha256.Sum256(kubeconfig)
	f.mu.Lock()
	defer f.mu.Unlock()
	if clusters := f.known[digest]; clusters != nil {
		return clusters, nil
	}
	dial := f.Dial
	if dial == nil {
		dial = f.Here.Elsewhere
	}
	clusters, err := dial(kubeconfig)
	if err != nil {
		return nil, err
	}
	if f.known == nil || len(f.known) >= mostKnown {
		f.known = map[[sha256.Size]byte]*capi.Clusters{}
	}
	f.known[digest] = clusters
	return clusters, nil
}

// RefuseManaging returns an error when config leads to a management cluster that one of the plans
// names. If it were deleted, nothing could manage its clusters. If it does not answer, it is
// recognized by its address and its CA.
func (f *Finder) RefuseManaging(ctx context.Context, plans []v1beta1.RecoveryPlan, config *rest.Config, kubeSystem types.UID) error {
	asked := map[v1beta1.LocalSecretReference]bool{}
	for i := range plans {
		at := PlaceOf(&plans[i])
		if at.Named == nil || asked[*at.Named] {
			continue
		}
		asked[*at.Named] = true
		other, err := f.open(ctx, at)
		if recovery.AsFault(err) != nil {
			continue // this plan cannot use its management cluster
		}
		if err != nil {
			return err
		}
		known := kubeSystem
		if _, silent := other.Management(ctx); silent != nil {
			known = ""
		}
		err = other.Workloads().RefuseManagement(ctx, config, known)
		if refused, ok := errors.AsType[*capi.RefusedError](err); ok {
			return recovery.Faultf(refused.Reason, "plan %s creates its cluster through this one: %s", plans[i].Name, refused.Message)
		}
		if err != nil {
			return err
		}
	}
	return nil
}
