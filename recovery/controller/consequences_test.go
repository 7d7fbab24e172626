package controller

import (
	"fmt"
	"strings"
	"testing"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/notifications"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/consent"
	"github.com/refloat-dev/refloat/recovery/report"
	"github.com/refloat-dev/refloat/recovery/report/why"
)

// TestApproverIsToldTheConsequences checks design rule 23 for a repository with one claim and no backups.
func TestApproverIsToldTheConsequences(t *testing.T) {
	const deleted, empty = "Cluster dev is deleted. This cannot be undone.", "start empty, because Refloat restores nothing for them (1): orders/db."
	for name, test := range map[string]struct {
		operation v1beta1.Operation
		warm      bool
		want      []string
	}{
		"teardown":     {v1beta1.OperationTeardown, false, []string{deleted, "Nothing replaces it", empty}},
		"rebuild":      {v1beta1.OperationRebuild, false, []string{deleted, "A new cluster replaces it", empty}},
		"cold standby": {v1beta1.OperationFailover, false, []string{deleted, "spare takes over, and has to be created first", "never been proven", empty}},
		"warm standby and a hook": {v1beta1.OperationFailover, true, []string{
			"hook stops cluster dev", "spare exists", "by run standby", "no data from the old cluster (1): orders/db",
		}},
	} {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t)
			w.engine.state = []manifests.Object{{Unstructured: &unstructured.Unstructured{Object: map[string]any{
				"apiVersion": "v1", "kind": "PersistentVolumeClaim", "metadata": map[string]any{"namespace": "orders", "name": "db"},
			}}}}
			w.ready(func(p *v1beta1.RecoveryPlan) {
				if needsApproval(p); test.warm {
					byHook(p)
				}
			})
			w.other()
			w.existing(earlier)
			w.evaluate()
			if test.warm {
				w.requestFor("other", "standby", v1beta1.OperationRebuild)
				w.succeeds("standby")
			}
			w.requestBy("ada", "run", test.operation)
			run := w.until("run", "the question", inPhase(v1beta1.PhaseApproval))
			shown := map[string]any{
				"why":              why.Explain(run, w.clock.Now(), namespace).Consequences,
				"the report":       report.Build(run, nil).RequestRows(),
				"the notification": notifications.OfRun(run, w.clock.Now())[0].Message,
			}
			if test.operation != v1beta1.OperationFailover {
				shown["the prompt"] = consent.OfPlans(w.planned(), w.planned(), test.operation, true).Lines()
			}
			for where, statement := range shown {
				for _, want := range test.want {
					if !strings.Contains(fmt.Sprint(statement), want) {
						t.Errorf("%s lacks %q: %s", where, want, statement)
					}
				}
			}
		})
	}
}

func TestStatementNamesEachVolume(t *testing.T) {
	s := consent.Statement{
		Cluster: "eu", Fate: recovery.Deleted, Next: "us",
		Volumes:    &v1beta1.Volumes{Restored: []string{"shop/db"}},
		OldVolumes: &v1beta1.Volumes{Restored: []string{"shop/db", "shop/files"}},
	}
	for lastBackup, want := range map[bool]string{false: "later writes are lost (1): shop/db.", true: "backed up first, and restored (1): shop/db."} {
		s.LastBackup = lastBackup
		if got := fmt.Sprint(s.Lines()); !strings.Contains(got, want) || !strings.Contains(got, "nothing replaces them (1): shop/files.") {
			t.Errorf("the statement is %s", got)
		}
	}
}

// TestStatementWithManyVolumes checks that a list that was cut neither invents a loss nor hides one.
func TestStatementWithManyVolumes(t *testing.T) {
	s := consent.Statement{
		Cluster: "eu", Fate: recovery.Deleted, Next: "us",
		Volumes:    &v1beta1.Volumes{Restored: []string{"shop/a"}, Unlisted: 13},
		OldVolumes: &v1beta1.Volumes{Restored: []string{"shop/b"}, Unlisted: 8},
	}
	got := fmt.Sprint(s.Lines())
	for _, want := range []string{"may get no data (13).", "too many volumes to compare"} {
		if !strings.Contains(got, want) {
			t.Errorf("the statement lacks %q: %s", want, got)
		}
	}
	if strings.Contains(got, "nothing replaces them") {
		t.Errorf("shop/b can be among the unlisted volumes: %s", got)
	}
}
