package kinds_test

import (
	"cmp"
	"fmt"
	"os"
	"path/filepath"
	"reflect"
	"slices"
	"strings"
	"testing"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/yaml"

	"github.com/refloat-dev/refloat/internal/nested"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/check/images"
	"github.com/refloat-dev/refloat/manifests/drill"
	"github.com/refloat-dev/refloat/manifests/health"
	"github.com/refloat-dev/refloat/manifests/kinds"
	"github.com/refloat-dev/refloat/manifests/kinds/generated"
)

// example is a document of a product's file after the first.
type example struct {
	Object kinds.Fields `json:"object"`
	// Image stands for a Deployment with that image.
	Image string            `json:"image"`
	Want  map[string]string `json:"want"`
	// Beside are other manifests, which only mistakes see.
	Beside []kinds.Fields `json:"beside"`
}

// answers has a function for each key of want. It asks the package that uses the fact.
var answers = map[string]func(o manifests.Object, want string) string{
	"health": func(o manifests.Object, _ string) string {
		a := health.Assess(o.Unstructured, health.Environment{})
		return strings.TrimSuffix(fmt.Sprint(a.Status, ": ", a.Message), ": ")
	},
	"drill": func(o manifests.Object, _ string) string {
		result, err := drill.Apply([]manifests.Object{o}, nil, drill.Options{})
		if err != nil {
			return err.Error()
		}
		if i := slices.IndexFunc(result.Changes, func(c drill.Change) bool { return c.Object == o.ID() }); i >= 0 {
			return result.Changes[i].Change
		}
		return "is unchanged"
	},
	// The wanted text has top-level fields of the object in the drill, with null for one that is missing.
	"drilled": func(o manifests.Object, want string) string {
		var fields kinds.Fields
		result, err := drill.Apply([]manifests.Object{o}, nil, drill.Options{})
		if err = cmp.Or(err, yaml.Unmarshal([]byte(want), &fields)); err != nil {
			return err.Error()
		}
		i := slices.IndexFunc(result.Objects, func(other manifests.Object) bool { return other.ID() == o.ID() })
		if i < 0 || len(fields) == 0 {
			return "omitted, or not described"
		}
		for name, value := range fields {
			if got := result.Objects[i].Object; !reflect.DeepEqual(got[name], value) {
				return fmt.Sprint(got)
			}
		}
		return want
	},
	"egress": func(o manifests.Object, _ string) string {
		result, err := drill.Apply([]manifests.Object{o}, nil, drill.Options{})
		if err != nil {
			return err.Error()
		}
		for _, policy := range result.Objects {
			// A rule without fields allows all destinations.
			if slices.ContainsFunc(nested.Maps(policy.Object, "spec", "egress"), func(rule map[string]any) bool { return len(rule) == 0 }) {
				return "open"
			}
		}
		return "restricted"
	},
	"createsSecret": func(o manifests.Object, want string) string {
		id := manifests.ID{Kind: "Secret", Namespace: o.GetNamespace(), Name: want}
		if namespace, name, elsewhere := strings.Cut(want, "/"); elsewhere {
			id.Namespace, id.Name = namespace, name
		}
		_, found := generated.Of([]manifests.Object{o}, nil).LikelyMaker(id)
		return onlyIf(found, want)
	},
	"serves": func(o manifests.Object, _ string) string {
		return strings.Join(kinds.Of(o.GroupKind()).Served(o.Object), ", ")
	},
	"creates": func(o manifests.Object, _ string) string {
		return list(kinds.Of(o.ID().GroupKind()).Creates, func(c kinds.Creation) []string { return named(c.IDs(o.Object, o.GetNamespace())) })
	},
	"needs": func(o manifests.Object, _ string) string {
		return list(kinds.Of(o.ID().GroupKind()).Needs, func(n kinds.Need) []string { return named(n.IDs(o.Object, o.GetNamespace())) })
	},
	"after": func(o manifests.Object, _ string) string {
		return list(kinds.Of(o.ID().GroupKind()).After, func(n kinds.Need) []string { return named(n.IDs(o.Object, o.GetNamespace())) })
	},
	"defines": func(o manifests.Object, _ string) string {
		return list(kinds.DefinedBy(o.Unstructured), func(k manifests.CRD) []string {
			scope := onlyIf(k.Namespaced, "namespaced")
			return []string{strings.TrimSpace(fmt.Sprintln(scope, k.Kind, k.Served, k.Plural))}
		})
	},
	"derived": func(o manifests.Object, _ string) string {
		return list(kinds.Of(o.ID().GroupKind()).Derived, func(d kinds.Derivation) []string {
			why := d.Why
			exists := func(id manifests.ID) bool {
				why += fmt.Sprintf(", if %s exists", id)
				return true
			}
			m := kinds.Metadata{ID: o.ID(), Generation: o.GetGeneration(), Labels: o.GetLabels(), Annotations: o.GetAnnotations()}
			for _, entry := range o.GetManagedFields() {
				m.Managers = append(m.Managers, entry.Manager)
			}
			if d.Applies(m, exists) {
				return []string{why}
			}
			return nil
		})
	},
	// The wanted text has the namespaces, among a, b, c and tmp-1, into which the object restores.
	"restore": func(o manifests.Object, _ string) string {
		restore := kinds.Of(o.ID().GroupKind()).Restore
		return strings.Join(slices.DeleteFunc([]string{"a", "b", "c", "tmp-1"}, func(n string) bool { return restore == nil || !restore.Fills(o.Object, n) }), " ")
	},
	"backup": func(o manifests.Object, _ string) string { return backupOf(o) },
	"installs": func(o manifests.Object, group string) string {
		_, found := generated.Of([]manifests.Object{o}, nil).Installer(group)
		return onlyIf(found, group)
	},
	"images": func(o manifests.Object, _ string) string {
		var names []string
		for _, use := range images.List(images.Input{Objects: []manifests.Object{o}}) {
			names = append(names, use.Image)
		}
		return strings.Join(names, " ")
	},
	"external": func(o manifests.Object, _ string) string {
		switch k := kinds.ExternalOf(o.ID().GroupKind(), nil); {
		case k == nil:
			return "nothing"
		case k.Composes:
			return "composes " + string(k.Type)
		default:
			return fmt.Sprintf("%s %s: %s", k.Type, cmp.Or(k.ID.Text(o.Object), "without an ID"), cmp.Or(k.Stays(o.Unstructured, nil), "deleted"))
		}
	},
}

