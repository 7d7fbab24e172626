package controller

import (
	"errors"
	"fmt"
	"maps"
	"strings"
	"syscall"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/e2e/support/capi/fake"
	"github.com/refloat-dev/refloat/providers/capi"
	"github.com/refloat-dev/refloat/providers/capi/template"
	"github.com/refloat-dev/refloat/recovery"
)

func keep(p *v1beta1.RecoveryPlan) { p.Spec.Cluster.CA = v1beta1.CAKeep }

// newKeeping returns a world whose controller has a store in memory, and that store.
func newKeeping(t *testing.T) (*world, *faultyStore) {
	keeping := &team{world: newWorld(t), values: map[string]string{}}
	keeping.useRepositoryAndStore()
	return keeping.world, keeping.files
}

// dropSecrets deletes the kept Secrets of all clusters.
func (s *faultyStore) dropSecrets() {
	maps.DeleteFunc(s.files, func(name string, _ []byte) bool { return strings.HasPrefix(name, "secrets-") })
}

// hasNoKeys checks that the run gave a cluster no keys, so that its provider creates new ones.
func (w *world) hasNoKeys(cluster string) {
	w.t.Helper()
	err := w.store.Store.Get(w.t.Context(), types.NamespacedName{Namespace: namespace, Name: cluster + "-ca"}, &corev1.Secret{})
	if !apierrors.IsNotFound(err) {
		w.t.Errorf("Secret %s-ca: %v, want none", cluster, err)
	}
}

// identity writes the Secrets of a cluster as a control plane provider does.
func (w *world) identity(inc capi.Incarnation, purposes ...string) {
	w.t.Helper()
	w.identityAt(w.store, inc, purposes...)
}

func (w *world) identityAt(m *fake.Management, inc capi.Incarnation, purposes ...string) {
	w.t.Helper()
	for _, purpose := range purposes {
		w.must(m.Store.Create(w.t.Context(), &corev1.Secret{
			Namespace: namespace, Name: inc.Name + "-" + purpose, Labels: map[string]string{clusterv1.ClusterNameLabel: inc.Name},
			OwnerReferences: []metav1.OwnerReference{{APIVersion: clusterv1.GroupVersion.String(), Kind: "Cluster", Name: inc.Name, UID: inc.UID}},
			Type:            clusterv1.ClusterSecretType,
			Data:            map[string][]byte{"tls.crt": []byte("certificate of " + purpose), "tls.key": []byte("key of " + purpose)},
		}))
	}
}

func (w *world) secret(name string) *corev1.Secret {
	w.t.Helper()
	s := &corev1.Secret{}
	w.must(w.store.Store.Get(w.t.Context(), types.NamespacedName{Namespace: namespace, Name: name}, s))
	return s
}

// assertKept compares the keys of the new cluster with those of the old one.
func (w *world) assertKept(run *v1beta1.RecoveryRun, purposes ...string) {
	w.t.Helper()
	for _, purpose := range purposes {
		s := w.secret("dev-" + purpose)
		if string(s.Data["tls.key"]) != "key of "+purpose || s.Type != clusterv1.ClusterSecretType || s.Labels[clusterv1.ClusterNameLabel] != "dev" {
			w.t.Errorf("Secret %s: type %s, labels %v, key %q", s.Name, s.Type, s.Labels, s.Data["tls.key"])
		}
		if len(s.OwnerReferences) != 1 || s.OwnerReferences[0].UID != run.Status.Target.UID {
			w.t.Errorf("Secret %s: owners %+v", s.Name, s.OwnerReferences)
		}
	}
}

// TestKeepCAKeys rebuilds a cluster with the keys of the old one, and kills the controller at
// every write.
func TestKeepCAKeys(t *testing.T) {
	begin := func(t *testing.T) *world {
		w, _ := newKeeping(t)
		w.plan(keep)
		w.identity(w.existing(earlier), "ca", "etcd", "proxy", "sa")
		w.requestRun("run", v1beta1.OperationRebuild)
		return w
	}
	killing{begin: begin, right: func(t *testing.T, w *world, run *v1beta1.RecoveryRun) {
		if run.Status.Failure != nil {
			t.Fatalf("%+v", run.Status.Failure)
		}
		w.assertKept(run, "ca", "etcd", "proxy", "sa")
	}}.everywhere(t)
}

