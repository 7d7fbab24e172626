//go:build e2e

package handover

import (
	"context"
	"errors"
	"net/http"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	helmrelease "helm.sh/helm/v4/pkg/release/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/dynamic"
	"k8s.io/client-go/rest"

	"github.com/refloat-dev/refloat/api/keys"
	"github.com/refloat-dev/refloat/e2e/support/testenv"
	"github.com/refloat-dev/refloat/internal/nested"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/apply"
	"github.com/refloat-dev/refloat/manifests/index"
	"github.com/refloat-dev/refloat/manifests/render/helm"
	"github.com/refloat-dev/refloat/manifests/verify"
)

var (
	withFlux        = []string{"tools", "flux"}
	helmReleaseKind = schema.GroupKind{Group: "helm.toolkit.fluxcd.io", Kind: "HelmRelease"}
	helmReleases    = schema.GroupVersionResource{Group: helmReleaseKind.Group, Version: "v2", Resource: "helmreleases"}
	fluxInstances   = schema.GroupVersionResource{Group: index.FluxInstance.Group, Version: "v1", Resource: "fluxinstances"}
	gitRepositories = schema.GroupVersionResource{Group: sourceGroup, Version: "v1", Resource: "gitrepositories"}
)

func in(r schema.GroupVersionResource, namespace string) dynamic.ResourceInterface {
	return dynamic.NewForConfigOrDie(plane.Config).Resource(r).Namespace(namespace)
}

// applyAlone applies a plan without waiting for a tool.
func applyAlone(ctx context.Context, p Plan, config *rest.Config) error {
	p.Suspended = true
	p.Objects = append([]manifests.Object(nil), p.Objects...)
	for i, o := range p.Objects {
		if strings.HasSuffix(o.ID().Group, "fluxcd.io") {
			p.Objects[i] = withRules(o, func(r *manifests.Rules) { r.HealthIgnored = true })
		}
	}
	_, err := p.Apply(ctx, apply.Options{Config: config})
	return err
}

// recordIn returns the only revision of the release db.
func recordIn(t *testing.T, namespace string) *helmrelease.Release {
	t.Helper()
	found, err := in(secrets.GroupVersionResource, namespace).List(t.Context(), metav1.ListOptions{LabelSelector: "owner=helm,name=db"})
	if err != nil || len(found.Items) != 1 {
		t.Fatalf("want one revision: %v, %v", found, err)
	}
	stored, err := helm.ReadRecord(&found.Items[0])
	must(t, err)
	return stored
}

func assertHandedOver(t *testing.T, namespace string) {
	t.Helper()
	u, err := in(helmReleases, namespace).Get(t.Context(), "db", metav1.GetOptions{})
	must(t, err)
	if nested.Field(u.Object, "spec", "suspend") != nil || u.GetAnnotations()[keys.AnnotationUnfinished] != "" {
		t.Errorf("the HelmRelease is still suspended: %v", u.Object)
	}
	history := nested.Maps(u.Object, "status", "history")
	if want := digestOf(observationOf(recordIn(t, namespace), false)); len(history) != 1 || history[0]["digest"] != want.String() {
		t.Errorf("the history is %v, want the digest %s", history, want)
	}
	if condition(u, "Ready").Status != "" {
		t.Error("Refloat has said Ready in place of the controller")
	}
}

func TestReleaseOfFlux(t *testing.T) {
	p := planOf(t, "flux", withFlux)
	must(t, applyAlone(t.Context(), p, plane.Config))
	assertHandedOver(t, "flux")
	stored := recordIn(t, "flux")
	password := nested.String(byID(p.Objects)[manifests.ID{Kind: "Secret", Namespace: "flux", Name: "db"}].Object, "stringData", "password")
	for _, want := range []string{password, "helm.toolkit.fluxcd.io/name: db", "name: settings"} {
		if !strings.Contains(stored.Manifest, want) {
			t.Errorf("the manifest lacks %q:\n%s", want, stored.Manifest)
		}
	}
	ran := map[string]helmrelease.HookPhase{}
	for _, hook := range stored.Hooks {
		ran[hook.Name] = hook.LastRun.Phase
	}
	if len(ran) != 2 || ran["first"] != helmrelease.HookPhaseSucceeded || ran["last"] != "" {
		t.Errorf("the hooks are %v", ran)
	}
	if stored.Config["size"] != 2.0 || stored.Chart.Values["size"] != 1.0 || stored.ApplyMethod != "ssa" {
		t.Errorf("values %v, defaults %v, method %s", stored.Config, stored.Chart.Values, stored.ApplyMethod)
	}
}

