package controller

import (
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/e2e/support/capi/fake"
	"github.com/refloat-dev/refloat/recovery/controller/cakeys"
)

// identities lists the Secrets that store CA keys.
func (w *world) identities() string {
	w.t.Helper()
	list := &corev1.SecretList{}
	w.must(w.store.Store.List(w.t.Context(), list))
	var names []string
	for _, s := range list.Items {
		if s.Type == cakeys.SecretType {
			names = append(names, s.Name)
		}
	}
	return strings.Join(names, " ")
}

// sameKeys compares the keys of the plan's cluster on a management cluster with the first ones.
func (w *world) sameKeys(at *fake.Management) {
	w.t.Helper()
	for _, purpose := range []string{"ca", "sa"} {
		s := &corev1.Secret{}
		err := at.Store.Get(w.t.Context(), types.NamespacedName{Namespace: namespace, Name: "dev-" + purpose}, s)
		if err != nil || string(s.Data["tls.key"]) != "key of "+purpose {
			w.t.Errorf("the cluster has %q, %v", s.Data["tls.key"], err)
		}
	}
}

// TestIdentityOutlivesItsRun deletes a rebuild after each of its writes, together with its copy of
// the keys. The next rebuild still gives the cluster its keys, and leaves only its own copy.
func TestIdentityOutlivesItsRun(t *testing.T) {
	deletedAtEveryWrite(t, func(t *testing.T) *world {
		w := newWorld(t)
		w.plan(keep)
		w.identity(w.existing(earlier), "ca", "sa")
		w.requestRun("run", v1beta1.OperationRebuild)
		return w
	}, func(t *testing.T, w *world) {
		own := &corev1.Secret{}
		own.Namespace, own.Name = namespace, "run-ca-keys"
		w.must(client.IgnoreNotFound(w.store.Store.Delete(t.Context(), own))) // as the garbage collector does
		w.insist("again")
		w.succeeds("again")
		w.sameKeys(w.store)
		if left := w.identities(); left != "again-ca-keys" {
			t.Errorf("identities are left in %s", left)
		}
	})
}

// TestIdentityOfAClusterThatGoes checks that a rebuild uses the copy of the keys if the cluster is
// being deleted, because its Secrets may be gone first.
func TestIdentityOfAClusterThatGoes(t *testing.T) {
	w := newWorld(t)
	w.plan(func(p *v1beta1.RecoveryPlan) {
		keep(p)
		p.Spec.Teardown.Loss.Unreachable = v1beta1.UnreachableAllowRebuild
	})
	w.identity(w.existing(earlier), "ca", "sa")
	w.store.HoldDeletion("dev", true)
	w.requestRun("first", v1beta1.OperationRebuild)
	w.until("first", "the deletion", func(*v1beta1.RecoveryRun) bool { return len(w.deletes) > 0 })
	w.revise("first", func(s *v1beta1.RecoveryRunSpec) { s.Cancel = &v1beta1.Cancellation{Reason: "no"} })
	w.failsWith("first", "Cancelled")
	w.must(w.store.Store.Delete(t.Context(), w.secret("dev-ca")))
	w.requestRun("run", v1beta1.OperationRebuild)
	w.until("run", "the teardown", inPhase(v1beta1.PhaseTeardown))
	w.store.HoldDeletion("dev", false)
	w.succeeds("run")
	w.sameKeys(w.store)
}

// TestIdentityElsewhere keeps the keys of a cluster on another management cluster. The copies are
// on this one.
func TestIdentityElsewhere(t *testing.T) {
	w := newWorld(t)
	w.abroad()
	w.plan(func(p *v1beta1.RecoveryPlan) { keep(p); madeElsewhere(p) })
	w.identityAt(w.far, w.existingElsewhere(), "ca", "sa")
	exported := func(want string) {
		t.Helper()
		id, from, err := w.r.caKeys.OfPlan(t.Context(), w.planNow())
		if err != nil || !strings.Contains(from, want) || string(id["ca"]["tls.key"]) != "key of ca" {
			t.Errorf("an export has %d parts of %q, %v; want %q", len(id), from, err, want)
		}
	}
	exported("of Cluster fleet/dev")
	w.requestRun("down", v1beta1.OperationTeardown)
	w.succeeds("down")
	exported("the CA keys saved by run down")
	w.requestRun("run", v1beta1.OperationRebuild)
	w.succeeds("run")
	w.at("", "dev")
	w.sameKeys(w.far)
	if kept := w.identities(); kept != "down-ca-keys run-ca-keys" {
		t.Errorf("the copies here are %s", kept)
	}
	for name, at := range map[string]*fake.Management{"dev-ca": w.store, "run-ca-keys": w.far} {
		if err := at.Store.Get(t.Context(), types.NamespacedName{Namespace: namespace, Name: name}, &corev1.Secret{}); !apierrors.IsNotFound(err) {
			t.Errorf("Secret %s is on the wrong management cluster: %v", name, err)
		}
	}
}
