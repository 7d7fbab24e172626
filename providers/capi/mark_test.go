package capi_test

import (
	"context"
	"errors"
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/kubernetes"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/refloat-dev/refloat/api/keys"
	"github.com/refloat-dev/refloat/e2e/support/capi/fake"
	"github.com/refloat-dev/refloat/providers/capi"
	"github.com/refloat-dev/refloat/providers/capi/template"
)

// copied creates a copy of the Cluster with its annotations and another UID, as kubectl, clusterctl
// move and restored backups do.
func copied(t *testing.T, w *world, name string, change func(*clusterv1.Cluster)) capi.Incarnation {
	t.Helper()
	original := amend(t, w, nil)
	c := &clusterv1.Cluster{Namespace: "fleet", Name: name, Annotations: original.Annotations, Labels: original.Labels}
	if err := w.Store.Create(t.Context(), c); err != nil {
		t.Fatal(err)
	}
	if change != nil {
		change(c)
		if err := w.Store.Update(t.Context(), c); err != nil {
			t.Fatal(err)
		}
	}
	return capi.Incarnation{Namespace: "fleet", Name: name, UID: c.UID}
}

// amend changes the Cluster dev and returns it.
func amend(t *testing.T, w *world, change func(*clusterv1.Cluster)) *clusterv1.Cluster {
	t.Helper()
	c := &clusterv1.Cluster{}
	if err := w.Store.Get(t.Context(), types.NamespacedName{Namespace: "fleet", Name: "dev"}, c); err != nil {
		t.Fatal(err)
	}
	if change != nil {
		change(c)
		if err := w.Store.Update(t.Context(), c); err != nil {
			t.Fatal(err)
		}
	}
	return c
}

// TestCopiedCluster checks that a copied Cluster is not deleted, because its annotation has the UID
// of the original.
func TestCopiedCluster(t *testing.T) {
	annotate := func(key string, value func(*clusterv1.Cluster) string) func(*clusterv1.Cluster) {
		return func(c *clusterv1.Cluster) { c.Annotations[key] = value(c) }
	}
	itself := func(c *clusterv1.Cluster) string { return string(c.UID) }
	for name, test := range map[string]struct {
		original, change func(*clusterv1.Cluster)
		records          capi.Recorded
		want             string // empty if it may be deleted
	}{
		"unchanged":                 {want: "is a copy of a Cluster that Refloat created"},
		"handed over":               {change: annotate(keys.AnnotationAdopt, itself)},
		"of one handed over":        {original: annotate(keys.AnnotationAdopt, itself), want: "is a copy"},
		"handed over without a UID": {change: annotate(keys.AnnotationAdopt, func(*clusterv1.Cluster) string { return "true" }), want: "is a copy"},
		"of one without a mark": {original: func(c *clusterv1.Cluster) { delete(c.Annotations, keys.AnnotationIncarnation) },
			want: "kubectl annotate cluster copy -n fleet --field-manager=refloat --overwrite refloat.dev/adopt=uid-"},
		"a paused copy of one without a mark": {original: func(c *clusterv1.Cluster) { delete(c.Annotations, keys.AnnotationIncarnation) },
			change: func(c *clusterv1.Cluster) { c.Spec.Paused = new(true) }, want: "is a copy"},
		"interrupted before the mark": {change: func(c *clusterv1.Cluster) { delete(c.Annotations, keys.AnnotationIncarnation) },
			records: capi.Recorded{Made: true}},
	} {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t, interceptor.Funcs{})
			w.made(t)
			amend(t, w, test.original)
			w.Records = func(context.Context, capi.Incarnation, types.UID) (capi.Recorded, error) { return test.records, nil }
			inc := copied(t, w, "copy", test.change)
			obs, err := w.Observe(t.Context(), "fleet", "copy")
			if err != nil || (obs.Foreign == nil) != (test.want == "") {
				t.Errorf("seen as %v, %v", obs.Foreign, err)
			}
			err = w.Delete(t.Context(), inc, stamp, nil)
			if test.want == "" && err != nil || test.want != "" && (err == nil || !strings.Contains(err.Error(), test.want)) {
				t.Errorf("deletion: %v, want %q", err, test.want)
			}
		})
	}
}

// TestWrongKubeconfig replaces a kubeconfig by that of another cluster. Refloat must only ask that
// cluster for its identity.
func TestWrongKubeconfig(t *testing.T) {
	for name, test := range map[string]struct {
		change func(*testing.T, *world, capi.Incarnation)
		lost   bool // the cluster seems to have lost its data
		want   string
	}{
		"right":                         {},
		"of another cluster of Refloat": {change: swapped, want: "Secret fleet/dev-kubeconfig leads to the cluster of Cluster fleet/prod"},
		"of an unknown cluster": {lost: true, want: "the cluster behind Secret fleet/dev-kubeconfig",
			change: func(_ *testing.T, w *world, inc capi.Incarnation) { w.Workload(inc.UID).SetIdentity("imposter") }},
	} {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t, interceptor.Funcs{})
			inc := pinned(t, w, "dev")
			if test.change != nil {
				test.change(t, w, inc)
			}
			config, err := w.Workloads().Connect(t.Context(), inc)
			if err != nil {
				t.Fatal(err)
			}
			_, err = kubernetes.NewForConfigOrDie(config).CoreV1().Services("shop").Create(t.Context(), &corev1.Service{}, metav1.CreateOptions{})
			_, lost := errors.AsType[*capi.IdentityChangedError](err)
			if lost != test.lost || test.want != "" && !strings.Contains(err.Error(), test.want) {
				t.Errorf("a write: %v, want it to say %q", err, test.want)
			}
			_, err = w.Workloads().Identify(t.Context(), config)
			if (err == nil) != (test.want == "") || test.want != "" && !strings.Contains(err.Error(), test.want) {
				t.Errorf("identified: %v, want %q", err, test.want)
			}
		})
	}
}