// TestIdentityIsRotated checks that the CA keys change unless the plan keeps them.
func TestIdentityIsRotated(t *testing.T) {
	for name, test := range map[string]struct {
		plan      func(*v1beta1.RecoveryPlan)
		operation v1beta1.Operation
		exists    bool
	}{
		"by default":      {nil, v1beta1.OperationRebuild, true},
		"nothing to keep": {keep, v1beta1.OperationRebuild, false},
		"a drill":         {keep, v1beta1.OperationDrill, true},
	} {
		t.Run(name, func(t *testing.T) {
			w, _ := newKeeping(t)
			w.plan(test.plan)
			if test.exists {
				w.identity(w.existing(earlier), "ca", "proxy", "sa")
			}
			w.requestRun("run", test.operation)
			w.fail = func(verb string, o client.Object) error {
				if verb == "create" && strings.HasSuffix(o.GetName(), "-ca") {
					t.Errorf("the run created %s", o.GetName())
				}
				return nil
			}
			w.succeeds("run")
		})
	}
}

// TestIdentityThatCannotBeKept checks that the run is refused before anything is deleted.
func TestIdentityThatCannotBeKept(t *testing.T) {
	own := func(name string) []template.Source {
		u := &unstructured.Unstructured{Object: map[string]any{"apiVersion": "v1", "kind": "Secret", "metadata": map[string]any{"name": name + "-ca"}}}
		return append(fake.Sources(name), template.Source{Object: u, From: "capi/ca.yaml:1"})
	}
	for name, test := range map[string]struct {
		world  func(*world, capi.Incarnation)
		reason string
		says   string
	}{
		"no Secrets":          {func(*world, capi.Incarnation) {}, "CAKeysUnknown", "Secret fleet/dev-ca is missing"},
		"no service accounts": {func(w *world, inc capi.Incarnation) { w.identity(inc, "ca") }, "CAKeysUnknown", "Secret fleet/dev-sa"},
		"an empty one": {func(w *world, inc capi.Incarnation) {
			w.identity(inc, "ca", "sa")
			s := w.secret("dev-ca")
			delete(s.Data, "tls.key")
			w.must(w.store.Store.Update(w.t.Context(), s))
		}, "CAKeysUnknown", "Secret fleet/dev-ca"},
		"a huge one": {func(w *world, inc capi.Incarnation) {
			w.identity(inc, "ca", "sa")
			s := w.secret("dev-ca")
			s.Data["more"] = make([]byte, 200<<10)
			w.must(w.store.Store.Update(w.t.Context(), s))
		}, "CAKeysUnknown", "more than 128 KiB"},
		"the repository brings its own": {func(w *world, inc capi.Incarnation) { w.identity(inc, "ca", "sa"); w.engine.sources = own }, "ClusterManifestsInvalid", "capi/ca.yaml:1"},
	} {
		t.Run(name, func(t *testing.T) {
			w, _ := newKeeping(t)
			w.plan(keep)
			test.world(w, w.existing(earlier))
			w.requestRun("run", v1beta1.OperationRebuild)
			f := w.finish("run").Status.Failure
			if f == nil || f.Reason != test.reason || f.Phase != v1beta1.PhasePreflight || !strings.Contains(f.Message, test.says) || strings.Contains(f.Message, "key of") {
				t.Errorf("failure %+v, want %s that says %q", f, test.reason, test.says)
			}
			if len(w.deletes) != 0 {
				t.Error("the cluster was deleted")
			}
		})
	}
}

// TestIdentityProvidedByUser checks that CA keys that a user provided stay where they are and are
// not copied.
func TestIdentityProvidedByUser(t *testing.T) {
	w, _ := newKeeping(t)
	w.plan(keep)
	w.identity(w.existing(earlier), "ca", "proxy", "sa")
	theirs := w.secret("dev-ca")
	w.must(w.store.Store.Delete(t.Context(), theirs))
	theirs.ObjectMeta = metav1.ObjectMeta{Namespace: namespace, Name: "dev-ca"}
	theirs.Type = corev1.SecretTypeOpaque
	w.must(w.store.Store.Create(t.Context(), theirs))
	w.requestRun("run", v1beta1.OperationRebuild)
	run := w.finish("run")
	if run.Status.Failure != nil {
		t.Fatalf("%+v", run.Status.Failure)
	}
	w.assertKept(run, "proxy", "sa")
	if saved, _, err := w.r.Points.CAKeysOf(t.Context(), recovery.ScopeOf(run), nil); err != nil || len(saved) != 2 {
		t.Errorf("the store has %d parts: %v", len(saved), err)
	}
	if s := w.secret("dev-ca"); s.UID != theirs.UID || len(s.OwnerReferences) > 0 {
		t.Errorf("Secret dev-ca was touched: %+v", s.ObjectMeta)
	}
}

