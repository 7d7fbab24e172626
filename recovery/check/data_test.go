package check

import (
	"cmp"
	"fmt"
	"strings"
	"testing"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/yaml"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/recovery/controller/rendering"
	"github.com/refloat-dev/refloat/recovery/data"
	"github.com/refloat-dev/refloat/recovery/engine"
)

func TestFailoverWithData(t *testing.T) {
	const (
		primary = "plugins: [{name: barman, parameters: {barmanObjectName: archive}}]"
		standby = "replica: {enabled: true, source: main}"
	)
	type run = v1beta1.RecoveryRun
	byHook := func(r *run) {
		r.Status.Pinned.FromPlan.Failover = &v1beta1.PlanFailover{Fence: v1beta1.FencePolicy{Method: v1beta1.FenceHook}}
	}
	healed := manifests.Rules{SelfHealed: true}
	for name, test := range map[string]struct {
		database string
		rules    manifests.Rules
		change   func(*run)
		want     string
	}{
		"the old cluster is deleted": {database: primary},
		"two write to one archive":   {database: primary, change: byHook, want: "would continue the archive of a cluster that is kept"},
		"a standby has its own":      {database: standby, change: byHook},
		"graceful without a backup": {database: standby, want: "takes no last backup", change: func(r *run) {
			byHook(r)
			r.Spec.Expect.State = v1beta1.ExpectAlive
		}},
		"Argo CD undoes it":     {database: standby, rules: healed, want: "Application argocd/shop would undo the promotion of Cluster.postgresql.cnpg.io shop/db"},
		"Argo CD ignores it":    {database: standby, rules: manifests.Rules{SelfHealed: true, Ignore: []manifests.IgnoredFields{{Pointers: []string{"/spec/replica"}}}}},
		"nothing to promote":    {database: primary, rules: healed},
		"a policy cannot ask":   {database: standby, rules: healed, change: func(r *run) { r.Spec.Proposal = &v1beta1.Proposal{} }},
		"the user knows better": {database: standby, rules: healed, change: func(r *run) { r.Spec.Overrides = []v1beta1.Override{v1beta1.OverrideUnrecoverable} }},
	} {
		database := manifests.Object{Unstructured: &unstructured.Unstructured{}, Origin: manifests.Origin{Unit: "Application argocd/shop"}, Rules: &test.rules}
		err := yaml.Unmarshal(fmt.Appendf(nil, "{apiVersion: postgresql.cnpg.io/v1, kind: Cluster, metadata: {namespace: shop, name: db}, spec: {%s}}", test.database), database.Unstructured)
		plan, errPlan := data.Find([]manifests.Object{database})
		if err := cmp.Or(err, errPlan); err != nil {
			t.Fatal(err)
		}
		r := &run{Spec: v1beta1.RecoveryRunSpec{Operation: v1beta1.OperationFailover, Failover: &v1beta1.FailoverRequest{}, Expect: v1beta1.Expectation{State: v1beta1.ExpectDead}}}
		r.Status.Failover, r.Status.Pinned = &v1beta1.FailoverRecord{}, &v1beta1.PinnedInputs{}
		if test.change != nil {
			test.change(r)
		}
		s := &Subject{run: r}
		s.Manifests = &rendering.Result{Rendered: &engine.Rendered{Data: plan}}
		err = cmp.Or(keptOldCluster(s), promotionLasts(r, plan))
		if (err == nil) != (test.want == "") || err != nil && !strings.Contains(err.Error(), test.want) {
			t.Errorf("%s: %v, want %q", name, err, test.want)
		}
	}
}

func TestVolumesBeyondTheListAreCounted(t *testing.T) {
	for claims, unlisted := range map[int]int32{1: 0, v1beta1.ListedVolumes: 0, v1beta1.ListedVolumes + 3: 3} {
		rendered := &engine.Rendered{}
		for i := range claims {
			claim := &unstructured.Unstructured{}
			claim.SetAPIVersion("v1")
			claim.SetKind("PersistentVolumeClaim")
			claim.SetNamespace("shop")
			claim.SetName(fmt.Sprint("data-", i))
			rendered.State = append(rendered.State, manifests.Object{Unstructured: claim})
		}
		got := volumesOf(&rendering.Result{Rendered: rendered})
		if got.Unlisted != unlisted || len(got.Empty) != claims-int(unlisted) {
			t.Errorf("%d claims: %d are listed and %d are not, want %d that are not", claims, len(got.Empty), got.Unlisted, unlisted)
		}
	}
}
