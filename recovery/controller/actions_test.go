package controller

import (
	"go/ast"
	"go/parser"
	"go/token"
	"strconv"
	"testing"

	"github.com/refloat-dev/refloat/recovery"
)

// TestEveryActionIsCarriedOut compares the constants of recovery.Action with the table of actions.
func TestEveryActionIsCarriedOut(t *testing.T) {
	file, err := parser.ParseFile(token.NewFileSet(), "../action.go", nil, 0)
	if err != nil {
		t.Fatal(err)
	}
	actions, found := newWorld(t).r.actions, 0
	ast.Inspect(file, func(n ast.Node) bool {
		spec, ok := n.(*ast.ValueSpec)
		if !ok || spec.Type == nil {
			return true
		}
		if kind, ok := spec.Type.(*ast.Ident); !ok || kind.Name != "Action" {
			return true
		}
		for _, value := range spec.Values {
			text, err := strconv.Unquote(value.(*ast.BasicLit).Value)
			if err != nil {
				t.Fatal(err)
			}
			action := recovery.Action(text)
			if found++; actions[action] == nil && action != recovery.Rest && action != recovery.Wait {
				t.Errorf("action %s is not in the table", action)
			}
		}
		return true
	})
	if found < len(actions) {
		t.Errorf("%d constants for %d actions", found, len(actions))
	}
}
