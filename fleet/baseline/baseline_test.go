package baseline

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/verify"
)

func TestChoose(t *testing.T) {
	for _, c := range []struct{ plans, paths, from, want string }{
		{plans: "base,a base,b", want: "p0 [{base p0 []}]"},
		{plans: "a ./base/,b base,c", want: "p1 [{./base/ p1 []}]"},
		{plans: "x,x a,x a b", want: "no path is shared"},
		{plans: "a", want: "no path is shared"},
		{plans: "x,y y,z z,x", want: "no plan lists all of x, y, z"},
		{plans: "a base", paths: "base base", want: "p1 [{base p1 []}]"},
		{plans: "a b", paths: "base", want: "no plan lists all of base"},
		{plans: "a b", paths: "base", from: "p1", want: "p1 [{base  []}]"},
		{plans: "a a", from: "other", want: "not one of the selected plans"},
	} {
		var plans []v1beta1.RecoveryPlan
		for i, paths := range strings.Fields(c.plans) {
			plan := v1beta1.RecoveryPlan{
				Name: fmt.Sprint("p", i)}
			for p := range strings.SplitSeq(paths, ",") {
				plan.Spec.State = append(plan.Spec.State, v1beta1.StatePath{Path: p, Namespace: plan.Name})
			}
			plans = append(plans, plan)
		}
		plan, err := Choose(plans, strings.Fields(c.paths), c.from)
		got := fmt.Sprint(err)
		if err == nil {
			got = fmt.Sprintf("%s %v", plan.Name, plan.Spec.State)
		}
		if !strings.Contains(got, c.want) {
			t.Errorf("%+v: got %s", c, got)
		}
	}
}

func TestChoosePrefersAPlanWithACommit(t *testing.T) {
	plans := make([]v1beta1.RecoveryPlan, 2)
	plans[0].Spec.Source.PromotedFrom, plans[1].Name = &v1beta1.PromotedFrom{}, "qa"
	for i := range plans {
		plans[i].Spec.State = []v1beta1.StatePath{{Path: "base"}}
	}
	if plan, err := Choose(plans, nil, ""); err != nil || plan.Name != "qa" {
		t.Errorf("got %v, %v", plan, err)
	}
}

func object(name string) manifests.Object {
	return manifests.Object{Unstructured: &unstructured.Unstructured{Object: map[string]any{"kind": "K", "metadata": map[string]any{"name": name}}}}
}

func finding(name string, fields ...string) []verify.Finding {
	f := verify.Finding{ID: object(name).ID()}
	for _, path := range fields {
		f.Changes = append(f.Changes, verify.Change{Path: path})
	}
	return []verify.Finding{f}
}

func TestJudge(t *testing.T) {
	shared := []manifests.Object{object("base")}
	allowed := verify.Allowances{{Reason: "r", Fields: []string{"free"}}, {Reason: "r", Name: "tool"}, {Reason: "r", Name: "base", Clusters: []string{"other"}}}
	for name, c := range map[string]struct {
		report     verify.Report
		allowExtra bool
		want       string // result, lacks, changes, adds, extra, allowed
	}{
		"matches":          {want: "Matches 0 0 1 0 0"},
		"lacks":            {report: verify.Report{Missing: finding("base")}, want: "Differs 1 0 1 0 0"},
		"lacks its own":    {report: verify.Report{Missing: finding("own")}, want: "Matches 0 0 0 0 0"},
		"changes its own":  {report: verify.Report{Changed: finding("own", "x")}, want: "Matches 0 0 1 0 0"},
		"changes":          {report: verify.Report{Changed: finding("base", "x", "free")}, want: "Differs 0 1 1 0 1"},
		"allowed change":   {report: verify.Report{Changed: finding("base", "free.x")}, want: "Matches 0 0 1 0 1"},
		"too many changes": {report: verify.Report{Changed: finding("base", slices.Repeat([]string{"free"}, verify.MostChanges)...)}, want: "Differs 0 1 1 0 0"},
		"extra":            {report: verify.Report{Extra: finding("x")}, want: "Differs 0 0 1 1 0"},
		"--allow-extra":    {report: verify.Report{Extra: finding("x")}, allowExtra: true, want: "Matches 0 0 1 1 0"},
		"allowed extra":    {report: verify.Report{Extra: finding("tool")}, want: "Matches 0 0 1 0 1"},
		"incomparable":     {report: verify.Report{Changed: []verify.Finding{{ID: shared[0].ID(), Incomparable: true}}}, want: "Unknown 0 0 1 0 0"},
	} {
		c.report.Matched = 1
		added := Added(shared, []manifests.Object{object("base"), object("own")})
		j := Judge(Observation{Plan: "p", Baseline: shared, Added: added, Verified: &c.report, Allowed: allowed, AllowExtra: c.allowExtra})
		if got := fmt.Sprintf("%s %d %d %d %d %d", j.Result, len(j.Lacks), len(j.Changes), len(j.Adds), len(j.Extra), len(j.Allowed)); got != c.want {
			t.Errorf("%s: got %s, want %s", name, got, c.want)
		}
	}
	if got := Judge(Observation{Baseline: shared, Verified: &verify.Report{}}).Result; got != Unknown {
		t.Errorf("nothing compared: %s", got)
	}
}

func TestOverall(t *testing.T) {
	for want, clusters := range map[Result][]Cluster{
		Matches: {{Result: Matches}}, Differs: {{Result: Matches}, {Result: Differs}}, Unknown: {{Result: Differs}, {Result: Unknown}},
	} {
		if got := Overall(clusters); got != want {
			t.Errorf("got %s, want %s", got, want)
		}
	}
}
