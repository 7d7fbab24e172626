package controller_test

import (
	"context"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/util/wait"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/v1alpha1"
	"github.com/refloat-dev/refloat/api/v1alpha1/admission"
	"github.com/refloat-dev/refloat/e2e/testenv"
)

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

// TestWarnings checks the API server's warnings about likely mistakes.
func TestWarnings(t *testing.T) {
	w := newWorld(t)
	policies, err := admission.All()
	w.must(err)
	policies = slices.DeleteFunc(policies, func(p *unstructured.Unstructured) bool {
		return p.GetName() != "refloat-one-way-schedule" && p.GetName() != "refloat-run-from-git"
	})
	w.must(testenv.Apply(t.Context(), plane.Config, policies))
	config, says := rest.CopyConfig(plane.Config), &heard{}
	config.WarningHandler = says
	c, err := client.New(config, client.Options{Scheme: w.c.Scheme()})
	w.must(err)
	oneWay := &v1alpha1.RecoverySchedule{ObjectMeta: metav1.ObjectMeta{Name: "down", Namespace: w.ns}, Spec: v1alpha1.RecoveryScheduleSpec{
		PlanRef: &v1alpha1.PlanReference{Name: "dev"}, Teardown: &v1alpha1.TeardownTimes{Cron: "0 20 * * *"},
	}}
	run := func(labels, annotations map[string]string) client.Object {
		return &v1alpha1.RecoveryRun{ObjectMeta: metav1.ObjectMeta{Name: "run", Namespace: w.ns, Labels: labels, Annotations: annotations}, Spec: v1alpha1.RecoveryRunSpec{
			PlanRef: v1alpha1.PlanReference{Name: "dev"}, Operation: v1alpha1.OperationRebuild,
		}}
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
		err := wait.PollUntilContextTimeout(t.Context(), 50*time.Millisecond, 30*time.Second, true, func(ctx context.Context) (bool, error) {
			err := c.Create(ctx, test.of.DeepCopyObject().(client.Object), client.DryRunAll)
			got = says.take()
			return err != nil || test.want == "" || got != "", err
		})
		if err != nil || !strings.Contains(got, test.want) || test.want == "" && got != "" {
			t.Errorf("%v: %q, want %q", err, got, test.want)
		}
	}
}
