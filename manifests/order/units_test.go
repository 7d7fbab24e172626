package order_test

import (
	"errors"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/order"
)

func unit(name string, after ...string) manifests.Unit {
	u := manifests.Unit{Name: name, Origin: manifests.Origin{File: "units.yaml", Line: len(name)}}
	for _, a := range after {
		u.After = append(u.After, manifests.Dependency{Unit: a, Reason: "spec.dependsOn"})
	}
	return u
}

func healthy(u manifests.Unit) manifests.Unit {
	u.Ready.All = true
	return u
}

func defined(u manifests.Unit, name string) manifests.Unit {
	u.Definition = manifests.ID{Kind: "ConfigMap", Namespace: "default", Name: name}
	return u
}

func in(unit string, objects ...string) string { return "# unit " + unit + "\n" + docs(objects...) }

func TestUnits(t *testing.T) {
	cm := func(name string) string { return meta("v1", "ConfigMap", name) }
	on := func(name string) manifests.ID {
		return manifests.ID{Kind: "ConfigMap", Namespace: "default", Name: name}
	}
	tests := map[string]struct {
		objects  string
		units    []manifests.Unit
		edges    []string
		warnings []string
	}{
		"accepted is enough": {
			objects: docs(in("a", cm("a1"), cm("a2")), in("b", cm("b1"))),
			units:   []manifests.Unit{unit("b", "a"), unit("a")},
			edges: []string{
				"ConfigMap default/b1 after [a: 2 objects applied]: spec.dependsOn of b (Declared Ready)",
				"[a: 2 objects applied] after ConfigMap default/a1: part of a (Declared Applied)",
				"[a: 2 objects applied] after ConfigMap default/a2: part of a (Declared Applied)",
			},
		},
		"all healthy": {
			objects: docs(in("a", cm("a1")), in("b", cm("b1"))),
			units:   []manifests.Unit{healthy(unit("a")), unit("b", "a")},
			edges: []string{
				"ConfigMap default/b1 after [a: 1 object healthy]: spec.dependsOn of b (Declared Ready)",
				"[a: 1 object healthy] after ConfigMap default/a1: part of a (Declared Ready)",
			},
		},
		"some healthy, one in another unit, and one missing": {
			objects: docs(in("a", cm("a1"), cm("a2")), in("b", cm("b1")), in("c", cm("c1"))),
			units: []manifests.Unit{
				{Name: "a", Ready: manifests.Readiness{Objects: []manifests.ID{on("a1"), on("c1"), on("gone")}}}, unit("b", "a"), unit("c")},
			edges: []string{
				"ConfigMap default/b1 after [a: 2 objects applied, 3 healthy]: spec.dependsOn of b (Declared Ready)",
				"[a: 2 objects applied, 3 healthy] after ConfigMap default/a1: part of a, health check of a (Declared Ready)",
				"[a: 2 objects applied, 3 healthy] after ConfigMap default/a2: part of a (Declared Applied)",
				"[a: 2 objects applied, 3 healthy] after ConfigMap default/c1: health check of a (Declared Ready)",
			},
			warnings: []string{"a: the health check of ConfigMap default/gone is ignored, because the object is not in the repository"},
		},
		"a unit without objects still has dependencies and dependents": {
			objects: docs(in("a", cm("a1")), in("c", cm("c1"))),
			units:   []manifests.Unit{unit("a"), unit("b", "a"), unit("c", "b")},
			edges: []string{
				"ConfigMap default/c1 after [b: 0 objects applied]: spec.dependsOn of c (Declared Ready)",
				"[a: 1 object applied] after ConfigMap default/a1: part of a (Declared Applied)",
				"[b: 0 objects applied] after [a: 1 object applied]: dependency of b (Declared Ready)",
			},
		},
		"several dependencies share one barrier": {
			objects: docs(in("a", cm("a1")), in("b", cm("b1")), in("c", cm("c1"), cm("c2"))),
			units:   []manifests.Unit{unit("a"), unit("b"), unit("c", "a", "b")},
			edges: []string{
				"ConfigMap default/c1 after [dependencies of c]: part of c (Declared Ready)",
				"ConfigMap default/c2 after [dependencies of c]: part of c (Declared Ready)",
				"[a: 1 object applied] after ConfigMap default/a1: part of a (Declared Applied)",
				"[b: 1 object applied] after ConfigMap default/b1: part of b (Declared Applied)",
				"[dependencies of c] after [a: 1 object applied]: spec.dependsOn (Declared Ready)",
				"[dependencies of c] after [b: 1 object applied]: spec.dependsOn (Declared Ready)",
			},
		},
		"the dependency of a hard edge moves to an earlier unit": {
			objects: docs(in("a", "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: a1, namespace: shop}"), in("b", cluster("v1", "Namespace", "shop"))),
			units:   []manifests.Unit{unit("a"), unit("b", "a")},
			edges: []string{
				"ConfigMap shop/a1 after Namespace shop: namespace (Hard Applied)",
				"[a: 1 object applied] after ConfigMap shop/a1: part of a (Declared Applied)",
			},
			warnings: []string{"Namespace shop (f.yaml:2) is applied with a instead of b, because ConfigMap shop/a1 (f.yaml:1) needs it"},
		},
		"an inferred edge yields to units": {
			objects: docs(in("a", deployment("app", "{volumes: [{name: v, configMap: {name: c}}]}")), in("b", cm("c"))),
			units:   []manifests.Unit{unit("a"), unit("b", "a")},
			edges: []string{
				"ConfigMap default/c after [a: 1 object applied]: spec.dependsOn of b (Declared Ready)",
				"[a: 1 object applied] after Deployment.apps default/app: part of a (Declared Applied)",
			},
			warnings: []string{"Deployment.apps default/app (f.yaml:1) should wait for ConfigMap default/c (volume, f.yaml:2), " +
				"but b waits for a. This dependency is ignored"},
		},
		"the first objects of a unit come before its first wave, also from other units": {
			objects: docs(in("a", annotated("a1", wave, "-1"), cm("a2")), in("b", cm("b1"), cm("b2"))),
			units:   []manifests.Unit{{Name: "a", First: []manifests.ID{on("b1"), on("gone")}}, unit("b", "a")},
			edges: []string{
				"ConfigMap default/a2 after [2 objects of sync-wave -1 of a]: sync-wave 0 (Declared Ready)",
				"ConfigMap default/b2 after [a: 2 objects applied]: spec.dependsOn of b (Declared Ready)",
				"[2 objects of sync-wave -1 of a] after ConfigMap default/a1: sync-wave -1 (Declared Ready)",
				"[2 objects of sync-wave -1 of a] after ConfigMap default/b1: needed first, regardless of its own wave (Declared Ready)",
				"[a: 2 objects applied] after ConfigMap default/a1: part of a (Declared Applied)",
				"[a: 2 objects applied] after ConfigMap default/a2: part of a (Declared Applied)",
			},
		},
		"a definition comes after its unit": {
			objects: docs(in("root", cm("def")), in("a", cm("a1"))),
			units:   []manifests.Unit{unit("root"), defined(unit("a"), "def")},
			edges: []string{
				"ConfigMap default/def after [a: 1 object applied]: handover to Flux or Argo CD (Declared Ready)",
				"[a: 1 object applied] after ConfigMap default/a1: part of a (Declared Applied)",
			},
		},
		"a definition comes after the definitions in its unit, which its dependents do not wait for": {
			objects: docs(in("root", cm("outer")), in("a", cm("inner")), in("b", cm("b1"))),
			units:   []manifests.Unit{unit("root"), healthy(defined(unit("a"), "outer")), defined(unit("b", "a"), "inner")},
			edges: []string{
				"ConfigMap default/b1 after [a: 1 object healthy]: spec.dependsOn of b (Declared Ready)",
				"ConfigMap default/inner after [b: 1 object applied]: handover to Flux or Argo CD (Declared Ready)",
				"ConfigMap default/outer after ConfigMap default/inner: inner handover (Declared Applied)",
				"ConfigMap default/outer after [a: 1 object healthy]: handover to Flux or Argo CD (Declared Ready)",
				"[b: 1 object applied] after ConfigMap default/b1: part of b (Declared Applied)",
				"[b: 1 object applied] after [a: 1 object healthy]: dependency of b (Declared Ready)",
			},
		},
		"a unit that contains its own definition": {
			objects: docs(in("a", cm("def"), cm("a1")), in("b", cm("b1"), annotated("b2", dependsOn, "/namespaces/default/ConfigMap/def"))),
			units:   []manifests.Unit{defined(unit("a"), "def"), unit("b")},
			edges: []string{
				"ConfigMap default/b2 after ConfigMap default/def: depends-on annotation (Declared Ready)",
				"ConfigMap default/def after [2 other objects applied]: start of the sync from Git (Declared Ready)",
				"[2 other objects applied] after ConfigMap default/a1: before the sync from Git starts (Declared Applied)",
				"[2 other objects applied] after ConfigMap default/b1: before the sync from Git starts (Declared Applied)",
			},
		},
		"a definition that its unit needs is not moved": {
			objects: docs(in("root", cm("def")), in("a", annotated("a1", dependsOn, "/namespaces/default/ConfigMap/def"))),
			units:   []manifests.Unit{unit("root"), defined(unit("a"), "def")},
			edges: []string{
				"ConfigMap default/a1 after ConfigMap default/def: depends-on annotation (Declared Ready)",
				"[a: 1 object applied] after ConfigMap default/a1: part of a (Declared Applied)",
			},
			warnings: []string{"ConfigMap default/def (f.yaml:1) is not applied last in its unit, because other objects of the unit need it"},
		},
		"dependents of a parent do not wait for the units that it defines": {
			objects: docs(in("root", cm("def"), cm("r1")), in("child", cm("c1")), in("later", cm("l1"))),
			units:   []manifests.Unit{unit("root"), defined(unit("child", "later"), "def"), unit("later", "root")},
			edges: []string{
				"ConfigMap default/c1 after [later: 1 object applied]: spec.dependsOn of child (Declared Ready)",
				"ConfigMap default/def after [child: 1 object applied]: handover to Flux or Argo CD (Declared Ready)",
				"ConfigMap default/l1 after [root: 2 objects applied]: spec.dependsOn of later (Declared Ready)",
				"[child: 1 object applied] after ConfigMap default/c1: part of child (Declared Applied)",
				"[child: 1 object applied] after [later: 1 object applied]: dependency of child (Declared Ready)",
				"[later: 1 object applied] after ConfigMap default/l1: part of later (Declared Applied)",
				"[later: 1 object applied] after [root: 2 objects applied]: dependency of later (Declared Ready)",
				"[root: 2 objects applied] after ConfigMap default/r1: part of root (Declared Applied)",
			},
		},
		"an object in two units is applied with the earlier one": {
			objects: docs(in("z", cm("both"), cm("z1")), in("a", cm("both"))),
			units:   []manifests.Unit{unit("a", "z"), unit("z"), unit("c", "a")},
			edges: []string{
				"[a: 1 object applied] after ConfigMap default/both: part of a (Declared Applied)",
				"[a: 1 object applied] after [z: 2 objects applied]: dependency of a (Declared Ready)",
				"[z: 2 objects applied] after ConfigMap default/both: part of z (Declared Applied)",
				"[z: 2 objects applied] after ConfigMap default/z1: part of z (Declared Applied)",
			},
			warnings: []string{"ConfigMap default/both is defined twice with the same content: in f.yaml:1 and f.yaml:3"},
		},
	}
	for name, tt := range tests {
		t.Run(name, func(t *testing.T) {
			g := build(t, tt.objects, order.Options{Units: tt.units})
			if diff := cmp.Diff(tt.edges, edges(g)); diff != "" {
				t.Errorf("edges (-want +got):\n%s", diff)
			}
			if diff := cmp.Diff(tt.warnings, g.Warnings); diff != "" {
				t.Errorf("warnings (-want +got):\n%s", diff)
			}
		})
	}
}

