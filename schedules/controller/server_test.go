//go:build e2e

package controller_test

import (
	"context"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/go-logr/logr"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/util/wait"
	"k8s.io/client-go/rest"
	clocktesting "k8s.io/utils/clock/testing"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/api/v1beta1/admission"
	"github.com/refloat-dev/refloat/e2e/support/scheduleload"
	"github.com/refloat-dev/refloat/e2e/support/testenv"
	"github.com/refloat-dev/refloat/internal/serverclock"
)

// TestWithServer checks what a client in memory cannot show.
func TestWithServer(t *testing.T) {
	ctrl.SetLogger(logr.Discard())
	plane, err := testenv.Start(t.Context(), testenv.Options{Bare: true})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		if err := plane.Stop(context.Background()); err != nil {
			t.Error(err)
		}
	})
	w, err := scheduleload.New(t.Context(), plane.Config)
	if err != nil {
		t.Fatal(err)
	}
	t.Run("each run is created once", func(t *testing.T) { storm(t, w) })
	t.Run("the server tells its time", func(t *testing.T) { serverClock(t, w) })
	t.Run("likely mistakes get a warning", func(t *testing.T) { warnings(t, w) })
}

// storm has many schedules that are due in the same second, and stops the controller in the middle.
func storm(t *testing.T, w *scheduleload.World) {
	const n = 100
	ctx, cancel := context.WithTimeout(t.Context(), testenv.Timeout)
	defer cancel()
	result, err := w.Run(ctx, n, true)
	if err != nil {
		t.Fatal(err)
	}
	list := &v1beta1.RecoveryRunList{}
	if err := w.Client.List(ctx, list, client.InNamespace(scheduleload.Namespace)); err != nil {
		t.Fatal(err)
	}
	if len(list.Items) != n || len(result.Runs) != n {
		t.Errorf("%d runs of %d plans, want %d", len(list.Items), len(result.Runs), n)
	}
}

func serverClock(t *testing.T, w *scheduleload.World) {
	wall := serverclock.New(clocktesting.NewFakeClock(time.Now().Add(48 * time.Hour)))
	config := rest.CopyConfig(w.Config)
	config.Wrap(wall.Observe)
	c, err := client.New(config, client.Options{Scheme: w.Client.Scheme()})
	if err != nil {
		t.Fatal(err)
	}
	if err := c.List(t.Context(), &v1beta1.HoldList{}); err != nil {
		t.Fatal(err)
	}
	if apart := serverclock.Difference(wall); apart.Round(time.Hour) != 48*time.Hour {
		t.Errorf("the clocks differ by %s", apart)
	}
}

// heard collects the warnings of an API server.
type heard struct {
	mu  sync.Mutex
	all []string
}

func (h *heard) HandleWarningHeader(_ int, _, text string) {
	h.mu.Lock()
	defer h.mu.Unlock()
	h.all = append(h.all, text)
}

func (h *heard) take() string {
	h.mu.Lock()
	defer h.mu.Unlock()
	text := strings.Join(h.all, "\n")
	h.all = nil
	return text
}

func warnings(t *testing.T, w *scheduleload.World) {
	policies, err := admission.All()
	if err != nil {
		t.Fatal(err)
	}
	policies = slices.DeleteFunc(policies, func(p *unstructured.Unstructured) bool {
		return p.GetName() != "refloat-one-way-schedule" && p.GetName() != "refloat-run-from-git"
	})
	if err := testenv.Apply(t.Context(), w.Config, policies); err != nil {
		t.Fatal(err)
	}
	config, says := rest.CopyConfig(w.Config), &heard{}
	config.WarningHandler = says
	c, err := client.New(config, client.Options{Scheme: w.Client.Scheme()})
	if err != nil {
		t.Fatal(err)
	}
	oneWay := scheduleload.Schedule("down", "0 20 * * *")
	run := func(labels, annotations map[string]string) client.Object {
		return &v1beta1.RecoveryRun{
			ObjectMeta: metav1.ObjectMeta{Name: "run", Namespace: scheduleload.Namespace, Labels: labels, Annotations: annotations},
			Spec:       v1beta1.RecoveryRunSpec{PlanRef: v1beta1.PlanReference{Name: "dev"}, Operation: v1beta1.OperationRebuild},
		}
	}
	const carriedOutOnce = "A run is carried out once"
	for _, test := range []struct {
		of   client.Object
		want string
	}{
		{oneWay, "never rebuilds them"},
		{run(map[string]string{"kustomize.toolkit.fluxcd.io/name": "fleet"}, nil), carriedOutOnce},
		{run(map[string]string{"app.kubernetes.io/instance": "fleet"}, nil), carriedOutOnce},
		{run(nil, map[string]string{"argocd.argoproj.io/tracking-id": "fleet:refloat.dev/RecoveryRun:fleet/run"}), carriedOutOnce},
		{run(map[string]string{"refloat.dev/past": "Rebuild"}, nil), "marks finished runs"},
		{run(map[string]string{"team": "fleet"}, map[string]string{"note": "by hand"}), ""},
	} {
		got := ""
		// New policies take effect after a short delay.
		err := wait.PollUntilContextTimeout(t.Context(), 50*time.Millisecond, testenv.Timeout, true, func(ctx context.Context) (bool, error) {
			err := c.Create(ctx, test.of.DeepCopyObject().(client.Object), client.DryRunAll)
			got = says.take()
			return err != nil || test.want == "" || got != "", err
		})
		if err != nil || !strings.Contains(got, test.want) || test.want == "" && got != "" {
			t.Errorf("%v: %q, want %q", err, got, test.want)
		}
	}
}