// TestIdentityThatIsLost checks that new CA keys do not replace those that are lost between the
// deletion and the creation.
func TestIdentityThatIsLost(t *testing.T) {
	for name, spoil := range map[string]func(*world, *faultyStore){
		"deleted": func(_ *world, s *faultyStore) { s.dropSecrets() },
		"damaged": func(_ *world, s *faultyStore) {
			for name := range s.files {
				if strings.HasPrefix(name, "secrets-") {
					s.files[name] = []byte("damaged")
				}
			}
		},
		"the record is deleted": func(w *world, _ *faultyStore) { w.must(w.store.Store.Delete(t.Context(), recordOf("dev"))) },
	} {
		t.Run(name, func(t *testing.T) {
			w, files := newKeeping(t)
			w.plan(keep)
			w.identity(w.existing(earlier), "ca", "sa")
			w.store.HoldDeletion("dev", true)
			w.requestRun("run", v1beta1.OperationRebuild)
			w.until("run", "the deletion", func(*v1beta1.RecoveryRun) bool { return len(w.deletes) > 0 })
			spoil(w, files)
			w.store.HoldDeletion("dev", false)
			w.failsWith("run", v1beta1.ReasonSecretsNotKept, "has lost its copy of the CA keys")
			if len(w.clusters()) != 0 {
				t.Errorf("clusters %v", w.clusters())
			}
		})
	}
}

// TestClusterStaysIfItsKeysAreNotSaved checks that not even an override deletes the only copy of the keys.
func TestClusterStaysIfItsKeysAreNotSaved(t *testing.T) {
	w, files := newKeeping(t)
	w.plan(keep)
	w.identity(w.existing(earlier), "ca", "sa")
	files.fault = syscall.ENOSPC
	w.requestRun("run", v1beta1.OperationRebuild)
	w.revise("run", func(s *v1beta1.RecoveryRunSpec) { s.Overrides = []v1beta1.Override{v1beta1.OverrideUnrecoverable} })
	w.until("run", "a retry", func(run *v1beta1.RecoveryRun) bool {
		return run.Status.Waiting != nil && run.Status.Waiting.Reason == v1beta1.ReasonRetrying
	})
	w.clock.Step(time.Hour)
	w.failsWith("run", v1beta1.ReasonTimedOut, "save the CA keys")
	if len(w.deletes) > 0 {
		t.Error("the cluster was deleted")
	}
}

func TestKeysAreSavedAgainAfterAnApproval(t *testing.T) {
	w, _ := newKeeping(t)
	w.plan(func(p *v1beta1.RecoveryPlan) { keep(p); needsApproval(p) })
	w.identity(w.existing(earlier), "ca", "sa")
	w.requestBy("ada", "run", v1beta1.OperationRebuild)
	w.stopIn("run", v1beta1.PhaseApproval)
	renewed := w.secret("dev-sa")
	renewed.Data["tls.key"] = []byte("renewed")
	w.must(w.store.Store.Update(t.Context(), renewed))
	w.clock.Step(10 * time.Minute)
	w.approver = "grace"
	w.succeeds("run")
	if got := w.secret("dev-sa"); got.UID == renewed.UID || string(got.Data["tls.key"]) != "renewed" {
		t.Errorf("the new cluster has the key %q", got.Data["tls.key"])
	}
}

// TestIdentityOfAFailedRun checks that the next cluster gets the CA keys even if the failed run
// had already created some of its Secrets.
func TestIdentityOfAFailedRun(t *testing.T) {
	for name, refused := range map[string]func(client.Object) bool{
		"nothing was made":       func(o client.Object) bool { return o.GetName() == "dev-sa" },
		"some Secrets were made": func(o client.Object) bool { return o.GetName() == "dev-ca" },
		"all but the Cluster":    func(o client.Object) bool { return o.GetObjectKind().GroupVersionKind().Kind == "Cluster" },
	} {
		t.Run(name, func(t *testing.T) {
			w, _ := newKeeping(t)
			w.plan(keep)
			w.identity(w.existing(earlier), "ca", "sa")
			w.fail = func(verb string, o client.Object) error {
				if verb == "create" && refused(o) {
					return errors.New("no")
				}
				return nil
			}
			w.requestRun("first", v1beta1.OperationRebuild)
			w.until("first", "the provision", func(run *v1beta1.RecoveryRun) bool {
				current := recovery.Current(run)
				return current != nil && current.Name == v1beta1.PhaseProvision && current.StartedAt.Add(5*time.Second).Before(w.clock.Now())
			})
			w.revise("first", func(s *v1beta1.RecoveryRunSpec) { s.Cancel = &v1beta1.Cancellation{Reason: "no"} })
			if f := w.finish("first").Status.Failure; f == nil || f.Reason != "Cancelled" {
				t.Fatalf("failure %+v", f)
			}
			w.fail = nil
			w.requestRun("run", v1beta1.OperationRebuild)
			run := w.finish("run")
			if run.Status.Failure != nil {
				t.Fatalf("%+v", run.Status.Failure)
			}
			w.assertKept(run, "ca", "sa")
		})
	}
}

