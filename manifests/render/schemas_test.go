package render

import (
	"context"
	"errors"
	"fmt"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"golang.org/x/sync/errgroup"
)

const definition = `apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: widgets.example.com
spec:
  versions:
  - name: v1
    schema:
      openAPIV3Schema:
        description: |
          first

          # not a comment
# a comment
        properties:
          size: {type: integer, default: 1, maximum: 1.5, enum: [on, "no", 010, null]}
        required:
        - size
    served: true
---
` + "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: after}\ndata: {a: b}\n"

// TestSchemasAreOmittedOnlyIfThatChangesNothing compares with kustomize, which reads the files as they are.
func TestSchemasAreOmittedOnlyIfThatChangesNothing(t *testing.T) {
	const (
		head   = "apiVersion: apiextensions.k8s.io/v1\nkind: CustomResourceDefinition\nmetadata: {name: widgets.example.com}\n"
		target = "target: {kind: CustomResourceDefinition}"
	)
	for name, f := range map[string]files{
		"labels":                 {"kustomization.yaml": "labels: [{pairs: {a: b}}]\nnamespace: a\n"},
		"a patch beside it":      {"kustomization.yaml": "patches: [{path: p.yaml}]\n", "p.yaml": head + "spec: {scope: Cluster}\n"},
		"a patch of all":         {"kustomization.yaml": "patches: [{path: p.yaml}]\n", "p.yaml": head + "spec: {versions: [{name: v2}]}\n"},
		"a patch within":         {"kustomization.yaml": "patches: [{path: p.yaml, " + target + "}]\n", "p.yaml": "- {op: add, path: /spec/versions/0/schema/openAPIV3Schema/required, value: []}\n"},
		"a copy of the version":  {"kustomization.yaml": "patches: [{patch: '- {op: copy, from: /spec/versions/0, path: /spec/versions/1}', " + target + "}]\n"},
		"a copy to another path": {"kustomization.yaml": "patches: [{patch: '- {op: copy, from: /spec/versions/0/schema, path: /spec/other}', " + target + "}]\n"},
		"a field specification": {
			"kustomization.yaml": "configurations: [c.yaml]\nnamespace: a\n",
			"c.yaml":             "namespace: [{kind: CustomResourceDefinition, path: spec/versions/schema/openAPIV3Schema/description}]\n",
		},
		"a replacement": {"kustomization.yaml": "replacements: [{source: {kind: CustomResourceDefinition, fieldPath: spec.versions.0.schema}, " +
			"targets: [{select: {kind: ConfigMap}, fieldPaths: [data]}]}]\n"},
		"an anchor within": {"base/all.yaml": strings.Replace(strings.Replace(definition, "size: {", "size: &size {", 1), "served: true", "other: *size", 1)},
		"an alias within":  {"base/all.yaml": strings.Replace(definition, "size: {", "a: &a {title: a}\n          b: *a\n          size: {", 1)},
		"a merge within":   {"base/all.yaml": strings.Replace(definition, "size: {", "a: &a {type: string, title: a}\n          size: {<<: *a, ", 1)},
		"a text like it":   {"base/all.yaml": definition + "binaryData:\n  a: |\n    openAPIV3Schema:\n      text\n"},
		"line ends of DOS": {"base/all.yaml": strings.ReplaceAll(definition, "\n", "\r\n")},
	} {
		t.Run(name, func(t *testing.T) {
			f["kustomization.yaml"] += "resources: [base]\n"
			if f["base/kustomization.yaml"] = "resources: [all.yaml]\n"; f["base/all.yaml"] == "" {
				f["base/all.yaml"] = definition
			}
			dir := t.TempDir()
			for name, content := range f {
				writeTestFile(t, filepath.Join(dir, name), content)
			}
			for range 2 { // the second time with all caches
				got := render(t, f, Options{})
				if got.Digest != reference(t, dir) {
					t.Fatalf("kustomize builds other objects than %v", got.Objects)
				}
				before, _, _ := strings.Cut(f["base/all.yaml"], "apiVersion: v1")
				for _, o := range got.Objects {
					if o.GetName() == "after" && o.Origin.Line != strings.Count(before, "\n")+1 {
						t.Errorf("%s is at %s", o.ID(), o.Origin)
					}
					clear(firstSchema(o.Object)) // callers may change what they get
				}
			}
		})
	}
}

