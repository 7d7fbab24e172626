package controller

import (
	"errors"
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/check/lint"
	"github.com/refloat-dev/refloat/manifests/loss"
	"github.com/refloat-dev/refloat/recovery/engine"
)

type realLint struct{ realRendering }

func (e realLint) Lint(rendered *engine.Rendered, plan v1beta1.RecoveryPlanSpec, now time.Time) (*lint.Report, error) {
	return e.renders.Lint(rendered, plan, now)
}

// linting returns a world whose repository has a pod with an invalid image, and some more files.
func linting(t *testing.T, files map[string]string) *storing {
	w := newStoring(t, nil)
	stores := w.configure
	w.configure = func(o *Options) {
		stores(o)
		o.Engine = realLint{realRendering{w.engine, engine.New(engine.Options{Clock: w.clock})}}
	}
	w.replace()
	files["state/pod.yaml"] = "apiVersion: v1\nkind: Pod\nmetadata: {name: web, namespace: default}\nspec: {containers: [{name: main, image: 'Web:1:2'}]}\n"
	w.repo.Commit(files)
	return w
}

func TestCheckLintsBesideARemoteBase(t *testing.T) {
	w := linting(t, map[string]string{"state/metrics/kustomization.yaml": "resources: [https://downloads.example.com/install.yaml]\n"})
	if blockers := fmt.Sprint(w.checked("plan").Blocking()); !strings.Contains(blockers, "refers to the remote") || !strings.Contains(blockers, "state/pod.yaml") {
		t.Errorf("the blockers are %s", blockers)
	}
}

func TestCheckWarnsOfIgnoredErrors(t *testing.T) {
	checked := linting(t, map[string]string{".refloat.yaml": "ignore: [{rule: invalid-image, file: state/pod.yaml}]\n"}).checked("plan")
	if len(checked.Blocking()) > 0 || !strings.Contains(fmt.Sprint(checked), ".refloat.yaml ignores errors") {
		t.Errorf("refloat check: %+v", checked)
	}
}

// Without the CRDs of Argo CD, an ApplicationSet is read but not applied. It hides nothing in either case.
func TestCheckLintsGeneratedApplications(t *testing.T) {
	const set = `apiVersion: argoproj.io/v1alpha1
kind: ApplicationSet
metadata: {name: all, namespace: default}
spec:
  generators: [{list: {elements: [%s]}}]
  template:
    metadata: {name: "{{name}}"}
    spec:
      project: default
      destination: {server: "https://kubernetes.default.svc", namespace: shop}
      syncPolicy: {automated: {}, syncOptions: [CreateNamespace=true]}
      source: {repoURL: %q, path: shop}
`
	const crd = `---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: %[2]s.argoproj.io}
spec:
  group: argoproj.io
  names: {kind: %[1]s, plural: %[2]s}
  scope: Namespaced
  versions: [{name: v1alpha1, served: true, storage: true, schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}}]
`
	both := fmt.Sprintf(crd, "Application", "applications") + fmt.Sprintf(crd, "ApplicationSet", "applicationsets")
	for name, c := range map[string]struct{ crds, elements, repository, blocker string }{
		"applied":           {both, "{name: shop}", "fleet.git", "missing-secret"},
		"only read":         {"", "{name: shop}", "fleet.git", "missing-secret"},
		"generates nothing": {"", "", "fleet.git", "missing-secret"},
		"not read":          {both, "{name: shop}", "gone.git", "cannot be fetched"},
	} {
		t.Run(name, func(t *testing.T) {
			w := linting(t, map[string]string{})
			w.repo.Commit(map[string]string{
				"state/set.yaml":     fmt.Sprintf(set, c.elements, w.git.URL(c.repository)) + c.crds,
				"shop/settings.yaml": "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: settings}\n",
				"state/pod.yaml": "apiVersion: v1\nkind: Pod\nmetadata: {name: web, namespace: default}\n" +
					"spec: {containers: [{name: main, image: web, envFrom: [{secretRef: {name: login}}]}]}\n",
			})
			if blockers := w.checked("plan").Blocking(); len(blockers) != 1 || !strings.Contains(blockers[0].Message, c.blocker) {
				t.Errorf("the blockers are %v, want only one with %q", blockers, c.blocker)
			}
		})
	}
}