func TestUnitFaults(t *testing.T) {
	tests := map[string]struct {
		units []manifests.Unit
		want  string
	}{
		"a unit that does not exist": {
			[]manifests.Unit{unit("app", "infra")},
			"app (units.yaml:3): spec.dependsOn: infra not found in the repository. Add it, or remove the dependency",
		},
		"itself": {[]manifests.Unit{unit("app", "app")}, "app (units.yaml:3): spec.dependsOn refers to the unit itself. Remove the dependency"},
		"twice":  {[]manifests.Unit{unit("app"), unit("app")}, "app is defined twice: in units.yaml:3 and units.yaml:3. Keep one of them"},
		"a cycle": {
			[]manifests.Unit{unit("b", "a"), unit("a", "ccc"), unit("ccc", "b"), unit("free")},
			`dependency cycle:
  b (units.yaml:1)
    after a: spec.dependsOn (declared)
  a (units.yaml:1)
    after ccc: spec.dependsOn (declared)
  ccc (units.yaml:3)
    after b: spec.dependsOn (declared)
  remove one of the declared dependencies`,
		},
	}
	for name, tt := range tests {
		t.Run(name, func(t *testing.T) {
			_, err := order.Build(parse(t, in("app", meta("v1", "ConfigMap", "a"))), order.Options{Units: tt.units})
			if _, ok := errors.AsType[manifests.Problems](err); !ok {
				t.Fatalf("error %v", err)
			}
			if diff := cmp.Diff(tt.want, err.Error()); diff != "" {
				t.Errorf("error (-want +got):\n%s", diff)
			}
		})
	}
}

