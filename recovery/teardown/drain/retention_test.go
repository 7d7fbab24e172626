package drain

import (
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	rbacv1 "k8s.io/api/rbac/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/yaml"

	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/kinds"
)

// categoriesOf are the tested categoriesOf with the categories in their CRDs.
var categoriesOf = map[string][]string{
	"NodePool.karpenter.sh": nil, "NodeClaim.karpenter.sh": nil, "Cluster.cluster.x-k8s.io": nil,
	"Instance.rds.aws.upbound.io": {"managed"}, "Role.iam.aws.upbound.io": {"managed"},
	"XShop.example.org": {"composite"}, "Shop.example.org": {"claim"}, "Web.kro.run": nil,
	"Bucket.s3.services.k8s.aws": nil, "ResourceGroup.resources.azure.com": nil, "FlexibleServer.dbforpostgresql.azure.com": nil,
}

// externals parses lines such as "Instance.rds.aws.upbound.io orders <XShop.example.org/shop going":
// the kind and the name, the owner after <, and then other properties. The UID is kind and name.
func externals(t *testing.T, lines string) Contents {
	t.Helper()
	var c Contents
	for line := range strings.Lines(lines) {
		f := strings.Fields(line)
		if len(f) == 0 {
			continue
		}
		o := &unstructured.Unstructured{Object: map[string]any{}}
		meta := map[string]any{"name": f[1], "uid": f[0] + "/" + f[1], "creationTimestamp": t0.Format(time.RFC3339), "finalizers": []any{"x.example.com/y"}}
		o.Object["metadata"] = meta
		for _, word := range f[2:] {
			more := map[string]string{
				"going": "metadata: {deletionTimestamp: '2026-01-02T03:04:05Z'}", "new": "metadata: {creationTimestamp: '2026-01-02T03:05:05Z'}",
				"unmanaged": "metadata: {finalizers: []}", "orphan": "spec: {deletionPolicy: Orphan}",
				"detach":  "metadata: {annotations: {serviceoperator.azure.com/reconcile-policy: detach-on-delete}}",
				"retain":  "metadata: {annotations: {services.k8s.aws/deletion-policy: retain}}",
				"hurried": "metadata: {annotations: {karpenter.sh/nodeclaim-termination-timestamp: '2026-01-02T03:04:05Z'}}",
				"of-blog": "metadata: {labels: {kro.run/instance-id: Web.kro.run/blog}}",
				"cheap":   "metadata: {annotations: {refloat.dev/disposable: a cache}}",
			}[word]
			if owner, is := strings.CutPrefix(word, "<"); is {
				more = "metadata: {ownerReferences: [{uid: '" + owner + "', apiVersion: v1, kind: X, name: x}]}"
			}
			if made, is := strings.CutPrefix(word, ">"); is {
				more = "spec: {resourceRef: {apiVersion: example.org/v1, kind: XShop, name: " + made + "}}"
			}
			if more == "" {
				t.Fatalf("unknown word %q", word)
			}
			merge(t, o.Object, more)
		}
		kind, group, _ := strings.Cut(f[0], ".")
		categories, known := categoriesOf[f[0]]
		if !known {
			t.Fatalf("unknown kind %s", f[0])
		}
		of := kinds.ExternalOf(schema.GroupKind{Group: group, Kind: kind}, categories)
		c.externals = append(c.externals, externalObjectOf(o, served{schema.GroupVersionResource{Group: group, Version: "v1", Resource: strings.ToLower(kind) + "s"}, of}, nil))
	}
	return c
}

func merge(t *testing.T, into map[string]any, text string) {
	t.Helper()
	var more map[string]any
	if err := yaml.Unmarshal([]byte(text), &more); err != nil {
		t.Fatal(err)
	}
	for key, value := range more {
		fields, _ := value.(map[string]any)
		if into[key] == nil {
			into[key] = map[string]any{}
		}
		for k, v := range fields {
			into[key].(map[string]any)[k] = v
		}
	}
}