// The scripted cluster starts the pod that lint takes for broken.
func TestVerifiedRebuildDisprovesAnError(t *testing.T) {
	w := linting(t, map[string]string{})
	if blockers := w.checked("plan").Blocking(); len(blockers) != 1 {
		t.Fatalf("before a rebuild, the blockers are %v", blockers)
	}
	w.store.RunContainers()
	w.succeeds(w.start("first", v1beta1.OperationRebuild, nil))

	w.repo.Commit(map[string]string{"state/more.yaml": "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: more, namespace: default}\n"})
	checked := w.checked("plan")
	if len(checked.Blocking()) > 0 || !strings.Contains(fmt.Sprint(checked), "run first verified a cluster") {
		t.Errorf("after a rebuild, refloat check: %+v", checked)
	}
	w.succeeds(w.start("night", v1beta1.OperationTeardown, nil))
	w.succeeds(w.start("morning", v1beta1.OperationRebuild, nil))
	if blockers := w.checked("plan").Blocking(); len(blockers) > 0 {
		t.Errorf("after the next rebuild, the blockers are %v", blockers)
	}

	w.repo.Commit(map[string]string{
		"state/pod.yaml": "apiVersion: v1\nkind: Pod\nmetadata: {name: web, namespace: default}\nspec: {containers: [{name: main, image: 'Web:1:3'}]}\n",
	})
	w.failsWith(w.start("second-night", v1beta1.OperationTeardown, nil), v1beta1.ReasonUnrecoverable, "invalid-image")
}

func TestSimulatedPodsDisproveNothing(t *testing.T) {
	w := linting(t, map[string]string{})
	w.succeeds(w.start("first", v1beta1.OperationRebuild, nil))
	w.failsWith(w.start("night", v1beta1.OperationTeardown, nil), v1beta1.ReasonUnrecoverable, "invalid-image")
}

func TestEvidenceAgainstAnErrorEnds(t *testing.T) {
	lost := func(person bool) func(*storing) {
		return func(w *storing) {
			secret := loss.Item{ID: manifests.ID{Kind: "Secret", Namespace: "default", Name: "login"}, Class: loss.Lost, Excuse: "disposable"}
			secret.By.Person = person
			w.engine.loss = &loss.Preview{Lost: []loss.Item{secret}}
		}
	}
	for name, c := range map[string]struct {
		change func(*storing)
		blocks bool
	}{
		"a program has created the Secret": {lost(false), false},
		"a user has created the Secret":    {lost(true), true},
		"the cluster cannot be read":       {func(w *storing) { w.engine.lossErr = errors.New("no answer") }, true},
		"the cluster gets other manifests": {func(w *storing) {
			w.repo.Commit(map[string]string{"capi/more.yaml": "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: add-on}\n"})
		}, true},
		"a later rebuild has failed": {func(w *storing) {
			w.pushCrash()
			w.failsWith(w.start("second", v1beta1.OperationRebuild, nil), v1beta1.ReasonNotApplied)
			w.repo.Commit(map[string]string{"state/more.yaml": "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: other, namespace: default}\n"})
		}, true},
	} {
		t.Run(name, func(t *testing.T) {
			w := linting(t, map[string]string{})
			w.repo.Commit(map[string]string{"state/pod.yaml": "apiVersion: v1\nkind: Pod\nmetadata: {name: web, namespace: default}\n" +
				"spec: {containers: [{name: main, image: web, envFrom: [{secretRef: {name: login}}]}]}\n"})
			w.store.RunContainers()
			w.succeeds(w.start("first", v1beta1.OperationRebuild, nil))
			c.change(w)
			if blockers := fmt.Sprint(w.checked("plan").Blocking()); strings.Contains(blockers, "missing-secret") != c.blocks {
				t.Errorf("the blockers are %s", blockers)
			}
		})
	}
}
