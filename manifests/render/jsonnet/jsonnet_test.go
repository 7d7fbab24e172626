package jsonnet

import (
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"testing/fstest"
	"time"

	"github.com/refloat-dev/refloat/internal/subprocess"
)

const main = "app/main.jsonnet"

func evaluate(t *testing.T, code string, o Options) (string, error) {
	t.Helper()
	files := fstest.MapFS{"vendor/short": {Data: []byte("long/name"), Mode: fs.ModeSymlink}}
	for name, text := range map[string]string{
		main: code, "app/own.libsonnet": "'app'", "app/lib.libsonnet": "'beside'", "app/note.txt": "text",
		"lib/lib.libsonnet": "'lib'", "lib/both.libsonnet": "'lib'", "vendor/both.libsonnet": "'vendor'",
		"lib/back.libsonnet": "import 'own.libsonnet'", "lib/fails.libsonnet": "\n\nerror 'no size'",
		"vendor/long/name/a.libsonnet": "import 'b.libsonnet'", "vendor/long/name/b.libsonnet": "'linked'",
	} {
		files[name] = &fstest.MapFile{Data: []byte(text)}
	}
	o.Libraries = []string{"app", "lib", "vendor"}
	out, err := Evaluate(t.Context(), files, []string{main}, o)
	return string(out[main]), err
}

func TestImportsAndVariables(t *testing.T) {
	o := Options{
		External:   []Variable{{Name: "text", Value: "1 + 1"}, {Name: "code", Value: "import 'both.libsonnet'", Code: true}},
		Parameters: []Variable{{Name: "a", Value: "x"}, {Name: "b", Value: "'y' + 'z'", Code: true}},
	}
	for expression, want := range map[string]string{
		"import 'lib.libsonnet'": "beside", "import 'both.libsonnet'": "vendor", "import 'back.libsonnet'": "app",
		"import '../lib/lib.libsonnet'": "lib", "import 'short/a.libsonnet'": "linked", "importstr 'note.txt'": "text",
		"import /* unusual */ @'own.libsonnet'": "app", "if true then 'lazy' else import '/etc/passwd'": "lazy",
		"std.extVar('text')": "1 + 1", "std.extVar('code')": "vendor", "a + b": "xyz", "std.trace('noise', 'quiet')": "quiet",
	} {
		got, err := evaluate(t, "function(a, b) [null, {kind: "+expression+"}, {kind: 'B'}]", o)
		if want = `{"kind":"` + want + `"}{"kind":"B"}`; err != nil || got != want {
			t.Errorf("%s: %s, %v; want %s", expression, got, err, want)
		}
	}
}

func TestFaults(t *testing.T) {
	for code, want := range map[string]string{
		"\n{kind: }":                      "app/main.jsonnet:2: cannot be evaluated: ",
		"import 'fails.libsonnet'":        "lib/fails.libsonnet:3: cannot be evaluated: no size (from app/main.jsonnet)",
		"import 'none.libsonnet'":         `app/main.jsonnet:1: cannot be evaluated: import "none.libsonnet" is not found`,
		"importstr '/etc/passwd'":         "leaves the repository",
		"importstr '../../../etc/passwd'": "leaves the repository",
		"importstr '../lib'":              "is not a file",
		"{a: {kind: 'A'}}":                "must be a Kubernetes object",
		"[[{kind: 'A'}]]":                 "must be a Kubernetes object",
		"local f(n) = 1 + f(n); f(0)":     "max stack frames exceeded",
	} {
		if _, err := evaluate(t, code, Options{}); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: %v, want %q", code, err, want)
		}
	}
}

func TestALinkDoesNotLeaveTheRepository(t *testing.T) {
	outside, repo := t.TempDir(), t.TempDir()
	if err := errors.Join(os.WriteFile(filepath.Join(outside, "key"), []byte("secret"), 0o600), os.Symlink(outside, filepath.Join(repo, "link")),
		os.WriteFile(filepath.Join(repo, "a.jsonnet"), []byte("{kind: importstr 'link/key'}"), 0o600)); err != nil {
		t.Fatal(err)
	}
	if out, err := Evaluate(t.Context(), os.DirFS(repo), []string{"a.jsonnet"}, Options{}); err == nil {
		t.Errorf("read %s", out)
	}
}

func TestLimits(t *testing.T) {
	const doubled = "local twice(s, n) = if n == 0 then s else twice(s + s, n - 1) tailstrict; "
	for code, want := range map[string]error{
		"local f(n) = if n == 0 then 1 else f(n - 1) + f(n - 1); f(80)": subprocess.ErrCPU,
		doubled + "{kind: std.md5(twice('x', 40))}":                     subprocess.ErrMemory,
		doubled + "{kind: twice('x', 17)}":                              subprocess.ErrAnswer,
	} {
		limits := subprocess.Limits{CPU: time.Minute, Memory: 128 << 20, Answer: 64 << 10}
		if errors.Is(want, subprocess.ErrCPU) {
			limits.CPU = 100 * time.Millisecond
		}
		if _, err := evaluate(t, code, Options{Limits: limits}); !errors.Is(err, want) {
			t.Errorf("%s: %v, want %v", code, err, want)
		}
	}
}