// TestWhatIsDeleted checks which objects are deleted, which are deleted by their owner, and which remain.
func TestWhatIsDeleted(t *testing.T) {
	onlyRoles := Mandate{MayLose: func(id manifests.ID) bool { return id.Kind == "Role" }}
	other := &unstructured.Unstructured{Object: map[string]any{"apiVersion": "rds.aws.upbound.io/v1beta1", "kind": "Instance"}}
	other.SetName("other")
	other.SetAnnotations(map[string]string{"crossplane.io/external-name": "orders"})
	shared := Mandate{NamedBy: func(key string) string {
		return map[string]string{Named([]manifests.Object{{Unstructured: other}})[0]: "plan us"}[key]
	}}
	for name, test := range map[string]struct {
		externals             string
		mandate               Mandate
		hurry, remove, waited string
		left                  string // entries of the ledger with a reason
	}{
		"a database":                      {externals: "Instance.rds.aws.upbound.io orders", remove: "Instance.rds.aws.upbound.io orders"},
		"a database that goes":            {externals: "Instance.rds.aws.upbound.io orders going", waited: "Instance.rds.aws.upbound.io orders"},
		"a database that stays":           {externals: "Instance.rds.aws.upbound.io orders orphan", left: "Instance.rds.aws.upbound.io orders"},
		"a database without a controller": {externals: "Instance.rds.aws.upbound.io orders unmanaged", left: "Instance.rds.aws.upbound.io orders"},
		"a database made meanwhile":       {externals: "Instance.rds.aws.upbound.io orders new", left: "Instance.rds.aws.upbound.io orders"},
		"data that may not be lost": {externals: "Instance.rds.aws.upbound.io orders\nRole.iam.aws.upbound.io reader", mandate: onlyRoles,
			remove: "Role.iam.aws.upbound.io reader", left: "Instance.rds.aws.upbound.io orders"},
		"an identity": {externals: "Role.iam.aws.upbound.io reader", mandate: Mandate{MayLose: func(manifests.ID) bool { return false }}, left: "Role.iam.aws.upbound.io reader"},
		"what another plan names": {externals: "XShop.example.org shop\nInstance.rds.aws.upbound.io orders cheap <XShop.example.org/shop\nInstance.rds.aws.upbound.io own", mandate: shared,
			remove: "Instance.rds.aws.upbound.io own", left: "Instance.rds.aws.upbound.io orders"},
		"its creator is in a label": {externals: "Web.kro.run blog\nInstance.rds.aws.upbound.io orders of-blog", remove: "Web.kro.run blog", waited: "Instance.rds.aws.upbound.io orders"},
		"data that is disposable":   {externals: "Instance.rds.aws.upbound.io orders cheap", mandate: onlyRoles, remove: "Instance.rds.aws.upbound.io orders"},

		"its creator is deleted": {externals: "XShop.example.org shop\nInstance.rds.aws.upbound.io orders <XShop.example.org/shop",
			remove: "XShop.example.org shop", waited: "Instance.rds.aws.upbound.io orders"},
		"the claim goes": {externals: "Shop.example.org web >shop\nXShop.example.org shop\nInstance.rds.aws.upbound.io orders <XShop.example.org/shop",
			remove: "Shop.example.org web", waited: "Instance.rds.aws.upbound.io orders"},
		"its creator is being deleted": {externals: "XShop.example.org shop going\nInstance.rds.aws.upbound.io orders <XShop.example.org/shop",
			waited: "XShop.example.org shop,Instance.rds.aws.upbound.io orders"},
		"its creator is gone":        {externals: "Instance.rds.aws.upbound.io orders <XShop.example.org/shop", remove: "Instance.rds.aws.upbound.io orders"},
		"a creator of nothing stays": {externals: "XShop.example.org shop", remove: ""},
		"one of two stays by its policy": {externals: "XShop.example.org shop\nInstance.rds.aws.upbound.io orders orphan <XShop.example.org/shop\nRole.iam.aws.upbound.io reader <XShop.example.org/shop",
			remove: "XShop.example.org shop", waited: "Role.iam.aws.upbound.io reader", left: "Instance.rds.aws.upbound.io orders"},
		"one of two may not be lost": {externals: "XShop.example.org shop\nInstance.rds.aws.upbound.io orders <XShop.example.org/shop\nRole.iam.aws.upbound.io reader <XShop.example.org/shop", mandate: onlyRoles,
			left: "Instance.rds.aws.upbound.io orders,Role.iam.aws.upbound.io reader"},
		"a group in a cloud takes all with it": {externals: "ResourceGroup.resources.azure.com shop\nFlexibleServer.dbforpostgresql.azure.com orders <ResourceGroup.resources.azure.com/shop",
			remove: "ResourceGroup.resources.azure.com shop", waited: "FlexibleServer.dbforpostgresql.azure.com orders"},
		"but not what stays": {externals: "ResourceGroup.resources.azure.com shop\nFlexibleServer.dbforpostgresql.azure.com orders detach <ResourceGroup.resources.azure.com/shop\nFlexibleServer.dbforpostgresql.azure.com test <ResourceGroup.resources.azure.com/shop",
			remove: "FlexibleServer.dbforpostgresql.azure.com test", left: "FlexibleServer.dbforpostgresql.azure.com orders,ResourceGroup.resources.azure.com shop"},
		"objects that own each other": {externals: "XShop.example.org a <XShop.example.org/b\nXShop.example.org b <XShop.example.org/a\nInstance.rds.aws.upbound.io orders <XShop.example.org/a",
			remove: "XShop.example.org a", waited: "Instance.rds.aws.upbound.io orders"},

		"pools before machines":    {externals: "NodeClaim.karpenter.sh a <NodePool.karpenter.sh/general\nNodePool.karpenter.sh general unmanaged", remove: "NodePool.karpenter.sh general"},
		"machines are hurried":     {externals: "NodeClaim.karpenter.sh a\nNodeClaim.karpenter.sh b hurried", hurry: "NodeClaim.karpenter.sh a", remove: "NodeClaim.karpenter.sh b"},
		"a machine goes":           {externals: "NodeClaim.karpenter.sh a hurried going", waited: "NodeClaim.karpenter.sh a"},
		"a machine made meanwhile": {externals: "NodeClaim.karpenter.sh a hurried new", remove: "NodeClaim.karpenter.sh a"},
		"machines last":            {externals: "NodeClaim.karpenter.sh a\nRole.iam.aws.upbound.io reader going", waited: "Role.iam.aws.upbound.io reader"},

		"a drill ends its machines": {externals: "NodeClaim.karpenter.sh a hurried", mandate: Mandate{Drill: true}, remove: "NodeClaim.karpenter.sh a"},
		"and nothing that may be the live cluster's": {externals: "Instance.rds.aws.upbound.io orders\nRole.iam.aws.upbound.io reader unmanaged", mandate: Mandate{Drill: true},
			left: "Instance.rds.aws.upbound.io orders"},
	} {
		t.Run(name, func(t *testing.T) {
			c := externals(t, test.externals)
			step := Next(c, t0, test.mandate, 0)
			got := []string{names(step.Hurry), names(step.Delete), names(step.Awaited)}
			if diff := cmp.Diff([]string{test.hurry, test.remove, test.waited}, got); diff != "" {
				t.Errorf("hurry, delete, await (-want +got):\n%s", diff)
			}
			var left []string
			for _, e := range Ledger(c, t0, test.mandate) {
				if e.Why != "" {
					left = append(left, e.Object)
				}
			}
			if slices.Sort(left); strings.Join(left, ",") != test.left {
				t.Errorf("left %v, want %s", left, test.left)
			}
		})
	}
}

// TestRights checks that permissions are only requested for categoriesOf that represent external
// resources.
func TestRights(t *testing.T) {
	got := Rights([]*metav1.APIResourceList{
		{GroupVersion: "v1", APIResources: []metav1.APIResource{{Name: "secrets", Kind: "Secret"}}},
		{GroupVersion: "karpenter.sh/v1", APIResources: []metav1.APIResource{{Name: "nodepools", Kind: "NodePool"}, {Name: "nodeclaims", Kind: "NodeClaim"}, {Name: "nodeclaims/status", Kind: "NodeClaim"}}},
		{GroupVersion: "example.org/v1", APIResources: []metav1.APIResource{{Name: "shops", Kind: "Shop", Categories: []string{"claim"}}, {Name: "settings", Kind: "Setting"}}},
	})
	want := []rbacv1.PolicyRule{
		{APIGroups: []string{"example.org"}, Resources: []string{"shops"}, Verbs: []string{"list", "watch", "delete"}},
		{APIGroups: []string{"karpenter.sh"}, Resources: []string{"nodeclaims", "nodepools"}, Verbs: []string{"list", "watch", "delete", "patch"}},
	}
	if diff := cmp.Diff(want, got); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
}
