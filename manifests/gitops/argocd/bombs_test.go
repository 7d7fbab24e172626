package argocd

import (
	"context"
	"runtime"
	"strings"
	"testing"
	"time"
)

// explode expands a malicious definition and checks that it ends with a clear error and uses little
// memory in this process.
func explode(t *testing.T, limits Limits, spec, want string) {
	t.Helper()
	var before, after runtime.MemStats
	runtime.GC()
	runtime.ReadMemStats(&before)
	g, err := NewExpander(tree(), nil, Options{Limits: limits}).ApplicationSet(context.Background(), appSet(t, spec))
	runtime.ReadMemStats(&after)
	if err == nil {
		t.Fatalf("made %d Applications", len(g.Applications))
	}
	if !strings.Contains(err.Error(), want) || !strings.Contains(err.Error(), "ApplicationSet") || len(err.Error()) > 1000 {
		t.Errorf("error %.1000s, want %q", err, want)
	}
	if used := (after.TotalAlloc - before.TotalAlloc) >> 20; used > 1500 {
		t.Errorf("allocated %d MiB", used)
	}
}

func TestExplosions(t *testing.T) {
	thousand := "{" + elementsOf(1000, "a") + "}, {" + elementsOf(1000, "b") + "}"
	for name, spec := range map[string]string{
		"matrix":           "generators: [{matrix: {generators: [" + thousand + "]}}]\n",
		"matrix of matrix": "generators: [{matrix: {generators: [{matrix: {generators: [{" + elementsOf(90, "a") + "}, {" + elementsOf(90, "b") + "}]}}, {matrix: {generators: [{" + elementsOf(90, "c") + "}, {" + elementsOf(90, "d") + "}]}}]}}]\n",
		"long list":        "generators: [{" + elementsOf(10_001, "a") + "}]\n",
		"many generators":  "generators: [" + strings.Repeat("{"+elementsOf(100, "a")+"},", 101) + "]\n",
	} {
		t.Run(name, func(t *testing.T) {
			explode(t, Limits{Time: time.Hour}, goTemplate("{{.a}}", "")+spec, map[bool]string{true: "two Applications get the name", false: "generates more than 10000 Applications"}[name == "many generators"])
		})
	}
}

func TestManyApplicationsAreFine(t *testing.T) {
	g := generate(t, tree(), nil, goTemplate("{{.a}}-{{.b}}", "{{.a | upper}}")+"generators: [{matrix: {generators: [{"+elementsOf(100, "a")+"}, {"+elementsOf(50, "b")+"}]}}]\n")
	if len(g.Applications) != 5000 {
		t.Errorf("%d Applications", len(g.Applications))
	}
}

func TestTemplateBombs(t *testing.T) {
	const big = `{{$x := repeat 100000 "aaaaaaaa"}}`
	const cpu, memory, either, stack = "of CPU time", "more than 128 MiB of memory", "its templates need more than", "too deeply"
	for name, test := range map[string]struct{ template, want string }{
		"loops":              {`{{range until 1000}}{{range until 1000}}{{range until 1000}}{{end}}{{end}}{{end}}`, cpu},
		"loop over a number": {`{{range 1000000000}}{{end}}`, cpu},
		"until":              {`{{until 999999999}}`, memory},
		"repeat":             {`{{repeat 999999999 "a"}}`, memory},
		"indent below zero":  {`{{indent -1 "a"}}`, "error calling indent"},
		"output":             {`{{range until 1000}}{{repeat 10000 "a"}}{{end}}`, "the output is too large"},
		"doubling":           {`{{$x := "aaaaaaaa"}}{{range until 60}}{{$x = print $x $x}}{{end}}`, memory},
		"nested lists":       {`{{$x := list "a"}}{{range until 50}}{{$x = list $x $x}}{{end}}{{toJson $x}}`, either},
		"concat":             {`{{$x := list 1 2 3}}{{range until 60}}{{$x = concat $x $x}}{{end}}`, memory},
		"within itself":      {`{{$x := dict}}{{set $x "a" $x}}{{$x}}`, stack},
		"replace":            {big + `{{replace "a" $x $x}}`, memory},
		"uniq":               {`{{uniq (until 100000)}}`, cpu},
		"printf again":       {big + `{{printf (repeat 1000 "%[1]s") $x}}`, memory},
		"recursion":          {`{{define "a"}}{{template "b" .}}{{end}}{{define "b"}}{{template "a" .}}{{end}}{{template "a" .}}`, stack},
		"tpl of itself":      {`{{tpl .self .}}`, stack},
		"deep template":      {strings.Repeat("{{if true}}", 9000) + strings.Repeat("{{end}}", 9000), ""},
	} {
		t.Run(name, func(t *testing.T) {
			spec := "goTemplate: true\ngenerators: [{list: {elements: [{self: '{{tpl .self .}}'}]}}]\ntemplate:\n  metadata: {name: a}\n  spec:\n    x: |\n      " + test.template + "\n"
			if test.want == "" {
				if g := generate(t, tree(), nil, spec); len(g.Applications) != 1 {
					t.Errorf("%d Applications", len(g.Applications))
				}
				return
			}
			limits := Limits{Time: time.Minute, Memory: 128 << 20}
			if test.want == cpu || test.want == either {
				limits.Time = time.Second
			}
			explode(t, limits, spec, test.want)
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
		app := generate(t, tree(), nil, spec).Applications[0]
		if project := asParams(app.Object["spec"])["project"]; app.GetName() != "x" || project != "y" || app.GetLabels()["a"] != "y" {
			t.Errorf("got %v", app.Object)
		}
	}
}

func TestCopiesOfTheTemplateAreLimited(t *testing.T) {
	spec := "generators: [{" + elementsOf(1000, "a") + "}]\ntemplate: {metadata: {name: '{{a}}'}, spec: {x: [" + strings.Repeat("a,", 2500) + "]}}\n"
	explode(t, Limits{Time: time.Hour}, spec, "more than 2000000 keys and values")
}

func TestTimeIsLimited(t *testing.T) {
	// No single Application uses up the CPU time.
	o := appSet(t, "goTemplate: true\ngenerators: [{"+elementsOf(1000, "a")+"}]\ntemplate: {metadata: {name: '{{range 1000000}}{{end}}{{.a}}'}}\n")
	_, err := NewExpander(tree(), nil, Options{Limits: Limits{Time: time.Second}}).ApplicationSet(context.Background(), o)
	if err == nil || !strings.Contains(err.Error(), "more than 1s of CPU time") {
		t.Errorf("error %v", err)
	}
	many := "template: {metadata: {name: '{{a}}-{{b}}'}}\ngenerators: [{matrix: {generators: [{" + elementsOf(100, "a") + "}, {" + elementsOf(100, "b") + "}]}}]\n"
	_, err = NewExpander(tree(), nil, Options{Limits: Limits{Time: time.Nanosecond}}).ApplicationSet(context.Background(), appSet(t, many))
	if err == nil || !strings.Contains(err.Error(), "takes longer than") {
		t.Errorf("error %v", err)
	}
	ctx, cancel := context.WithCancel(context.Background())
	cancel()
	if _, err := NewExpander(tree(), nil, Options{}).ApplicationSet(ctx, o); err == nil || !strings.Contains(err.Error(), "canceled") {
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
