package argocd

import (
	"context"
	"strings"
	"testing"
	"time"
)

// exceeds expands a definition and checks that it ends with a clear error.
func exceeds(t *testing.T, limits limits, spec, want string) {
	t.Helper()
	g, err := newExpander(newRepository(), nil, Options{limits: limits}).ApplicationSet(context.Background(), appSet(t, spec))
	if err == nil {
		t.Fatalf("made %d Applications", len(g.Applications))
	}
	if !strings.Contains(err.Error(), want) || !strings.Contains(err.Error(), "ApplicationSet") || len(err.Error()) > 1000 {
		t.Errorf("error %.1000s, want %q", err, want)
	}
}

func TestApplicationsAreLimited(t *testing.T) {
	list := func(n int, key string) string { return "{" + elementsOf(n, key) + "}" }
	matrix := func(a, b string) string { return "{matrix: {generators: [" + a + ", " + b + "]}}" }
	const tooMany = "generates more than 100 Applications"
	for name, test := range map[string]struct{ generators, want string }{
		"matrix":           {matrix(list(11, "a"), list(11, "b")), tooMany},
		"matrix of matrix": {matrix(matrix(list(4, "a"), list(4, "b")), matrix(list(4, "c"), list(4, "d"))), tooMany},
		"long list":        {list(101, "a"), tooMany},
		"equal generators": {list(2, "a") + ", " + list(2, "a"), "two Applications get the name"},
	} {
		t.Run(name, func(t *testing.T) {
			exceeds(t, limits{Time: time.Hour, Applications: 100}, goTemplate("{{.a}}", "")+"generators: ["+test.generators+"]\n", test.want)
		})
	}
}

func TestManyApplicationsAreFine(t *testing.T) {
	g := generate(t, newRepository(), nil, goTemplate("{{.a}}-{{.b}}", "{{.a | upper}}")+"generators: [{matrix: {generators: [{"+elementsOf(100, "a")+"}, {"+elementsOf(50, "b")+"}]}}]\n")
	if len(g.Applications) != 5000 {
		t.Errorf("%d Applications", len(g.Applications))
	}
}

// Each template is finite, and only a little too much for its limit.
func TestTemplatesAreLimited(t *testing.T) {
	d, _ := dialectOf(nil)
	for name, test := range map[string]struct {
		template string
		limits   limits
		want     string
	}{
		"time":   {`{{range 20000000}}{{end}}`, limits{Time: 20 * time.Millisecond}, "of CPU time"},
		"memory": {`{{len (repeat 200000000 "a")}}`, limits{Memory: 128 << 20}, "more than 128 MiB of memory"},
		"stack":  {`{{define "a"}}{{if .}}{{template "a" (sub . 1)}}{{end}}{{end}}{{template "a" 60000}}`, limits{}, "too deeply"},
		"output": {`{{range 101}}a{{end}}`, limits{TemplateBytes: 100}, "the output is too large"},
	} {
		t.Run(name, func(t *testing.T) {
			_, err := newTemplater(t.Context(), true, d, test.limits.withDefaults()).text(test.template, params{})
			if err == nil || !strings.Contains(err.Error(), test.want) {
				t.Errorf("error %v, want %q", err, test.want)
			}
		})
	}
}

// A template can pass a value to a later field and to the patch, but not to another ApplicationSet.
func TestTemplatesShareOnlyTheirParameters(t *testing.T) {
	const spec = `goTemplate: true
generators: [{list: {elements: [{a: x}]}}]
template: {metadata: {name: '{{.a}}{{$_ := set . "a" "y"}}', namespace: n}, spec: {project: '{{.a}}'}}
templatePatch: 'metadata: {labels: {a: "{{.a}}"}}'
`
	for range 2 {
		app := generate(t, newRepository(), nil, spec).Applications[0]
		if project := asParams(app.Object["spec"])["project"]; app.GetName() != "x" || project != "y" || app.GetLabels()["a"] != "y" {
			t.Errorf("got %v", app.Object)
		}
	}
}

func TestCopiesOfTheTemplateAreLimited(t *testing.T) {
	spec := "generators: [{" + elementsOf(1000, "a") + "}]\ntemplate: {metadata: {name: '{{a}}'}, spec: {x: [" + strings.Repeat("a,", 2500) + "]}}\n"
	exceeds(t, limits{Time: time.Hour}, spec, "more than 2000000 keys and values")
}

func TestTimeIsLimited(t *testing.T) {
	// No single Application uses up the CPU time.
	o := appSet(t, "goTemplate: true\ngenerators: [{"+elementsOf(1000, "a")+"}]\ntemplate: {metadata: {name: '{{range 1000000}}{{end}}{{.a}}'}}\n")
	_, err := newExpander(newRepository(), nil, Options{limits: limits{Time: time.Second}}).ApplicationSet(context.Background(), o)
	if err == nil || !strings.Contains(err.Error(), "more than 1s of CPU time") {
		t.Errorf("error %v", err)
	}
	many := "template: {metadata: {name: '{{a}}-{{b}}'}}\ngenerators: [{matrix: {generators: [{" + elementsOf(100, "a") + "}, {" + elementsOf(100, "b") + "}]}}]\n"
	_, err = newExpander(newRepository(), nil, Options{limits: limits{Time: time.Nanosecond}}).ApplicationSet(context.Background(), appSet(t, many))
	if err == nil || !strings.Contains(err.Error(), "takes longer than") {
		t.Errorf("error %v", err)
	}
	ctx, cancel := context.WithCancel(context.Background())
	cancel()
	if _, err := newExpander(newRepository(), nil, Options{}).ApplicationSet(ctx, o); err == nil || !strings.Contains(err.Error(), "canceled") {
		t.Errorf("error %v", err)
	}
}

func TestGlobs(t *testing.T) {
	for _, test := range []struct {
		pattern, text string
		options       globOptions
		want          bool
	}{
		{"*", "a/b", globOptions{}, true},
		{"*", "a/b", globOptions{segments: true}, false},
		{"a/**/c", "a/b/x/c", globOptions{segments: true}, true},
		{"a/**/c", "a/c", globOptions{segments: true}, true},
		{"**", "a/b", globOptions{segments: true}, true},
		{"a?c", "abc", globOptions{}, true},
		{"a?c", "a/c", globOptions{segments: true}, false},
		{"[!a]b", "cb", globOptions{}, true},
		{"[!a]b", "ab", globOptions{}, false},
		{"[a-c]", "b", globOptions{}, true},
		{"{a,b}c", "bc", globOptions{braces: true}, true},
		{"{a,b}c", "{a,b}c", globOptions{}, true},
		{`\*`, "*", globOptions{}, true},
		{`\*`, "a", globOptions{}, false},
		{"a.b", "axb", globOptions{}, false},
		{"ü*", "über", globOptions{}, true},
		{"", "", globOptions{}, true},
		{"", "a", globOptions{}, false},
	} {
		match, err := compileGlob(test.pattern, test.options)
		if err != nil {
			t.Errorf("%q: %v", test.pattern, err)
		} else if got := match(test.text); got != test.want {
			t.Errorf("%q matches %q: %v", test.pattern, test.text, got)
		}
	}
	for _, bad := range []string{"{a", "[b-a]", strings.Repeat("*", 10_001)} {
		if _, err := compileGlob(bad, globOptions{braces: true}); err == nil {
			t.Errorf("%.20q is accepted", bad)
		}
	}
}
