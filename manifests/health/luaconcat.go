package health

import (
	"reflect"

	"github.com/yuin/gopher-lua/ast"
)

// concatenation is the function that replaces the operator "..", so that the size of the result
// can be limited. Otherwise, doubling a string 40 times would use all memory. No script can
// contain this name.
const concatenation = "(concatenation)"

// meterConcatenation replaces the operator in all statements.
func meterConcatenation(statements []ast.Stmt) {
	visit(reflect.ValueOf(statements), func(node any) {
		expression, ok := node.(*ast.Expr)
		if !ok {
			return
		}
		concat, ok := (*expression).(*ast.StringConcatOpExpr)
		if !ok {
			return
		}
		name := &ast.IdentExpr{Value: concatenation}
		name.SetLine(concat.Line())
		// AdjustRet limits the call to one return value.
		call := &ast.FuncCallExpr{Func: name, Args: []ast.Expr{concat.Lhs, concat.Rhs}, AdjustRet: true}
		call.SetLine(concat.Line())
		call.SetLastLine(concat.LastLine())
		*expression = call
	})
}
