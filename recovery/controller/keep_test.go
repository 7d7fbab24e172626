package controller

import (
	"errors"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/e2e/support/capi/fake"
	"github.com/refloat-dev/refloat/providers/capi"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/controller/cakeys"
)

func keep(p *v1beta1.RecoveryPlan) { p.Spec.Cluster.CA = v1beta1.CAKeep }

// identity writes the Secrets of a cluster as a control plane provider does.
func (w *world) identity(inc capi.Incarnation, purposes ...string) {
	w.t.Helper()
	w.identityAt(w.store, inc, purposes...)
}

func (w *world) identityAt(m *fake.Management, inc capi.Incarnation, purposes ...string) {
	w.t.Helper()
	for _, purpose := range purposes {
		w.must(m.Store.Create(w.t.Context(), &corev1.Secret{
			ObjectMeta: metav1.ObjectMeta{
				Namespace: namespace, Name: inc.Name + "-" + purpose, Labels: map[string]string{clusterv1.ClusterNameLabel: inc.Name},
				OwnerReferences: []metav1.OwnerReference{{APIVersion: clusterv1.GroupVersion.String(), Kind: "Cluster", Name: inc.Name, UID: inc.UID}},
			},
			Type: clusterv1.ClusterSecretType,
			Data: map[string][]byte{"tls.crt": []byte("certificate of " + purpose), "tls.key": []byte("key of " + purpose)},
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
	kept := w.secret("run-ca-keys")
	if kept.Type != cakeys.SecretType || len(kept.Labels) > 0 || !metav1.IsControlledBy(kept, run) {
		w.t.Errorf("Secret %s: type %s, labels %v, owners %v", kept.Name, kept.Type, kept.Labels, kept.OwnerReferences)
	}
	if diff := cmp.Diff(purposes, run.Status.CA.Parts); diff != "" {
		w.t.Errorf("parts (-want +got):\n%s", diff)
	}
}

// TestKeepCAKeys rebuilds a cluster with the keys of the old one, and kills the controller at
// every write.
func TestKeepCAKeys(t *testing.T) {
	begin := func(t *testing.T) *world {
		w := newWorld(t)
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
			w := newWorld(t)
			w.plan(test.plan)
			if test.exists {
				w.identity(w.existing(earlier), "ca", "proxy", "sa")
			}
			w.requestRun("run", test.operation)
			run := w.finish("run")
			if run.Status.Failure != nil || run.Status.CA != nil {
				t.Errorf("failure %+v, CA keys %+v", run.Status.Failure, run.Status.CA)
			}
			err := w.store.Store.Get(t.Context(), types.NamespacedName{Namespace: namespace, Name: "run-ca-keys"}, &corev1.Secret{})
			if client.IgnoreNotFound(err) != nil || err == nil {
				t.Errorf("a Secret of the run: %v", err)
			}
		})
	}
}

// TestIdentityThatCannotBeKept checks that the run is refused before anything is deleted.
func TestIdentityThatCannotBeKept(t *testing.T) {
	own := func(name string) []capi.Source {
		u := &unstructured.Unstructured{Object: map[string]any{"apiVersion": "v1", "kind": "Secret", "metadata": map[string]any{"name": name + "-ca"}}}
		return append(fake.Sources(name), capi.Source{Object: u, From: "capi/ca.yaml:1"})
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
			w := newWorld(t)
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
	w := newWorld(t)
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
	if s := w.secret("dev-ca"); s.UID != theirs.UID || len(s.OwnerReferences) > 0 {
		t.Errorf("Secret dev-ca was touched: %+v", s.ObjectMeta)
	}
}

// TestIdentityThatIsLost checks that new CA keys do not replace those that are lost between the
// deletion and the creation.
func TestIdentityThatIsLost(t *testing.T) {
	for name, spoil := range map[string]func(*world){
		"deleted": func(w *world) { w.must(w.store.Store.Delete(w.t.Context(), w.secret("run-ca-keys"))) },
		"changed": func(w *world) {
			s := w.secret("run-ca-keys")
			delete(s.Data, "sa.tls.key")
			delete(s.Data, "sa.tls.crt")
			w.must(w.store.Store.Update(w.t.Context(), s))
		},
	} {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t)
			w.plan(keep)
			w.identity(w.existing(earlier), "ca", "sa")
			w.requestRun("run", v1beta1.OperationRebuild)
			w.until("run", "the deletion", func(*v1beta1.RecoveryRun) bool { return len(w.deletes) > 0 })
			spoil(w)
			if f := w.finish("run").Status.Failure; f == nil || f.Reason != "CAKeysLost" || f.Phase != v1beta1.PhaseProvision {
				t.Errorf("failure %+v", f)
			}
			if len(w.clusters()) != 0 {
				t.Errorf("clusters %v", w.clusters())
			}
		})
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
			w := newWorld(t)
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

// TestIdentityOutlivesTheCluster checks that a rebuild uses the CA keys that were stored or
// imported while there was no cluster.
func TestIdentityOutlivesTheCluster(t *testing.T) {
	imported := func(w *world) {
		plan := &v1beta1.RecoveryPlan{}
		w.must(w.store.Store.Get(t.Context(), types.NamespacedName{Namespace: namespace, Name: "plan"}, plan))
		id := capi.CAKeys{}
		for _, purpose := range []string{"ca", "sa"} {
			id[purpose] = map[string][]byte{"tls.crt": []byte("certificate of " + purpose), "tls.key": []byte("key of " + purpose)}
		}
		_, err := cakeys.Import(t.Context(), w.store.Store, plan, id)
		w.must(err)
	}
	torn := func(w *world) {
		w.identity(w.existing(earlier), "ca", "sa")
		w.requestRun("down", v1beta1.OperationTeardown)
		if run := w.finish("down"); run.Status.Failure != nil || run.Status.CA == nil {
			t.Fatalf("teardown: %+v", run.Status)
		}
	}
	in := func(name string, data map[string][]byte) func(*world) {
		return func(w *world) {
			w.must(w.store.Store.Create(t.Context(), &corev1.Secret{ObjectMeta: metav1.ObjectMeta{Namespace: namespace, Name: name}, Data: data}))
		}
	}
	same := map[string][]byte{"tls.crt": []byte("certificate of ca"), "tls.key": []byte("key of ca")}
	for name, test := range map[string]struct {
		steps  []func(*world)
		reason string
	}{
		"torn down":                  {[]func(*world){torn}, ""},
		"imported":                   {[]func(*world){imported}, ""},
		"imported twice":             {[]func(*world){imported, imported}, ""},
		"restored by hand":           {[]func(*world){torn, in("dev-ca", same)}, ""},
		"other keys made by hand":    {[]func(*world){torn, in("dev-ca", map[string][]byte{"tls.key": []byte("x")})}, "CAKeysConflict"},
		"another owner's in place":   {[]func(*world){in("plan.ca-keys", same)}, "CAKeysUnknown"},
		"the copy is gone":           {[]func(*world){torn, func(w *world) { w.must(w.store.Store.Delete(t.Context(), w.secret("down-ca-keys"))) }}, "CAKeysLost"},
		"gone and imported":          {[]func(*world){torn, func(w *world) { w.must(w.store.Store.Delete(t.Context(), w.secret("down-ca-keys"))) }, imported}, ""},
		"imported over a live one's": {[]func(*world){func(w *world) { w.identity(w.existing(earlier), "sa") }, imported}, ""},
	} {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t)
			w.plan(keep)
			for _, step := range test.steps {
				step(w)
				w.clock.Step(2 * time.Second)
			}
			w.requestRun("run", v1beta1.OperationRebuild)
			run := w.finish("run")
			if f := run.Status.Failure; f != nil || test.reason != "" {
				if f == nil || f.Reason != test.reason || f.Phase != v1beta1.PhasePreflight {
					t.Errorf("failure %+v, want %q", f, test.reason)
				}
				return
			}
			for _, purpose := range []string{"ca", "sa"} {
				if key := string(w.secret("dev-" + purpose).Data["tls.key"]); key != "key of "+purpose {
					t.Errorf("the new cluster has %q", key)
				}
			}
		})
	}
}