func TestReleaseThatIsOnlyCreated(t *testing.T) {
	p := planOf(t, "created", withFlux)
	for i, o := range p.Objects {
		if o.ID().GroupKind() == helmReleaseKind {
			p.Objects[i] = withRules(o, func(r *manifests.Rules) { r.Write = manifests.WriteCreate })
		}
	}
	must(t, applyAlone(t.Context(), p, plane.Config))
	assertHandedOver(t, "created")
}

func TestReleaseOfStatePath(t *testing.T) {
	p := planOf(t, "path", []string{"charts/db"})
	must(t, applyAlone(t.Context(), p, plane.Config))
	if manifest := recordIn(t, "path").Manifest; !strings.Contains(manifest, "meta.helm.sh/release-name: db") {
		t.Errorf("the objects do not belong to the release:\n%s", manifest)
	}
}

func TestDrillHasNoRelease(t *testing.T) {
	p := planOf(t, "drill", withFlux)
	p.Rendering = nil
	must(t, applyAlone(t.Context(), p, plane.Config))
	list, err := in(secrets.GroupVersionResource, "drill").List(t.Context(), metav1.ListOptions{LabelSelector: "owner=helm"})
	if err != nil || len(list.Items) > 0 {
		t.Errorf("%d records: %v", len(list.Items), err)
	}
}

type roundTripper func(*http.Request) (*http.Response, error)

func (f roundTripper) RoundTrip(r *http.Request) (*http.Response, error) { return f(r) }

// TestKilledDuringTheHandover ends a run after each write from the record on. helm-controller must never see a
// HelmRelease that is active and lacks its history.
func TestKilledDuringTheHandover(t *testing.T) {
	for writes, namespace := range []string{"after-record", "after-suspended", "after-status", "after-resumed"} {
		t.Run(namespace, func(t *testing.T) {
			p := planOf(t, namespace, withFlux)
			ctx, kill := context.WithCancel(t.Context())
			defer kill()
			var seen atomic.Int32
			config := rest.CopyConfig(plane.Config)
			config.Wrap(func(next http.RoundTripper) http.RoundTripper {
				return roundTripper(func(r *http.Request) (*http.Response, error) {
					response, err := next.RoundTrip(r)
					counts := r.Method == http.MethodPost || r.Method == http.MethodPatch && strings.Contains(r.URL.Path, "/helmreleases/")
					if counts && int(seen.Add(1)) == writes+1 {
						kill()
					}
					return response, err
				})
			})
			if err := applyAlone(ctx, p, config); ctx.Err() == nil {
				t.Fatalf("the run was not killed: %v", err)
			}
			if u, err := in(helmReleases, namespace).Get(t.Context(), "db", metav1.GetOptions{}); err == nil && !nested.Bool(u.Object, "spec", "suspend") {
				assertHandedOver(t, namespace)
			}
			must(t, applyAlone(t.Context(), p, plane.Config))
			assertHandedOver(t, namespace)
		})
	}
}

// installByHelm leaves a release db of another installer.
func installByHelm(t *testing.T, namespace, chart string) {
	t.Helper()
	p := planOf(t, namespace, []string{"charts/db"}, "name: db\nversion", "name: "+chart+"\nversion")
	record, err := p.Rendering.Handovers[0].Release.Record(namespace, time.Now())
	must(t, err)
	_, err = in(secrets.GroupVersion().WithResource("namespaces"), "").Create(t.Context(),
		parse(t, "{apiVersion: v1, kind: Namespace, metadata: {name: "+namespace+"}}"), metav1.CreateOptions{})
	must(t, err)
	_, err = in(secrets.GroupVersionResource, namespace).Create(t.Context(), record, metav1.CreateOptions{FieldManager: "helm"})
	must(t, err)
}

func TestReleaseOfAnotherChart(t *testing.T) {
	installByHelm(t, "taken", "queue")
	err := applyAlone(t.Context(), planOf(t, "taken", withFlux), plane.Config)
	if _, final := errors.AsType[*apply.Error](err); !final || !strings.Contains(err.Error(), `release taken/db already exists with chart "queue"`) {
		t.Fatalf("the run ends with %v", err)
	}
	if _, err := in(secrets.GroupVersionResource, "taken").Get(t.Context(), "db", metav1.GetOptions{}); err == nil {
		t.Error("an object of the chart was applied over the other release")
	}
}

// An add-on provider may install a chart that Flux upgrades later, as it does without Refloat.
func TestReleaseOfAnotherInstaller(t *testing.T) {
	installByHelm(t, "addon", "db")
	must(t, applyAlone(t.Context(), planOf(t, "addon", withFlux), plane.Config))
	u, err := in(helmReleases, "addon").Get(t.Context(), "db", metav1.GetOptions{})
	if err != nil || u.Object["status"] != nil {
		t.Errorf("the HelmRelease is %v: %v", u, err)
	}
}