func TestRules(t *testing.T) {
	objects := parse(t, docs(meta("v1", "ConfigMap", "before"), annotated("main", wave, "7"), meta("v1", "ConfigMap", "second"),
		meta("v1", "ConfigMap", "after"), meta("example.com/v1", "Unknown", "never"), meta("v1", "ConfigMap", "plain")))
	objects[0].Rules = &manifests.Rules{Phase: manifests.PhaseBefore, Wave: 3, Hook: &manifests.Hook{}}
	objects[1].Rules = &manifests.Rules{Manager: "x"} // the rules replace the annotation
	objects[2].Rules = &manifests.Rules{Wave: 1}
	objects[3].Rules = &manifests.Rules{Phase: manifests.PhaseAfter, Wave: -1}
	objects[4].Rules = &manifests.Rules{Write: manifests.WriteNever}
	g, err := order.Build(objects, order.Options{})
	if err != nil {
		t.Fatal(err)
	}
	want := map[string]int{"ConfigMap default/before": 1, "ConfigMap default/main": 2, "ConfigMap default/plain": 2,
		"ConfigMap default/second": 3, "ConfigMap default/after": 4}
	if diff := cmp.Diff(want, levels(g)); diff != "" {
		t.Errorf("levels (-want +got):\n%s", diff)
	}
	if len(g.LeftOut) != 1 || g.LeftOut[0].GetName() != "never" {
		t.Errorf("left out: %v", g.LeftOut)
	}
	if !slices.Contains(edges(g), "ConfigMap default/main after [1 object of pre-sync-wave 3]: sync-wave 0 (Declared Ready)") {
		t.Errorf("edges %v", edges(g))
	}
}

