//go:build e2e

package handover

import (
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"

	"github.com/refloat-dev/refloat/manifests"
)

var withArgoCD = []string{"tools", "argo"}

// applied returns the objects that Refloat applies itself.
func applied(t *testing.T, p Plan) map[string]manifests.Object {
	t.Helper()
	graph, err := p.graph()
	must(t, err)
	all := map[string]manifests.Object{}
	for _, n := range graph.Nodes[:graph.Len()] {
		all[n.Object.ID().String()] = n.Object
	}
	return all
}

func TestLastApplied(t *testing.T) {
	const want = `{"apiVersion":"v1","data":{"size":"1"},"kind":"ConfigMap","metadata":{"annotations":` +
		`{"argocd.argoproj.io/tracking-id":"db:/ConfigMap:shop/settings","note":"none"},"name":"settings","namespace":"shop"}}` + "\n"
	option := func(text string) []string { return []string{"[CreateNamespace=true", "[CreateNamespace=true, " + text} }
	own := func(text string) []string { return []string{"note: none", "argocd.argoproj.io/sync-options: " + text} }
	for name, test := range map[string]struct {
		replace []string
		has     bool
	}{
		"client-side":                 {nil, true},
		"server-side":                 {option("ServerSideApply=true"), false},
		"replaced":                    {option("Replace=true"), false},
		"server-side for an object":   {own("ServerSideApply=true"), false},
		"replaced for an object":      {own("Replace=true"), false},
		"client-side for an object":   {append(option("ServerSideApply=true"), own("ServerSideApply=false")...), true},
		"too large for an annotation": {[]string{"size: 1", "size: " + strings.Repeat("x", 256<<10)}, false},
	} {
		t.Run(name, func(t *testing.T) {
			p := planOf(t, "shop", withArgoCD, test.replace...)
			p.ApplyAll = true
			objects := applied(t, p)
			got := objects["ConfigMap shop/settings"].GetAnnotations()[corev1.LastAppliedConfigAnnotation]
			if has := got != ""; has != test.has || test.replace == nil && got != want {
				t.Errorf("the annotation is %q", got)
			}
			if _, has := objects["Application.argoproj.io shop-argocd/db"].GetAnnotations()[corev1.LastAppliedConfigAnnotation]; has {
				t.Error("an object of a state path has the annotation")
			}
			for _, o := range p.Objects {
				if _, has := o.GetAnnotations()[corev1.LastAppliedConfigAnnotation]; has {
					t.Errorf("the rendering of %s has the annotation, so reports could show it", o.ID())
				}
			}
		})
	}
}

// Argo CD 3.4.3 removes with server-side apply only the fields that its manager has applied, not those that it created.
func TestUnvalidatedObjectIsAppliedServerSide(t *testing.T) {
	p := planOf(t, "shop", withArgoCD, "note: none", `argocd.argoproj.io/sync-options: "Validate=false,ServerSideApply=true"`)
	p.ApplyAll = true
	if write := applied(t, p)["ConfigMap shop/settings"].Rules.Write; write != manifests.WriteApply {
		t.Errorf("its rule is %q", write)
	}
}

func TestLastAppliedLacksWhatTheRunAdds(t *testing.T) {
	p := planOf(t, "shop", withArgoCD)
	p.Objects, p.Suspended = nil, true
	for _, o := range p.Rendering.Objects {
		o.Unstructured = o.DeepCopy()
		o.SetLabels(map[string]string{"added": "by-the-run"})
		p.Objects = append(p.Objects, o)
	}
	got := applied(t, p)["ConfigMap shop/settings"].GetAnnotations()[corev1.LastAppliedConfigAnnotation]
	if got == "" || strings.Contains(got, "by-the-run") {
		t.Errorf("the annotation is %q", got)
	}
}

func TestLeftToArgoCD(t *testing.T) {
	const ignored = `ignoreDifferences: [{kind: Secret, jsonPointers: [/data/password]}]`
	const clusterWide = "kind: PriorityClass\napiVersion: scheduling.k8s.io/v1\nmetadata: {name: db}\nvalue: 1\n---\napiVersion: v1\nkind: Secret"
	for name, test := range map[string]struct {
		replace []string
		change  func(*Plan)
		left    bool
	}{
		"a generated value":           {left: true},
		"no generated value":          {replace: []string{"randAlphaNum 16", "1"}},
		"Argo CD ignores the value":   {replace: []string{"ignoreDifferences: []", ignored}},
		"Argo CD ignores other value": {replace: []string{"ignoreDifferences: []", strings.Replace(ignored, "password", "pass", 1)}, left: true},
		"Argo CD ignores a manager": {
			replace: []string{"ignoreDifferences: []", `ignoreDifferences: [{group: "*", kind: "*", managedFieldsManagers: [other]}]`}, left: true,
		},
		"Argo CD ignores an expression": {
			replace: []string{"ignoreDifferences: []", `ignoreDifferences: [{kind: Secret, jqPathExpressions: [.metadata.labels]}]`}, left: true,
		},
		"the value is in a hook":  {replace: []string{"metadata: {name: db}", "metadata: {name: db, annotations: {helm.sh/hook: pre-install}}"}},
		"a manual Application":    {replace: []string{"automated: {}, ", ""}},
		"the cluster may need it": {replace: []string{"apiVersion: v1\nkind: Secret", clusterWide}},
		"Argo CD comes after it":  {replace: []string{`sync-wave: "0"`, `sync-wave: "2"`}},
		"hooks of a requested sync": {
			replace: []string{"randAlphaNum 16", "1", "  ignoreDifferences: []", "operation: {sync: {}}"}, left: true,
		},
		"a simulated cluster":     {change: func(p *Plan) { p.Simulated = true }},
		"Argo CD is suspended":    {change: func(p *Plan) { p.Suspended = true }},
		"the sources may be down": {change: func(p *Plan) { p.ApplyAll = true }},
		"a drill":                 {change: func(p *Plan) { p.Rendering = nil }},
	} {
		t.Run(name, func(t *testing.T) {
			p := planOf(t, "shop", withArgoCD, test.replace...)
			if test.change != nil {
				test.change(&p)
			}
			objects := applied(t, p)
			if _, has := objects["Secret shop/db"]; has == test.left {
				t.Errorf("Refloat applies the Secret: %t", has)
			}
			if _, has := objects["Namespace shop"]; !has {
				t.Error("Refloat does not create the namespace")
			}
		})
	}
}
