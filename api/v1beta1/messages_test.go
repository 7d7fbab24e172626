package v1beta1_test

import (
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"io/fs"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"
)

var (
	// searchCall matches the functions that search a text.
	searchCall = regexp.MustCompile(`^strings\.(Contains|HasPrefix|HasSuffix|Cut|CutPrefix|CutSuffix|Index|LastIndex)$|^text\.(ContainsAny|HasAnyPrefix)$|\.(MatchString|Find\w*String\w*)$`)
	// messageValue matches the usual names of a message.
	messageValue = regexp.MustCompile(`(^|\.)([mM]essage|[rR]eason|[wW]aiting|[wW]hy|ErrorMessage|For|Detail|Error\(\))$`)
	// notForWords matches calls that take the first line of a message, or check the form of a reason.
	notForWords = regexp.MustCompile(`^strings\.Cut\(.*, "\\n"\)$|^camelCase\.`)
)

// foreignText starts the comment of a function that has to search the message of another program.
const foreignText = "Foreign text: "

// searches returns the calls that search a message, in functions without that comment.
func searches(t *testing.T, name string, source []byte) (found []string) {
	t.Helper()
	positions := token.NewFileSet()
	file, err := parser.ParseFile(positions, name, source, parser.ParseComments|parser.SkipObjectResolution)
	if err != nil {
		t.Fatal(err)
	}
	isMessage := func(e ast.Expr) bool { return messageValue.MatchString(types.ExprString(e)) }
	ast.Inspect(file, func(n ast.Node) bool {
		switch n := n.(type) {
		case *ast.FuncDecl:
			return !strings.Contains(n.Doc.Text(), foreignText)
		case *ast.CallExpr:
			if searchCall.MatchString(types.ExprString(n.Fun)) && slices.ContainsFunc(n.Args, isMessage) && !notForWords.MatchString(types.ExprString(n)) {
				found = append(found, positions.Position(n.Pos()).String())
			}
		}
		return true
	})
	return found
}

// TestMessagesAreNotSearched keeps decisions apart from wording, so that a message can change without a
// change of behavior.
func TestMessagesAreNotSearched(t *testing.T) {
	const example = `package p; func f() bool { return strings.Contains(err.Error(), "held") }`
	if len(searches(t, "example.go", []byte(example))) != 1 {
		t.Fatal("the search in the example is not found")
	}
	root := os.DirFS("../..")
	for _, dir := range []string{"cmd", "deploy", "fleet", "internal", "manifests", "notifications", "providers", "recovery", "schedules", "try"} {
		err := fs.WalkDir(root, dir, func(path string, entry fs.DirEntry, err error) error {
			switch {
			case err != nil:
				return err
			case entry.Name() == "testdata", entry.Name() == "redact": // redact looks for secrets, not for words
				return fs.SkipDir
			case !strings.HasSuffix(path, ".go"), strings.HasSuffix(path, "_test.go"):
				return nil
			}
			source, err := fs.ReadFile(root, path)
			for _, at := range searches(t, path, source) {
				t.Errorf("%s: use a typed error, a reason or a field. If only the message of another program tells, name it in the comment of the function after %q", at, foreignText)
			}
			return err
		})
		if err != nil {
			t.Fatal(err)
		}
	}
}
