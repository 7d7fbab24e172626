package controller

import (
	"fmt"
	"slices"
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
	const deleted, empty = "Cluster dev will be deleted. This cannot be undone.", "start empty, because Refloat restores nothing for them: orders/db."
	for name, test := range map[string]struct {
		operation v1beta1.Operation
		warm      bool
		want      []string
	}{
		"teardown":     {v1beta1.OperationTeardown, false, []string{deleted, "Nothing will replace it", empty}},
		"rebuild":      {v1beta1.OperationRebuild, false, []string{deleted, "A new cluster will replace it", empty}},
		"cold standby": {v1beta1.OperationFailover, false, []string{deleted, "spare will take over, and has to be created first", "never been proven", empty}},
		"warm standby and a hook": {v1beta1.OperationFailover, true, []string{
			"hook will stop cluster dev", "spare exists", "by run standby", "no data from the old cluster: orders/db",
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
	for lastBackup, want := range map[bool]string{false: "later writes are lost: shop/db.", true: "backed up first, and restored: shop/db."} {
		s.LastBackup = lastBackup
		if got := fmt.Sprint(s.Lines()); !strings.Contains(got, want) || !strings.Contains(got, "nothing replaces them: shop/files.") {
			t.Errorf("the statement is %s", got)
		}
	}
}

// TestStatementWithManyVolumes checks that a list that was cut neither invents a loss nor hides one.
func TestStatementWithManyVolumes(t *testing.T) {
	full := slices.Repeat([]string{"shop/a"}, v1beta1.ListedVolumes)
	const lost, notCompared = "nothing replaces them", "did not compare all volumes"
	for name, test := range map[string]struct {
		next, old v1beta1.Volumes
		want      []string
		not       string
	}{
		"many are restored": {
			next: v1beta1.Volumes{Restored: full, Unlisted: 8},
			old:  v1beta1.Volumes{Restored: []string{"shop/b"}},
			want: []string{"These 32 volumes come from", "leaves out 8 volumes. Those are restored", notCompared},
			not:  lost,
		},
		"many start empty": {
			next: v1beta1.Volumes{Empty: full, Unlisted: 8},
			want: []string{"leaves out 8 volumes. Those may get no data."},
			not:  "are restored",
		},
		"only the old cluster has many": {
			next: v1beta1.Volumes{Restored: []string{"shop/b"}},
			old:  v1beta1.Volumes{Restored: full, Unlisted: 1},
			want: []string{"These 32 volumes are only in the old cluster", notCompared},
			not:  "leaves out",
		},
	} {
		s := consent.Statement{Cluster: "eu", Fate: recovery.Deleted, Next: "us", Volumes: &test.next, OldVolumes: &test.old}
		got := fmt.Sprint(s.Lines())
		for _, want := range test.want {
			if !strings.Contains(got, want) {
				t.Errorf("%s: the statement lacks %q: %s", name, want, got)
			}
		}
		if strings.Contains(got, test.not) {
			t.Errorf("%s: the statement has %q: %s", name, test.not, got)
		}
	}
}