func firstSchema(definition map[string]any) map[string]any {
	for _, holder := range schemaHolders(definition) {
		schema, _ := holder[schemaField].(map[string]any)
		return schema
	}
	return nil
}

func TestKustomizeGetsNoSchema(t *testing.T) {
	r := newRenderer(files{"kustomization.yaml": "resources: [all.yaml]\n", "all.yaml": definition}.snapshot().FS, "test", Options{})
	s, err := r.survey(t.Context(), ".", ".")
	if err != nil {
		t.Fatal(err)
	}
	if _, err := r.built(t.Context(), s, "."); err != nil || len(s.resources.schemas) != 1 || strings.Contains(string(s.resources.abridged["all.yaml"]), "size") {
		t.Errorf("got %v with %s", err, s.resources.abridged["all.yaml"])
	}
}

// TestLargeBuildDoesNotHoldUpOthers keeps the turn of a large build, as one does that takes an hour.
func TestLargeBuildDoesNotHoldUpOthers(t *testing.T) {
	end, err := builds.begin(t.Context(), false, true)
	if err != nil {
		t.Fatal(err)
	}
	defer end()
	f := files{"kustomization.yaml": "resources: [a.yaml]\npatches: [{path: a.yaml}]\n", "a.yaml": cm("a")}
	var others errgroup.Group
	for range 2 * buildsAtOnce {
		others.Go(func() error { _, err := Render(t.Context(), f.snapshot(), nil, Options{}); return err })
	}
	if err := others.Wait(); err != nil {
		t.Error(err)
	}
	var changes []int
	ctx, giveUp := context.WithCancel(t.Context())
	defer giveUp()
	if _, err := builds.begin(OnQueue(ctx, func(by int) { changes = append(changes, by); giveUp() }), false, true); err == nil || !slices.Equal(changes, []int{1, -1}) {
		t.Errorf("a second large build reported %v about its wait, and got %v", changes, err)
	}
}

// TestBaseCountsForEachOverlay has a build that is large only because of its references. A failover passes the queue.
func TestBaseCountsForEachOverlay(t *testing.T) {
	end, err := builds.begin(t.Context(), false, true)
	if err != nil {
		t.Fatal(err)
	}
	defer end()
	f := files{"base/kustomization.yaml": "resources: [a.yaml]\n", "kustomization.yaml": "resources:\n"}
	for i := range 50 {
		f["base/a.yaml"] += "---\n" + cm(fmt.Sprint("c", i))
		f["kustomization.yaml"] += fmt.Sprintf("- t%d\n", i)
		f[fmt.Sprintf("t%d/kustomization.yaml", i)] = "resources: [../base]\n" // the duplicates end the build early
	}
	for _, urgent := range []bool{false, true} {
		ctx, giveUp := context.WithCancel(t.Context())
		if urgent {
			ctx = Urgent(ctx)
		}
		announced := ""
		ctx = OnLarge(OnQueue(ctx, func(int) { giveUp() }), func(build string) func() { announced = build; return func() {} })
		if _, err := Render(ctx, f.snapshot(), nil, Options{}); strings.Contains(fmt.Sprint(err), "kustomize build failed") != urgent || !strings.Contains(announced, "kustomization.yaml (2500 objects") {
			t.Errorf("urgent is %t: got %v after %q", urgent, err, announced)
		}
		giveUp()
	}
}

func TestWaitForABuildWithItsOwnSchemaIsReported(t *testing.T) {
	end, err := builds.begin(t.Context(), true, false)
	if err != nil {
		t.Fatal(err)
	}
	defer end()
	ctx, giveUp := context.WithTimeout(t.Context(), time.Minute)
	defer giveUp()
	if _, err := builds.begin(OnQueue(ctx, func(int) { giveUp() }), false, false); !errors.Is(err, context.Canceled) {
		t.Errorf("a small build did not report its wait, and got %v", err)
	}
}

// TestSmallBuildPassesTheOneThatLoadsTheSchema has a large and a small build that wait for the first one of a process.
func TestSmallBuildPassesTheOneThatLoadsTheSchema(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		b, began := newBuildTurns(), make(chan bool, 2)
		end, _ := b.begin(t.Context(), false, false)
		for _, large := range []bool{true, false} {
			go func() { _, err := b.begin(t.Context(), false, large); began <- err == nil }()
			synctest.Wait()
		}
		end()
		if synctest.Wait(); len(began) != 2 {
			t.Error("the small build waits for the end of the large one")
		}
	})
}