// backupOf says whether a manifest is a source of backups, and of which sort.
func backupOf(o manifests.Object) string {
	b, source, standby := kinds.Of(o.ID().GroupKind()).Backup, true, false
	if b == nil {
		return "none"
	}
	variables := map[string]any{"source": o.Object}
	if err := cmp.Or(b.When.Into(&source, variables), b.Standby.Into(&standby, variables)); err != nil {
		return err.Error()
	}
	switch {
	case !source:
		return "none"
	case standby:
		return "standby"
	case b.Database:
		return "database"
	case b.Exclusive != "":
		return "volumes, not in drills"
	}
	return "volumes"
}

// list joins the texts for all facts.
func list[T any](facts []T, texts func(T) []string) string {
	var all []string
	for _, fact := range facts {
		all = append(all, texts(fact)...)
	}
	return strings.Join(all, ", ")
}

func named(ids []manifests.ID) (names []string) {
	for _, id := range ids {
		names = append(names, id.String())
	}
	return names
}

// TestExamples checks the examples of the built-in products, or of those in $REFLOAT_KINDS.
func TestExamples(t *testing.T) {
	dir := cmp.Or(os.Getenv(kinds.Env), "products")
	if err := kinds.Load(dir); err != nil {
		t.Fatal(err)
	}
	defer kinds.Load("")
	files, _ := filepath.Glob(filepath.Join(dir, "*.y*ml"))
	for _, file := range files {
		t.Run(filepath.Base(file), func(t *testing.T) {
			content, err := os.ReadFile(file)
			if err != nil {
				t.Fatal(err)
			}
			documents := strings.Split(string(content), "\n---\n")
			shown := map[string]bool{}
			var used []string
			for _, document := range documents[1:] {
				var e example
				if err := yaml.UnmarshalStrict([]byte(document), &e); err != nil || len(e.Want) == 0 {
					t.Fatalf("an example needs want, and object or image: %v\n%s", err, document)
				}
				used = append(used, e.Image)
				for key, want := range e.Want {
					if got := e.answer(key); got != want {
						t.Errorf("%s is %q in this example:\n%s", key, got, document)
					}
					shown[key] = true
				}
			}
			var p kinds.Product
			if err := yaml.Unmarshal([]byte(documents[0]), &p); err != nil {
				t.Fatal(err)
			}
			checkImages(t, p, used)
			checkShown(t, p, documents[0], shown)
		})
	}
}