// keysAndDown returns a world in which a teardown has saved the keys, and its run is gone.
func keysAndDown(t *testing.T) (*world, *faultyStore) {
	w, files := newKeeping(t)
	w.plan(keep)
	w.identity(w.existing(earlier), "ca", "sa")
	w.requestRun("down", v1beta1.OperationTeardown)
	w.must(w.store.Store.Delete(t.Context(), w.succeeds("down")))
	return w, files
}

// TestIdentityOutlivesTheCluster checks that a rebuild uses the saved CA keys while there is no cluster.
func TestIdentityOutlivesTheCluster(t *testing.T) {
	byHand := func(w *world, key string) {
		data := map[string][]byte{"tls.crt": []byte("certificate of ca"), "tls.key": []byte(key)}
		w.must(w.store.Store.Create(t.Context(), &corev1.Secret{Namespace: namespace, Name: "dev-ca", Data: data}))
	}
	for name, test := range map[string]struct {
		night        func(*world, *faultyStore)
		reason, says string
	}{
		"torn down": {night: func(*world, *faultyStore) {}},
		"only the store is left": {night: func(w *world, _ *faultyStore) {
			w.loseManagement()
			w.must(w.restore(w.newestPoint()))
		}},
		"restored by hand":        {night: func(w *world, _ *faultyStore) { byHand(w, "key of ca") }},
		"other keys made by hand": {func(w *world, _ *faultyStore) { byHand(w, "x") }, v1beta1.ReasonCAKeysConflict, "with other keys"},
		"the copy is gone":        {func(_ *world, s *faultyStore) { s.dropSecrets() }, v1beta1.ReasonSecretsNotKept, "has lost its copy"},
	} {
		t.Run(name, func(t *testing.T) {
			w, files := keysAndDown(t)
			test.night(w, files)
			if test.reason != "" {
				w.refusedBoth("plan", v1beta1.OperationRebuild, test.reason, test.says)
				return
			}
			w.requestRun("run", v1beta1.OperationRebuild)
			w.succeeds("run")
			w.sameKeys(w.store)
		})
	}
}

// TestRotatedKeysDoNotComeBack checks that the saved keys end with the first cluster that gets new ones.
func TestRotatedKeysDoNotComeBack(t *testing.T) {
	w, _ := keysAndDown(t)
	for i, step := range []struct {
		ca        v1beta1.CARule
		operation v1beta1.Operation
	}{{v1beta1.CARotate, v1beta1.OperationRebuild}, {v1beta1.CARotate, v1beta1.OperationTeardown}, {v1beta1.CAKeep, v1beta1.OperationRebuild}} {
		plan := w.planNow()
		plan.Spec.Cluster.CA = step.ca
		w.must(w.store.Store.Update(t.Context(), plan))
		w.clock.Step(2 * time.Hour)
		w.requestRun(fmt.Sprint("run", i), step.operation)
		w.succeeds(fmt.Sprint("run", i))
		w.hasNoKeys("dev")
	}
	w.loseManagement()
	w.must(w.restore(w.newestPoint()))
	if record, err := w.r.ClusterRecord(t.Context(), namespace, "dev"); err != nil || record.CAKeysSavedAt != nil {
		t.Errorf("a restore lists the keys of %v: %v", record.CAKeysSavedAt, err)
	}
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

// TestIdentityOutlivesItsRun deletes a rebuild after each of its writes. The next rebuild still gives the cluster its keys.
func TestIdentityOutlivesItsRun(t *testing.T) {
	deletedAtEveryWrite(t, func(t *testing.T) *world {
		w, _ := newKeeping(t)
		w.plan(keep)
		w.identity(w.existing(earlier), "ca", "sa")
		w.requestRun("run", v1beta1.OperationRebuild)
		return w
	}, func(_ *testing.T, w *world) {
		w.insist("again")
		w.succeeds("again")
		w.sameKeys(w.store)
	})
}

// TestIdentityOfAClusterThatGoes checks that a rebuild uses the copy of the keys if the cluster is
// being deleted, because its Secrets may be gone first.
func TestIdentityOfAClusterThatGoes(t *testing.T) {
	w, _ := newKeeping(t)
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

// TestIdentityElsewhere keeps the keys of a cluster on another management cluster.
func TestIdentityElsewhere(t *testing.T) {
	w, _ := newKeeping(t)
	w.abroad()
	w.plan(func(p *v1beta1.RecoveryPlan) { keep(p); madeElsewhere(p) })
	w.identityAt(w.far, w.existingElsewhere(), "ca", "sa")
	w.requestRun("down", v1beta1.OperationTeardown)
	w.succeeds("down")
	w.requestRun("run", v1beta1.OperationRebuild)
	w.succeeds("run")
	w.at("", "dev")
	w.sameKeys(w.far)
	w.hasNoKeys("dev") // not on this management cluster
}
