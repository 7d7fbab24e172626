package controller

import (
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"maps"
	"reflect"
	"slices"
	"strings"
	"testing"

	"github.com/refloat-dev/refloat/recovery"
)

func TestEveryActionIsCarriedOut(t *testing.T) {
	inTable := append(slices.Collect(maps.Keys(newWorld(t).r.actions)), recovery.Rest, recovery.Wait)
	sameAsConstants(t, "../action.go", inTable)
}

func TestEveryJobIsCarriedOut(t *testing.T) {
	sameAsConstants(t, "../job.go", slices.Collect(maps.Keys(newWorld(t).r.jobs)))
}

// sameAsConstants compares values with the constants of their type in a file.
func sameAsConstants[T ~string](t *testing.T, name string, values []T) {
	t.Helper()
	file, err := parser.ParseFile(token.NewFileSet(), name, nil, 0)
	if err != nil {
		t.Fatal(err)
	}
	var constants []T
	for node := range ast.Preorder(file) {
		if spec, ok := node.(*ast.ValueSpec); ok && fmt.Sprint(spec.Type) == reflect.TypeFor[T]().Name() {
			constants = append(constants, T(strings.Trim(spec.Values[0].(*ast.BasicLit).Value, `"`)))
		}
	}
	slices.Sort(constants)
	slices.Sort(values)
	if !slices.Equal(values, constants) {
		t.Errorf("the table has %v, and %s has %v", values, name, constants)
	}
}