func TestHooksGetNames(t *testing.T) {
	objects := parse(t, "apiVersion: batch/v1\nkind: Job\nmetadata: {generateName: migrate-, namespace: default}")
	objects[0].Rules = &manifests.Rules{Phase: manifests.PhaseBefore, Hook: &manifests.Hook{}}
	g, err := order.Build(objects, order.Options{})
	if err != nil {
		t.Fatal(err)
	}
	if name := g.Nodes[0].Object.GetName(); !strings.HasPrefix(name, "migrate-") || len(name) != 16 {
		t.Errorf("name %q", name)
	}
}

// TestMixedUnits distributes objects among units that depend on earlier ones. The graph must be
// acyclic and must not depend on the order of the input. An object must not come before objects
// of a unit that its own unit waits for, unless a hard edge requires it.
func TestMixedUnits(t *testing.T) {
	for seed := range uint64(150) {
		r := rand.New(rand.NewPCG(seed, 4))
		objects := mixed(r, 5+r.IntN(40))
		units := make([]manifests.Unit, 2+r.IntN(6))
		for i := range units {
			units[i] = unit(fmt.Sprintf("unit-%d", i))
			units[i].Ready.All = r.IntN(2) == 0
			for j := range i {
				if r.IntN(3) == 0 {
					units[i].After = append(units[i].After, manifests.Dependency{Unit: units[j].Name, Reason: "dependsOn"})
				}
			}
		}
		for i := range objects {
			objects[i].Origin.Unit = units[r.IntN(len(units))].Name
		}
		for i := range units {
			units[i].Definition = objects[r.IntN(len(objects))].ID()
		}
		g, err := order.Build(objects, order.Options{Units: units})
		if err != nil {
			t.Fatalf("seed %d: %v", seed, err)
		}
		checkShape(t, seed, g, len(objects))
		again, err := order.Build(shuffled(r, objects), order.Options{Units: units})
		if err != nil {
			t.Fatalf("seed %d: %v", seed, err)
		}
		checkSame(t, seed, g, again)
		checkUnits(t, seed, g, units)
	}
}

func checkUnits(t *testing.T, seed uint64, g *order.Graph, units []manifests.Unit) {
	t.Helper()
	last, first := map[string]int{}, map[string]int{}
	definition := map[manifests.ID]bool{}
	for _, u := range units {
		definition[u.Definition] = true
	}
	for _, n := range g.Nodes[:g.Len()] {
		u := n.Object.Origin.Unit
		if first[u] == 0 {
			first[u] = n.Wave
		}
		if !definition[n.Object.ID()] {
			last[u] = max(last[u], n.Wave)
		}
	}
	for _, u := range units {
		for _, d := range u.After {
			if first[u.Name] != 0 && first[u.Name] <= last[d.Unit] {
				t.Fatalf("seed %d: %s begins in wave %d, before %s ends in wave %d", seed, u.Name, first[u.Name], d.Unit, last[d.Unit])
			}
		}
	}
}
