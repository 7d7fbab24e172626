package health

import (
	"reflect"
	"slices"
	"strings"

	"github.com/yuin/gopher-lua/ast"
	"github.com/yuin/gopher-lua/parse"
)

// closed contains libraries that access the system, with the functions that Argo CD allows. A
// script that calls those functions works in Argo CD, so it is not an error in the repository.
var closed = map[string][]string{"os": {"time", "date"}, "io": nil, "debug": nil}

// forbiddenCall returns the first call in a script that health checks cannot make, or an empty
// string.
func forbiddenCall(text string) string {
	chunk, err := parse.Parse(strings.NewReader(text), "check")
	if err != nil {
		return "" // compiling the script reports the error
	}
	own, found := map[string]bool{}, [][2]string{}
	visit(reflect.ValueOf(chunk), func(node any) {
		switch n := node.(type) {
		case *ast.LocalAssignStmt:
			for _, name := range n.Names {
				own[name] = true
			}
		case *ast.AssignStmt:
			for _, to := range n.Lhs {
				if name, ok := to.(*ast.IdentExpr); ok {
					own[name.Value] = true
				}
			}
		case *ast.ParList:
			for _, name := range n.Names {
				own[name] = true
			}
		case *ast.FuncCallExpr:
			if library, name := called(n); library != "" {
				found = append(found, [2]string{library, name})
			}
		}
	})
	for _, f := range found {
		if !own[f[0]] {
			return f[0] + "." + f[1]
		}
	}
	return ""
}

// called returns the forbidden function that an expression calls.
func called(c *ast.FuncCallExpr) (library, name string) {
	field, _ := c.Func.(*ast.AttrGetExpr)
	if field == nil {
		return "", ""
	}
	of, isName := field.Object.(*ast.IdentExpr)
	key, isText := field.Key.(*ast.StringExpr)
	if !isName || !isText {
		return "", ""
	}
	allowed, isClosed := closed[of.Value]
	if !isClosed || slices.Contains(allowed, key.Value) {
		return "", ""
	}
	return of.Value, key.Value
}

// visit calls see for each node of a syntax tree, parents first. Before an expression, see also gets
// the *ast.Expr that holds it, and may replace the expression. The replacement is visited next, so that
// each operator of a..b..c is metered.
func visit(v reflect.Value, see func(node any)) {
	switch v.Kind() { //nolint:exhaustive // nothing else contains nodes
	case reflect.Pointer:
		if !v.IsNil() {
			see(v.Interface())
			visit(v.Elem(), see)
		}
	case reflect.Interface:
		see(v.Addr().Interface())
		visit(v.Elem(), see)
	case reflect.Slice:
		for i := range v.Len() {
			visit(v.Index(i), see)
		}
	case reflect.Struct:
		for i := range v.NumField() {
			visit(v.Field(i), see)
		}
	}
}
