package kinds

import (
	"cmp"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/refloat-dev/refloat/manifests"
)

func TestProducts(t *testing.T) {
	products, err := readAll(embedded, "products", (*Product).validate)
	if err != nil {
		t.Fatal(err)
	}
	names := map[string]bool{}
	for _, p := range products {
		if names[p.Name] {
			t.Errorf("two products are named %s", p.Name)
		}
		names[p.Name] = true
	}
}

// A file names the code that knows more about its product. Readers rely on these paths.
func TestProductsNameExistingCode(t *testing.T) {
	paths := regexp.MustCompile(`\b(manifests|recovery)(/\w+)+(\.go)?`)
	files, _ := fs.Glob(embedded, "products/*")
	for _, file := range files {
		content, _ := embedded.ReadFile(file)
		for _, path := range paths.FindAllString(string(content), -1) {
			if _, err := os.Stat(filepath.Join("..", "..", path)); err != nil {
				t.Errorf("%s: %v", file, err)
			}
		}
	}
}

func load(t *testing.T, content string) error {
	t.Helper()
	dir := t.TempDir()
	if err := os.WriteFile(filepath.Join(dir, "own.yaml"), []byte(content), 0o600); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { Load("") })
	return Load(dir)
}

func TestFilesOfUsersComeFirst(t *testing.T) {
	for name, replaces := range map[string]bool{"Ours": false, "Velero": true} {
		if err := load(t, `{name: `+name+`, source: a, controllers: [], restoreLabels: [], kinds: [{match: [Backup.velero.io], record: ours}, {match: ["*.velero.io"], drill: {remove: [spec], rule: A, why: b}}]}`); err != nil {
			t.Fatal(err)
		}
		if got := Of(schema.GroupKind{Group: "velero.io", Kind: "Backup"}); got.Record != "ours" || got.Drill.Omit == replaces {
			t.Errorf("with a product named %s: %+v", name, got)
		}
	}
}

// A condition that fails must not hide a missing or a lost object.
func TestFailedConditionsAreNotGoodNews(t *testing.T) {
	const related = `kind: Secret, names: [a], when: spec.missing`
	if err := load(t, `{name: a, source: b, kinds: [{match: [A.example.com], creates: [{`+related+`}], needs: [{`+related+`, how: c}],
  derived: [{when: "labels.missing != 'a'", why: d}]}]}`); err != nil {
		t.Fatal(err)
	}
	facts := Of(schema.GroupKind{Group: "example.com", Kind: "A"})
	if ids := facts.Needs[0].IDs(nil, "shop"); len(ids) != 1 {
		t.Errorf("it needs %v, want the Secret", ids)
	}
	if ids := facts.Creates[0].IDs(nil, "shop"); len(ids) != 0 {
		t.Errorf("it creates %v, want nothing", ids)
	}
	if facts.Derived[0].Applies(Metadata{ID: manifests.ID{Name: "a"}}, nil) {
		t.Error("it is derived")
	}
}

func TestReplacementMustNotOmitFields(t *testing.T) {
	err := load(t, `{name: Velero, source: a, controllers: [], kinds: []}`)
	if err == nil || !strings.Contains(err.Error(), "omits restoreLabels") {
		t.Errorf("got %v", err)
	}
}

func TestInvalidFiles(t *testing.T) {
	const kind = "kinds: [{match: [A.example.com], "
	for fields, want := range map[string]string{
		"kind: []":          `unknown field "kind"`,
		"---\nname: second": "several products",
		"controllers: [{images: [a], drill: Stop, why: a}, {images: [b], drill: Stop, why: b}]": "its own name",
		"kinds: [null]":                                                "kinds[0]: match is required",
		"kinds: [{match: [example.com]}]":                              "is not KIND.GROUP",
		"controllers: [null]":                                          "images is required",
		"controllers: [{images: ['[']}]":                               "syntax error",
		"controllers: [{images: [a], drill: stop}]":                    `unknown drill "stop"`,
		"envPrefixes: ['']":                                            "would match everything",
		kind + "drill: {rule: A, why: b}}]":                            "a step needs omit, remove",
		kind + "drill: {rule: A, steps: [{omit: true}]}}]":             "drill: steps[0]: a step needs rule and why",
		kind + "drill: {then: [{omit: true}]}}]":                       "then requires",
		kind + "drill: {rule: A, why: b, remove: ['a[0].b']}}]":        "is not a path",
		kind + "drill: {rule: A, why: b, filter: {fields: [a]}}}]":     "needs fields and keep",
		kind + "drill: {rule: A, why: b, omit: true, when: x}}]":       "undeclared reference to 'x'",
		"drillSteps: [{match: [Backup]}]":                              "is not KIND.GROUP",
		"drillSteps: [{omit: true}]":                                   "drillSteps[0]: match is required",
		kind + "creates: [{kind: Secret}]}]":                           "needs kind and names",
		"kinds: [{match: [Backup]}]":                                   "is not KIND.GROUP",
		kind + "needs: [{kind: Secret, names: [a]}]}]":                 "needs[0]: how is required",
		kind + "derived: [{why: a}]}]":                                 "needs a condition",
		kind + "derived: [{why: a, when: '!has(spec.a)'}]}]":           "undeclared reference to 'spec'",
		kind + "derived: [{why: a, from: {when: 'true'}}]}]":           "from cannot have when",
		kind + "packages: {a: {groups: ['[']}}}]":                      "syntax error",
		kind + "secretsBeside: ['[']}]":                                "syntax error",
		kind + "defines: [{kind: A}]}]":                                "needs group and kind",
		kind + "creates: [{kind: A, names: [a], when: state}]}]":       "undeclared reference to 'state'",
		kind + "external: {type: Database}}]":                          "unknown external.type",
		kind + "health: {rules: [{status: Failed}]}}]":                 "needs a condition",
		kind + "health: {rules: [{status: Failed, when: state.up}]}}]": "undeclared reference to 'state'",
	} {
		err := load(t, "name: a\nsource: b\n"+fields)
		if err == nil || !strings.Contains(err.Error(), want) || !strings.Contains(err.Error(), "own.yaml") {
			t.Errorf("%s: %v, want %q", fields, err, want)
		}
	}
	if err := Load(filepath.Join(t.TempDir(), "missing")); err == nil {
		t.Error("a missing directory was accepted")
	}
}

// TestReferenceSaysHowWeKnow compares the table in the reference with the files. UPDATE_REFERENCE=1 writes it.
func TestReferenceSaysHowWeKnow(t *testing.T) {
	const file, head = "../../docs/reference/products.md", "| product | seen running | source |\n|---|---|---|\n"
	text, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	want, _, _ := strings.Cut(string(text), head)
	want += head
	for _, p := range builtIn().products {
		want += "| " + p.Name + " | " + cmp.Or(p.Ran, "only read") + " | " + p.Source + " |\n"
	}
	if os.Getenv("UPDATE_REFERENCE") != "" {
		err = os.WriteFile(file, []byte(want), 0o644)
	} else if string(text) != want {
		t.Errorf("%s is out of date; run make generate", file)
	}
	if err != nil {
		t.Fatal(err)
	}
}
