package flux

import (
	"errors"
	"strings"
	"testing"

	"github.com/refloat-dev/refloat/manifests"
)

// named returns the definition app with another name and labels.
func named(def, name, labels string) string {
	return "---\n" + strings.Replace(def, "{name: app,", "{name: "+name+", labels: {"+labels+"},", 1)
}

func TestReadyExpressions(t *testing.T) {
	const lockstep = "dep.metadata.labels['app/version'] == self.metadata.labels['app/version'] && " +
		"dep.status.conditions.filter(e, e.type == 'Ready').all(e, e.status == 'True') && dep.metadata.generation == dep.status.observedGeneration"
	for name, c := range map[string]struct {
		expr, version string
		skipped       string
		warning       string
	}{
		"in lockstep":        {expr: lockstep, version: "v1"},
		"out of step":        {expr: lockstep, version: "v2", skipped: "is false even when Kustomization flux-system/base is ready: Flux would wait forever"},
		"reconciled once":    {expr: "dep.metadata.generation == dep.status.observedGeneration", version: "v1"},
		"a missing label":    {expr: "dep.metadata.labels['tier'] == 'a'", version: "v1", skipped: "can never be true (no such key: tier)"},
		"known only to Flux": {expr: "dep.status.inventory.entries.size() > 0", version: "v1", warning: "cannot be evaluated before Flux runs (no such key: inventory)"},
		"last revision":      {expr: "has(dep.status.lastAppliedRevision)", version: "v1", warning: "cannot be evaluated before Flux runs (only Flux sets lastAppliedRevision)"},
		"reason of Flux":     {expr: "dep.status.conditions.exists(e, e.reason == 'ReconciliationSucceeded')", version: "v1", warning: "(only Flux sets reason)"},
		"of the spec":        {expr: "dep.spec.wait && has(dep.status.conditions)", version: "v1"},
		"self and dep":       {expr: "self.status.observedGeneration == -1 && dep.status.observedGeneration == 1", version: "v1"},
	} {
		t.Run(name, func(t *testing.T) {
			text := strings.TrimPrefix(named(ks("path: app", `dependsOn: [{name: base, readyExpr: "`+c.expr+`"}]`), "app", "app/version: v1"), "---\n") +
				named(ks("path: app", "wait: true"), "base", "app/version: "+c.version)
			x, err := expand(t, expander(app()), text)
			if c.skipped != "" {
				var skipped *manifests.SkippedError
				if !errors.As(err, &skipped) || skipped.OnPurpose || !strings.Contains(err.Error(), c.skipped) || !strings.Contains(err.Error(), "s/k.yaml:1: Kustomization flux-system/app: spec.dependsOn[0].readyExpr") {
					t.Fatalf("got %v, want it left out: %s", err, c.skipped)
				}
				return
			}
			if err != nil {
				t.Fatal(err)
			}
			if a := x.Unit.After; len(a) != 1 || a[0].Unit != "Kustomization flux-system/base" || !strings.HasPrefix(a[0].Reason, "spec.dependsOn with readyExpr '"+c.expr[:10]) {
				t.Errorf("waits for %+v", a)
			}
			if got := strings.Join(manifests.Lines(x.Warnings), "\n"); !strings.Contains(got, c.warning) || c.warning == "" && got != "" {
				t.Errorf("warnings %q, want %q", got, c.warning)
			}
		})
	}
}

func TestBadReadyExpressions(t *testing.T) {
	base := named(ks("path: app"), "base", "a: b")
	fails(t, expander(app()), ks("path: app", `dependsOn: [{name: base, readyExpr: "dep.status.((" }]`)+base,
		"s/k.yaml:1: Kustomization flux-system/app: spec.dependsOn[0].readyExpr is not valid: ")
	x := expands(t, expander(app()), ks("path: app", `dependsOn: [{name: base, readyExpr: "[1,2,3,4,5,6,7,8,9].all(a, `+strings.Repeat("[1,2,3,4,5,6,7,8,9].all(b, ", 7)+"true"+strings.Repeat(")", 8)+`"}]`)+base)
	if len(x.Warnings) != 1 || !strings.Contains(x.Warnings[0].String(), "was stopped") {
		t.Errorf("a loop gives the warnings %q", x.Warnings)
	}
}