// checkShown requires examples for the facts that decide whether a run succeeds, and what a drill or a teardown
// can harm.
func checkShown(t *testing.T, p kinds.Product, document string, shown map[string]bool) {
	t.Helper()
	if strings.Contains(document, "\ndrillSteps:") && !shown["drill"] {
		t.Error("no example shows drillSteps")
	}
	if strings.Contains(document, " filter:") && !shown["drilled"] {
		t.Error("no example shows with drilled what the filter keeps")
	}
	for _, key := range []string{"health", "drill", "external", "derived", "needs", "defines", "mistakes", "backup"} {
		if strings.Contains(document, " "+key+":") && !shown[key] {
			t.Errorf("no example shows %s", key)
		}
	}
	for _, k := range p.Kinds {
		if k.Restore != nil && !shown["restore"] { // backup has a field of the same name
			t.Error("no example shows restore")
		}
	}
}

// checkImages requires an example for each controller with a drill action. An invented image would match
// the pattern that it was made from, also if the real image does not.
func checkImages(t *testing.T, p kinds.Product, used []string) {
	t.Helper()
	for _, c := range p.Controllers {
		if c.Drill != "" && !slices.ContainsFunc(used, c.HasImage) {
			t.Errorf("no example has an image that matches %v", c.Images)
		}
	}
	for _, image := range used {
		if os.Getenv(kinds.Env) == "" && strings.Contains(image, "example") {
			t.Errorf("%s is invented; copy the image from the chart or the manifests of the product", image)
		}
	}
}

func (e example) answer(key string) string {
	o := e.object()
	switch {
	case key == "mistakes":
		objects := []manifests.Object{o}
		for _, other := range e.Beside {
			objects = append(objects, manifests.Object{Unstructured: &unstructured.Unstructured{Object: other}})
		}
		return list(kinds.MistakesIn(objects), func(m kinds.Found) []string { return onlyIf(m.ID == o.ID(), []string{m.Message}) })
	case answers[key] == nil:
		return "an unknown key"
	}
	return answers[key](o, e.Want[key])
}

func (e example) object() manifests.Object {
	u := &unstructured.Unstructured{Object: e.Object}
	if e.Image != "" {
		pod := map[string]any{"containers": []any{map[string]any{"name": "main", "image": e.Image}}}
		template := map[string]any{"metadata": map[string]any{"labels": map[string]any{"app": "example"}}, "spec": pod}
		u.Object = map[string]any{"apiVersion": "apps/v1", "kind": "Deployment", "spec": map[string]any{"template": template}}
	}
	u.SetName(cmp.Or(u.GetName(), "example"))
	u.SetNamespace(cmp.Or(u.GetNamespace(), "shop"))
	return manifests.Object{Unstructured: u}
}

// onlyIf returns the value if the condition holds, and otherwise the zero value.
func onlyIf[T any](condition bool, value T) (zero T) {
	if condition {
		return value
	}
	return zero
}
