//go:build e2e

package loss_test

import (
	"strings"
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/loss"
)

// precious returns an object, fields and data that would be lost.
func precious() []*unstructured.Unstructured {
	return []*unstructured.Unstructured{
		resource("v1 ConfigMap shop/mine", kubectl),
		resource("v1 ServiceAccount shop/default", by("kubectl-patch", `{"f:imagePullSecrets":{}}`)),
		resource(pvc+"shop/data", bound), volumeOf("shop/data", deleted),
	}
}

func waiver(p manifests.Pattern, until time.Time) loss.Waiver {
	return loss.Waiver{Pattern: p, Reason: "known", Until: until}
}

// TestExcuses checks which losses remain after waivers.
func TestExcuses(t *testing.T) {
	later := now.Add(time.Hour)
	for name, test := range map[string]struct {
		rules loss.Rules
		left  string
		note  string
	}{
		"nothing":                        {left: "Data Fields Object"},
		"object waived":                  {rules: loss.Rules{Waivers: []loss.Waiver{waiver(manifests.Pattern{Kind: "ConfigMap"}, later)}}, left: "Data Fields"},
		"expired":                        {rules: loss.Rules{Waivers: []loss.Waiver{waiver(manifests.Pattern{Kind: "ConfigMap"}, now)}}, left: "Data Fields Object", note: "the waiver of ConfigMap */* expired"},
		"no data without its kind":       {rules: loss.Rules{Waivers: []loss.Waiver{waiver(manifests.Pattern{Namespace: "shop"}, later)}}, left: "Data"},
		"data by its kind":               {rules: loss.Rules{Waivers: []loss.Waiver{waiver(manifests.Pattern{Kind: "PersistentVolumeClaim", Namespace: "shop"}, later)}}, left: "Fields Object"},
		"another namespace":              {rules: loss.Rules{Waivers: []loss.Waiver{waiver(manifests.Pattern{Namespace: "sh?"}, later)}}, left: "Data Fields Object"},
		"disposable objects":             {rules: loss.Rules{DisposableObjects: true}, left: "Data"},
		"disposable objects and volumes": {rules: loss.Rules{DisposableObjects: true, DisposableVolumes: true}},
	} {
		t.Run(name, func(t *testing.T) {
			test.rules.Now = now
			p := loss.Judge(contents(precious()), test.rules)
			var left []string
			for _, s := range lostOf(p) {
				left = append(left, strings.Fields(s)[0])
			}
			if got := strings.Join(left, " "); got != test.left || p.Clean() != (test.left == "") {
				t.Errorf("left %q, want %q", got, test.left)
			}
			if len(p.Lost) != 3 || p.Count() != 3 {
				t.Errorf("the report would list %d losses and count %d, want all 3", len(p.Lost), p.Count())
			}
			if !strings.Contains(strings.Join(p.Notes, "\n"), test.note) || (test.note == "") != (len(p.Notes) == 0) {
				t.Errorf("notes %q, want %q", p.Notes, test.note)
			}
		})
	}
}

// TestExcusesOfDataOnNodes checks that data on nodes is excused in the same way as volumes.
func TestExcusesOfDataOnNodes(t *testing.T) {
	live := []*unstructured.Unstructured{resource("apps/v1 StatefulSet shop/pg", podWith("{path: /data/pg}", ""))}
	later := now.Add(time.Hour)
	for name, test := range map[string]struct {
		rules loss.Rules
		left  int
	}{
		"nothing":                 {left: 1},
		"waived without its kind": {rules: loss.Rules{Waivers: []loss.Waiver{waiver(manifests.Pattern{Namespace: "shop"}, later)}}, left: 1},
		"waived by its kind":      {rules: loss.Rules{Waivers: []loss.Waiver{waiver(manifests.Pattern{Kind: "StatefulSet"}, later)}}},
		"disposable objects":      {rules: loss.Rules{DisposableObjects: true}, left: 1},
		"disposable volumes":      {rules: loss.Rules{DisposableVolumes: true}},
	} {
		test.rules.Now = now
		if got := loss.Judge(contents(live), test.rules).Total; got != test.left {
			t.Errorf("%s: %d left, want %d", name, got, test.left)
		}
	}
}
