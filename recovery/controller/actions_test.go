package controller

import (
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"maps"
	"path/filepath"
	"reflect"
	"slices"
	"strings"
	"testing"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/recovery"
)

func TestEveryActionIsCarriedOut(t *testing.T) {
	inTable := append(slices.Collect(maps.Keys(newWorld(t).r.actions)), recovery.Rest, recovery.Wait)
	sameAsConstants(t, inTable, "../action.go")
	if len(inTable) > 40 {
		t.Errorf("there are %d actions, and there may be 40; background work is a job, which needs none", len(inTable))
	}
}

func TestEveryJobIsCarriedOut(t *testing.T) {
	features, _ := filepath.Glob("../*/*.go")
	sameAsConstants(t, slices.Collect(maps.Keys(newWorld(t).r.jobs)), append(features, "../job.go")...)
}

// sameAsConstants compares values with the constants of their type in some files.
func sameAsConstants[T ~string](t *testing.T, values []T, files ...string) {
	t.Helper()
	var constants []T
	for _, name := range files {
		file, err := parser.ParseFile(token.NewFileSet(), name, nil, 0)
		if err != nil {
			t.Fatal(err)
		}
		for node := range ast.Preorder(file) {
			if spec, ok := node.(*ast.ValueSpec); ok && strings.TrimPrefix(types.ExprString(spec.Type), "recovery.") == reflect.TypeFor[T]().Name() {
				constants = append(constants, T(strings.Trim(spec.Values[0].(*ast.BasicLit).Value, `"`)))
			}
		}
	}
	slices.Sort(constants)
	slices.Sort(values)
	if !slices.Equal(values, constants) {
		t.Errorf("the table has %v, and the constants are %v", values, constants)
	}
}

func TestJobWithoutResultIsDone(t *testing.T) {
	w, job := newWorld(t), recovery.Job("Greeted")
	w.plan(nil)
	w.requestRun("run", v1beta1.OperationRebuild)
	o := recovery.Observation{Run: w.run("run"), Now: w.clock.Now()}
	o.Jobs = map[recovery.Job]recovery.Work{job: {State: recovery.WorkReady}}
	if err := w.r.act(t.Context(), o, job.Await(o, "a greeting")); err != nil {
		t.Fatal(err)
	}
	if before, after := job.Done(o.Run), job.Done(w.run("run")); before || !after {
		t.Errorf("done before: %t, after: %t", before, after)
	}
}