// report writes a condition in place of Flux.
func report(t *testing.T, r schema.GroupVersionResource, namespace, name, conditions string) {
	patch := `{"status": {"conditions": ` + conditions + `}}`
	if _, err := in(r, namespace).Patch(t.Context(), name, types.MergePatchType, []byte(patch), metav1.PatchOptions{}, "status"); err != nil {
		t.Error(err)
	}
}

// templateChart links the HelmRelease to its source, as its HelmChart would.
func templateChart(t *testing.T, namespace string) {
	patch := []byte(`{"spec": {"chartRef": {"kind": "GitRepository", "name": "fleet"}}}`)
	if _, err := in(helmReleases, namespace).Patch(t.Context(), "db", types.MergePatchType, patch, metav1.PatchOptions{}); err != nil {
		t.Error(err)
	}
}

func TestWaitForTheTool(t *testing.T) {
	const ready = `[{"type": "Ready", "status": "True"}]`
	for namespace, test := range map[string]struct {
		source, release string
		// fails is the error of Apply, and unproven the reason afterwards.
		fails, unproven string
	}{
		"agrees": {source: ready, release: ready},
		"stalls": {
			source: ready, release: `[{"type": "Ready", "status": "False", "message": "no way"}, {"type": "Stalled", "status": "True"}]`,
			fails: "HelmRelease.helm.toolkit.fluxcd.io stalls/db (flux/release.yaml:10): Flux has given up: no way",
		},
		"cut-off": {
			source:   `[{"type": "FetchFailed", "status": "True", "message": "no route"}, {"type": "Ready", "status": "False"}]`,
			release:  `[{"type": "Ready", "status": "False", "reason": "SourceNotReady"}]`,
			unproven: "GitRepository.source.toolkit.fluxcd.io cut-off/fleet: Flux cannot fetch it: no route",
		},
	} {
		t.Run(namespace, func(t *testing.T) {
			p, waited := planOf(t, namespace, withFlux), false
			_, err := p.Apply(t.Context(), apply.Options{Config: plane.Config, Settle: time.Millisecond, Progress: func(now apply.Progress) {
				if !waited && strings.HasPrefix(now.Waiting, "Flux to agree on") {
					waited = true
					templateChart(t, namespace)
					report(t, gitRepositories, namespace, "fleet", test.source)
					report(t, helmReleases, namespace, "db", test.release)
				}
			}})
			if !waited || err == nil != (test.fails == "") || err != nil && err.Error() != test.fails {
				t.Fatalf("waited: %t; error: %v", waited, err)
			}
			unproven, err := p.Unproven(t.Context(), plane.Config)
			if err != nil || unproven.Reason != test.unproven {
				t.Errorf("unproven: %q, %v", unproven.Reason, err)
			}
			r, err := verify.Verify(t.Context(), p.ToVerify(), verify.Options{Config: plane.Config, Unproven: unproven.Objects})
			if err != nil || r.Clean() != (test.fails == "") {
				t.Errorf("the verification has %+v: %v", r, err)
			}
		})
	}
}

func TestToolNeverReports(t *testing.T) {
	p := planOf(t, "crashed", withFlux)
	must(t, applyAlone(t.Context(), p, plane.Config))
	p.Objects = append([]manifests.Object(nil), p.Objects...)
	for i, o := range p.Objects { // so that the short timeout is only that of the wait
		p.Objects[i] = withRules(o, func(r *manifests.Rules) { r.Timeout = apply.DefaultTimeout })
	}
	_, err := p.Apply(t.Context(), apply.Options{Config: plane.Config, Timeout: time.Second})
	if err == nil || !strings.Contains(err.Error(), "no agreement within 1s: Flux has not reported on it; check that its controllers run") {
		t.Errorf("the run ends with %v", err)
	}
}

// The annotation is no difference, and a generated value in stringData is none either.
func TestVerifyAfterLastApplied(t *testing.T) {
	must(t, applyAlone(t.Context(), planOf(t, "argo", withArgoCD), plane.Config))
	secret, err := in(secrets.GroupVersionResource, "argo").Get(t.Context(), "db", metav1.GetOptions{})
	must(t, err)
	if !hasLastApplied(secret) {
		t.Fatal("the Secret lacks the annotation")
	}
	for _, thorough := range []bool{false, true} {
		r, err := verify.Verify(t.Context(), planOf(t, "argo", withArgoCD).ToVerify(), verify.Options{Config: plane.Config, Thorough: thorough})
		if err != nil || !r.Clean() {
			t.Errorf("thorough: %t; the verification has %+v: %v", thorough, r, err)
		}
	}
}

func hasLastApplied(u *unstructured.Unstructured) bool {
	return u.GetAnnotations()["kubectl.kubernetes.io/last-applied-configuration"] != ""
}

