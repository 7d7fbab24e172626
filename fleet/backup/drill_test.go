package backup

import (
	"cmp"
	"encoding/json"
	"strings"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
)

func TestDrillCompare(t *testing.T) {
	const (
		cluster = `{apiVersion: cluster.x-k8s.io/v1beta2, kind: Cluster, metadata: {name: dev, namespace: fleet, uid: "@1"}, spec: {a: 1}}` + "\n"
		plan    = `{apiVersion: refloat.dev/v1beta1, kind: RecoveryPlan, metadata: {name: dev, namespace: fleet, uid: "@2"}, status: {a: old}}` + "\n"
		secret  = `{apiVersion: v1, kind: Secret, metadata: {name: git, namespace: fleet, uid: "@3"}, data: {password: canary1}}` + "\n"
		machine = `{apiVersion: cluster.x-k8s.io/v1beta2, kind: Machine, metadata: {name: m, namespace: fleet, uid: "@5"}, spec: {clusterName: dev}}` + "\n"
		saved   = cluster + plan + secret
	)
	with := func(old, now string) string { return strings.Replace(saved, old, now, 1) }
	for name, test := range map[string]struct {
		live, problem, says string
		source              types.UID
		age                 time.Duration
		unfinished, passed  bool
	}{
		"equal":                {live: saved, passed: true, says: `"clusters":[{"name":"fleet/dev"}]}`},
		"old and equal":        {live: with("a: old", "a: new"), age: 900 * time.Hour, passed: true, says: `"age":"900h0m0s"`},
		"a recent change":      {live: with("canary1", "canary2"), age: time.Hour, passed: true, says: `"notes":["the live management cluster differs in 1 object, such as Secret fleet/git (changed)"]`},
		"old with a change":    {live: with("canary1", "canary2"), age: 2 * time.Hour, says: `"problems":["the backup is older than 1h, and`},
		"a changed Cluster":    {live: with("a: 1", "a: 2"), passed: true, says: "Cluster fleet/dev (changed)"},
		"a new Cluster":        {live: saved + strings.Replace(cluster, "dev", "qa", 1), says: `{"name":"fleet/dev"},{"name":"fleet/qa","problem":"it was created after the backup"}`},
		"a rebuilt Cluster":    {live: with("@1", "@4") + machine, problem: "no answer", says: "it was recreated after the backup"},
		"a deleted Cluster":    {live: plan + secret, problem: "no answer", says: "it was deleted after the backup"},
		"a new Machine":        {live: saved + machine, says: `{"name":"fleet/dev","problem":"Machine m was created after the backup"}`},
		"a new plan":           {live: saved + strings.Replace(plan, "name: dev", "name: qa", 1), says: "RecoveryPlan fleet/qa is not in the backup"},
		"a failed check":       {live: saved, problem: "no answer", says: `"problem":"no answer"`},
		"an unfinished check":  {live: saved, unfinished: true},
		"of another cluster":   {live: saved, source: "other", says: "of another management cluster"},
		"a clock that is late": {live: saved, age: -time.Hour, passed: true, says: `"age":"0s"`},
	} {
		t.Run(name, func(t *testing.T) {
			b := &Backup{TakenAt: time.Unix(1e9, 0), Source: Source{UID: cmp.Or(test.source, "here")}, Objects: parse(t, saved)}
			d := &Drill{StartedAt: b.TakenAt.Add(test.age)}
			if !test.unfinished {
				d.RestoreTime = &metav1.Duration{Duration: time.Second}
			}
			d.Compare(b, &Live{uid: "here", objects: parse(t, test.live)}, []Checked{{Name: "fleet/dev", Problem: test.problem}}, time.Hour)
			out, err := json.Marshal(d)
			must(t, err)
			if d.Passed != test.passed || !strings.Contains(string(out), test.says) || strings.Contains(string(out), "canary") {
				t.Errorf("got %s\nwant passed=%v and %s", out, test.passed, test.says)
			}
		})
	}
}

// TestDrillDefinitions checks that the API server of a drill gets no address to call.
func TestDrillDefinitions(t *testing.T) {
	live := &Live{definitions: parse(t, `
{apiVersion: apiextensions.k8s.io/v1, kind: CustomResourceDefinition, metadata: {name: used, uid: "@1", resourceVersion: "7", labels: {a: b}}, spec: {group: cloud.example, names: {kind: Used}, conversion: {strategy: Webhook, webhook: {clientConfig: {url: "https://provider.example"}}}, versions: [{name: v1, served: true}, {name: v2, served: true, storage: true}]}}
{apiVersion: apiextensions.k8s.io/v1, kind: CustomResourceDefinition, metadata: {name: unused}, spec: {group: cloud.example, names: {kind: Unused}}}
{apiVersion: apiextensions.k8s.io/v1, kind: CustomResourceDefinition, metadata: {name: classes}, spec: {group: cluster.x-k8s.io, names: {kind: ClusterClass}}}`)}
	got, err := live.Definitions(&Backup{Objects: parse(t, `{apiVersion: cloud.example/v2, kind: Used}`)})
	must(t, err)
	if len(got) != 2 || got[1].Name != "classes" {
		t.Fatalf("got %v, want used and classes", got)
	}
	if d := got[0]; d.Spec.Conversion != nil || len(d.Spec.Versions) != 1 || d.Spec.Versions[0].Name != "v2" || d.ResourceVersion != "" || d.Labels["a"] != "b" {
		t.Errorf("got %v, want only v2 and the labels", d)
	}
}

func TestDrillServesTheHoldsOfARestore(t *testing.T) {
	live := &Live{definitions: parse(t, `{apiVersion: apiextensions.k8s.io/v1, kind: CustomResourceDefinition, spec: {group: refloat.dev, names: {kind: Hold}}}`)}
	if got, err := live.Definitions(&Backup{}); len(got) != 1 {
		t.Errorf("definitions %v: %v", got, err)
	}
}
