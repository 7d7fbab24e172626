//go:build real

package gitops

import (
	"maps"
	"path"
	"slices"
	"strings"
	"testing"

	"github.com/refloat-dev/refloat/e2e/support/casetest"
)

// TestWrittenCases runs the twin test on each case in testdata/cases/TOOL. The files of a case are the first
// commit. Each script in its directory commits makes one more, in the order of the names. If the name
// of a script ends with -fails, the tool must give up a unit in both twins, and otherwise in none.
func TestWrittenCases(t *testing.T) {
	for _, tool := range []*tool{argoCD, flux} {
		cases, err := casetest.ReadDir("testdata/cases/" + tool.name)
		must(t, err)
		for _, c := range cases {
			t.Run(tool.name+"/"+c.Name, func(t *testing.T) {
				b := start(t, tool)
				scripts := b.commitCase(c)
				b.newTwins().followScripts(scripts)
			})
		}
	}
}

// commitCase commits the files of a case, and returns its scripts.
func (b *bed) commitCase(c casetest.Case) (scripts map[string]string) {
	files, scripts := map[string]string{}, map[string]string{}
	for name, text := range c.Files {
		if path.Dir(name) == "commits" {
			scripts[path.Base(name)] = text
		} else {
			files[name] = text
		}
	}
	b.commit(files)
	return scripts
}

func (w *twins) followScripts(scripts map[string]string) {
	w.t.Helper()
	for _, name := range slices.Sorted(maps.Keys(scripts)) {
		w.edit(scripts[name])
		w.followCommit(name, strings.HasSuffix(name, "-fails"))
	}
}

// followCommit is follow, and checks that the commit fails if it should.
func (w *twins) followCommit(what string, fails bool) {
	w.t.Helper()
	if failed := w.follow("the commit " + what); fails != (len(failed) > 0) {
		w.t.Fatalf("after the commit %s, the tool has given up %q", what, failed)
	}
}

// trackingMethods are the ways in which Argo CD knows its objects. The first is the default.
var trackingMethods = []string{"annotation", "label", "annotation+label"}

// TestTrackingMethods runs one case with the methods that the other cases do not have.
func TestTrackingMethods(t *testing.T) {
	c, err := casetest.Read("testdata/cases/argocd/removed-fields.txtar")
	must(t, err)
	for _, method := range trackingMethods[1:] {
		t.Run(method, func(t *testing.T) {
			b := start(t, argoCD)
			b.trackBy(method)
			scripts := b.commitCase(c)
			b.newTwins().followScripts(scripts)
		})
	}
}

func (b *bed) trackBy(method string) {
	patch := "{apiVersion: v1, kind: ConfigMap, metadata: {name: argocd-cm}, data: {application.resourceTrackingMethod: " + method + "}}"
	b.edit(`echo 'patches: [{patch: "` + patch + `"}]' >>argocd/kustomization.yaml`)
}