// TestIdentityCheckAcceptsNoOlderList has an evaluation that may reuse lists from before the other Cluster existed.
func TestIdentityCheckAcceptsNoOlderList(t *testing.T) {
	w := newWorld(t, interceptor.Funcs{})
	w.Shared = capi.NewSharedReads()
	ctx, inc := capi.Advisory(t.Context(), w.Clusters.Clock.Now().Add(-time.Second)), w.made(t)
	identify := func() error {
		config, err := w.Workloads().Connect(ctx, inc)
		if err == nil {
			_, err = w.Workloads().Identify(ctx, config)
		}
		return err
	}
	if err := identify(); err != nil {
		t.Fatal(err)
	}
	swapped(t, w, inc)
	if err := identify(); err == nil || !strings.Contains(err.Error(), "leads to the cluster of Cluster fleet/prod") {
		t.Errorf("got %v, want the other Cluster", err)
	}
}

// pinned creates a cluster whose kube-system UID is recorded.
func pinned(t *testing.T, w *world, name string) capi.Incarnation {
	t.Helper()
	m, err := template.Parse(fake.Sources(name), name, "fleet")
	if err != nil {
		t.Fatal(err)
	}
	inc, err := w.Create(t.Context(), m, stamp)
	if err != nil {
		t.Fatal(err)
	}
	if err := errors.Join(w.Settle(t.Context()), w.Pin(t.Context(), inc, "kube-system-of-"+inc.UID)); err != nil {
		t.Fatal(err)
	}
	return inc
}

// swapped puts the kubeconfig of prod into the Secret of dev.
func swapped(t *testing.T, w *world, _ capi.Incarnation) {
	pinned(t, w, "prod")
	get := func(name string) *corev1.Secret {
		s := &corev1.Secret{}
		if err := w.Store.Get(t.Context(), client.ObjectKey{Namespace: "fleet", Name: name}, s); err != nil {
			t.Fatal(err)
		}
		return s
	}
	dev := get("dev-kubeconfig")
	dev.Data = get("prod-kubeconfig").Data
	if err := w.Store.Update(t.Context(), dev); err != nil {
		t.Fatal(err)
	}
}

// TestPausedByUser checks that a Cluster stays paused that a user handed over and paused later,
// although it has the stamp of a run and no mark.
func TestPausedByUser(t *testing.T) {
	w := newWorld(t, interceptor.Funcs{})
	inc := w.made(t)
	amend(t, w, func(c *clusterv1.Cluster) {
		delete(c.Annotations, keys.AnnotationIncarnation)
		c.Annotations[keys.AnnotationAdopt], c.Spec.Paused = string(c.UID), new(true)
	})
	if seen, err := w.Observe(t.Context(), "fleet", "dev"); err != nil || !seen.Paused {
		t.Errorf("seen as %+v, %v", seen, err)
	}
	if err := errors.Join(w.Fence(t.Context(), inc, stamp), w.Pin(t.Context(), inc, "")); err != nil {
		t.Fatal(err)
	}
	if c := amend(t, w, nil); c.Spec.Paused == nil || !*c.Spec.Paused {
		t.Error("Refloat unpaused it")
	}
}

// TestLateCreation creates a Cluster in a process that was replaced meanwhile. Cluster API ignores
// it, and the next run can delete it.
func TestLateCreation(t *testing.T) {
	w := newWorld(t, interceptor.Funcs{})
	m, err := template.Parse(fake.Sources("dev"), "dev", "fleet")
	if err != nil {
		t.Fatal(err)
	}
	replaced := errors.New("replaced")
	_, err = w.CreateWhile(t.Context(), m, stamp, func(ctx context.Context) error {
		if seen, err := w.Observe(ctx, "fleet", "dev"); err != nil || seen.Exists {
			return errors.Join(replaced, err)
		}
		return nil
	})
	if !errors.Is(err, replaced) {
		t.Fatal(err)
	}
	seen, err := w.Observe(t.Context(), "fleet", "dev")
	if err = errors.Join(err, w.Settle(t.Context())); err != nil {
		t.Fatal(err)
	}
	if !seen.Exists || seen.Foreign != nil || seen.Paused {
		t.Errorf("seen as %+v", seen)
	}
	if w.Workload(seen.UID) != nil || !*amend(t, w, nil).Spec.Paused {
		t.Error("Cluster API started the cluster")
	}
	if err := errors.Join(w.Delete(t.Context(), seen.Incarnation, capi.Stamp{Run: "run-2", Epoch: 1}, nil), w.Settle(t.Context())); err != nil {
		t.Fatal(err)
	}
	if seen, err = w.Observe(t.Context(), "fleet", "dev"); err != nil || seen.Exists {
		t.Errorf("not deleted: %v", err)
	}
}
