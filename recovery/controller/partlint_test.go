package controller

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/manifests/check/lint"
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
