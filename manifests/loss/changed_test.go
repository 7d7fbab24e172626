package loss_test

import (
	"strings"
	"testing"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/refloat-dev/refloat/manifests/loss"
	"github.com/refloat-dev/refloat/manifests/verify"
)

// TestChangedFields checks which fields of a rendered object would be lost.
func TestChangedFields(t *testing.T) {
	live := resource("v1 ConfigMap shop/in-git")
	disposable := resource("v1 ConfigMap shop/in-git", annotation("refloat.dev/disposable", "a try"))
	going := resource("v1 ConfigMap shop/in-git", content(`metadata: {deletionTimestamp: "2026-06-02T11:59:00Z"}`))
	set := func(path, manager string) verify.Change {
		return verify.Change{Path: path, Rendered: "1", Live: "2", Manager: manager}
	}
	for name, test := range map[string]struct {
		live    *unstructured.Unstructured
		finding verify.Finding
		newer   bool
		lost    string // paths; "none" if the whole object is lost
	}{
		"by a user":                       {finding: verify.Finding{Changes: []verify.Change{set("data.a", "kubectl-edit")}}, lost: "data.a"},
		"by a program":                    {finding: verify.Finding{Changes: []verify.Change{set("data.a", "terraform")}}, lost: "data.a"},
		"by an earlier commit":            {finding: verify.Finding{Changes: []verify.Change{set("data.a", "refloat")}}},
		"by Flux":                         {finding: verify.Finding{Changes: []verify.Change{set("data.a", "kustomize-controller")}}},
		"by a later commit":               {newer: true, finding: verify.Finding{Changes: []verify.Change{set("data.a", "kustomize-controller")}}, lost: "data.a"},
		"by a drain of a newer cluster":   {newer: true, finding: verify.Finding{Changes: []verify.Change{set("spec.replicas", "refloat-drain")}}},
		"by a drain":                      {finding: verify.Finding{Changes: []verify.Change{set("spec.replicas", "refloat-drain")}}},
		"scaled by a downscaler":          {finding: verify.Finding{Changes: []verify.Change{set("spec.replicas", "pykube-ng"), set("spec.suspend", "kube-green")}}},
		"scaled by a user":                {finding: verify.Finding{Changes: []verify.Change{set("spec.replicas", "kubectl")}}, lost: "spec.replicas"},
		"suspended with the command flux": {finding: verify.Finding{Changes: []verify.Change{set("spec.suspend", "flux")}}, lost: "spec.suspend"},
		"by Kubernetes":                   {finding: verify.Finding{Changes: []verify.Change{set("data.a", "kube-controller-manager")}}},
		"only missing":                    {finding: verify.Finding{Changes: []verify.Change{set("data.a", "")}}},
		"owners of this cluster":          {finding: verify.Finding{Changes: []verify.Change{set("metadata.ownerReferences[0]", "kubectl-edit")}}},
		"one among others":                {finding: verify.Finding{Changes: []verify.Change{set("data.a", "refloat"), set("data.b", "kubectl-edit"), set("data.c", "")}}, lost: "data.b"},
		"not comparable":                  {finding: verify.Finding{Incomparable: true}, lost: "none"},
		"being deleted":                   {live: going, finding: verify.Finding{Changes: []verify.Change{set("data.a", "kubectl-edit")}}},
		"disposable":                      {live: disposable, finding: verify.Finding{Changes: []verify.Change{set("data.a", "kubectl-edit")}}},
	} {
		t.Run(name, func(t *testing.T) {
			if test.live == nil {
				test.live = live
			}
			c := contents([]*unstructured.Unstructured{test.live})
			test.finding.ID = idOf(live)
			c.Changed = []verify.Finding{test.finding}
			got := ""
			for _, i := range loss.Judge(c, loss.Rules{Now: now, MayBeNewer: test.newer}).Counting() {
				var paths []string
				for _, f := range i.Fields {
					paths = append(paths, f.Path)
				}
				if got = strings.Join(paths, " "); got == "" {
					got = "none"
				}
			}
			if got != test.lost {
				t.Errorf("lost %q, want %q", got, test.lost)
			}
		})
	}
}