// TestFluxOperator plays the operator: it installs the kind HelmRelease when the FluxInstance appears.
func TestFluxOperator(t *testing.T) {
	own, err := testenv.Start(t.Context(), testenv.Options{}) // the shared one has the kind already
	must(t, err)
	t.Cleanup(func() { must(t, own.Stop(context.WithoutCancel(t.Context()))) })
	shared := plane
	plane = own
	t.Cleanup(func() { plane = shared })

	var synced atomic.Bool
	config := rest.CopyConfig(plane.Config)
	config.Wrap(func(next http.RoundTripper) http.RoundTripper {
		return roundTripper(func(r *http.Request) (*http.Response, error) {
			response, err := next.RoundTrip(r)
			if r.Method != http.MethodPatch || !strings.Contains(r.URL.Path, "/fluxinstances/") || err != nil {
				return response, err
			}
			instance, _ := in(fluxInstances, "operated").Get(t.Context(), "flux", metav1.GetOptions{})
			if instance != nil && nested.Map(instance.Object, "spec", "sync") != nil {
				synced.Store(true)
				_, missing := in(helmReleases, "operated").Get(t.Context(), "db", metav1.GetOptions{})
				return response, missing
			}
			return response, applyAlone(t.Context(), planOf(t, "operated", []string{"tools"}), plane.Config)
		})
	})
	ctx, stop := context.WithCancel(t.Context())
	defer stop()
	p := planOf(t, "operated", []string{"operator"})
	_, err = p.Apply(ctx, apply.Options{Config: config, Progress: func(now apply.Progress) {
		if strings.HasPrefix(now.Waiting, "Flux to agree on") {
			stop()
		}
	}})
	if ctx.Err() == nil || !synced.Load() {
		t.Fatalf("the run has not reached the wait for Flux: %v", err)
	}
	assertHandedOver(t, "operated")
}

// Without an inventory, Flux would never prune what the commit of the release has removed.
func TestInventoryOfSuspendedKustomization(t *testing.T) {
	must(t, applyAlone(t.Context(), planOf(t, "pruned", []string{"tools", "sync"}), plane.Config))
	kustomizations := schema.GroupVersionResource{Group: index.FluxKustomization.Group, Version: "v1", Resource: "kustomizations"}
	u, err := in(kustomizations, "pruned").Get(t.Context(), "plain", metav1.GetOptions{})
	must(t, err)
	if entries := nested.Maps(u.Object, "status", "inventory", "entries"); len(entries) != 1 || entries[0]["id"] != "pruned_plain__ConfigMap" {
		t.Errorf("the inventory is %v", entries)
	}
}

func TestArgoCDCannotFetchWhatIsLeftToIt(t *testing.T) {
	const status = `{"status": {"sync": {"status": "Unknown"}, "conditions": [{"type": "ComparisonError", "message": "error fetching chart"}]}}`
	assertTakenBack(t, planOf(t, "stranded", withArgoCD), "stranded", status)
}

func TestSyncWindowHoldsWhatIsLeftToArgoCD(t *testing.T) {
	const project = `ignoreDifferences: []
---
apiVersion: argoproj.io/v1alpha1
kind: AppProject
metadata: {name: default, namespace: window-argocd, annotations: {argocd.argoproj.io/hook: Skip}}
spec: {syncWindows: [{kind: deny, schedule: "0 0 * * *", duration: 8h, applications: [db]}]}`
	p := planOf(t, "window", withArgoCD, "ignoreDifferences: []", project)
	assertTakenBack(t, p, "window", `{"status": {"sync": {"status": "OutOfSync"}}}`)
}

// assertTakenBack checks that a run leaves the Application db to Argo CD, and applies it itself when it has this status.
func assertTakenBack(t *testing.T, p Plan, namespace, status string) {
	t.Helper()
	applications := schema.GroupVersionResource{Group: index.Application.Group, Version: "v1alpha1", Resource: "applications"}
	exists := func() bool {
		_, err := in(secrets.GroupVersionResource, namespace).Get(t.Context(), "db", metav1.GetOptions{})
		return err == nil
	}
	reported := false
	o := apply.Options{Config: plane.Config, Settle: time.Millisecond, Timeout: time.Minute}
	o.Progress = func(now apply.Progress) {
		if reported || !strings.HasPrefix(now.Waiting, "Argo CD to agree on") {
			return
		}
		reported = true
		if exists() {
			t.Error("the Application was not left to Argo CD")
		}
		_, err := in(applications, namespace+"-argocd").Patch(t.Context(), "db", types.MergePatchType, []byte(status), metav1.PatchOptions{})
		if err != nil {
			t.Error(err)
		}
	}
	if _, err := p.Apply(t.Context(), o); err != nil || !exists() {
		t.Errorf("Refloat has not applied the Application itself: %v", err)
	}
}
