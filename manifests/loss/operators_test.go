package loss_test

import (
	"strings"
	"testing"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/loss"
	"github.com/refloat-dev/refloat/manifests/verify"
)

// judgedWith returns the losses of a cluster that has its manifests and other objects.
func judgedWith(rules loss.Rules, inGit []*unstructured.Unstructured, others ...*unstructured.Unstructured) (lost []string) {
	var c loss.Contents
	for _, u := range inGit {
		c.Manifests = append(c.Manifests, manifests.Object{Unstructured: u})
	}
	verify.Classify(append(others, inGit...), c.Manifests, verify.Options{Listing: &verify.Listing{
		Whole: func(schema.GroupKind, []string) bool { return true }, Each: func(l verify.Live) { c.Live = append(c.Live, l) },
	}})
	rules.Now = now
	for _, item := range loss.Judge(c, rules).Counting() {
		lost = append(lost, item.ID.Kind+" "+item.ID.Name)
	}
	return lost
}

// TestWhoWroteItDecides has objects as kro 0.9.3, External Secrets 2.9.0 and the work agent of Open Cluster Management 1.3.1 write them.
func TestWhoWroteItDecides(t *testing.T) {
	secret := func(name, spec string) *unstructured.Unstructured {
		return resource("external-secrets.io/v1 ExternalSecret pay/"+name, content("spec: "+spec))
	}
	site := resource("kro.run/v1alpha1 Site shop/blog")
	inGit := []*unstructured.Unstructured{
		site, secret("orphan", "{target: {creationPolicy: Orphan}}"), secret("merged", "{target: {creationPolicy: Merge}}"),
		secret("generated", "{target: {creationPolicy: Orphan}, dataFrom: [{sourceRef: {generatorRef: {kind: Password, name: a}}}]}"),
		resource("iam.aws.upbound.io/v1beta1 Role reader", annotation("crossplane.io/external-name", "reader")),
	}
	ofSite, byKro := label("kro.run/instance-id", string(site.GetUID())), by("kro.run/applyset", someData)
	byESO := by("externalsecrets.external-secrets.io/x", someData)
	for name, test := range map[string]struct {
		live []*unstructured.Unstructured
		lost string
	}{
		"the UID of its input":       {live: objects(resource("v1 ConfigMap shop/blog", ofSite, byKro))},
		"the UID of a deleted input": {objects(resource("v1 ConfigMap shop/blog", label("kro.run/instance-id", "gone"), byKro)), "ConfigMap blog"},
		"a copy by hand":             {objects(resource("v1 ConfigMap shop/copy", ofSite, kubectl)), "ConfigMap copy"},
		"edited by hand":             {objects(resource("v1 ConfigMap shop/blog", ofSite, byKro, by("kubectl-edit", someData))), "ConfigMap blog"},
		"its input was made by hand": {objects(
			resource("kro.run/v1alpha1 Site shop/try", kubectl),
			resource("v1 ConfigMap shop/try", label("kro.run/instance-id", "uid-of-kro.run/v1alpha1 Site shop/try"), byKro),
		), "Site try"},
		"a program without an input":   {objects(resource("v1 Secret shop/state", by("terraform-runner", someData))), "Secret state"},
		"the Secret of an input":       {live: objects(resource("v1 Secret pay/orphan", byESO))},
		"an input that only adds keys": {objects(resource("v1 Secret pay/merged", by("script", someData), byESO)), "Secret merged"},
		"a generated password":         {objects(resource("v1 Secret pay/generated", byESO)), "Secret generated"},
		"delivered by a hub":           {live: objects(resource("v1 ConfigMap billing/rates", by("work-agent", someData)))},
		"the Service of an operator": {live: objects(
			resource("v1 Service shop/web", owner("Site", true), by("operator", someData)),
			resource("v1 Endpoints shop/web", by("kube-controller-manager", someData), by("operator", someData)),
		)},
		"the guard of a drain": {live: objects(resource("admissionregistration.k8s.io/v1 ValidatingAdmissionPolicy refloat-drain", by("refloat-drain", someData)))},
	} {
		if got := strings.Join(judgedWith(loss.Rules{}, inGit, test.live...), ", "); got != test.lost {
			t.Errorf("%s: lost %q, want %q", name, got, test.lost)
		}
	}
}

func objects(all ...*unstructured.Unstructured) []*unstructured.Unstructured { return all }

func TestBackupsBehindTheOwnIngress(t *testing.T) {
	inGit := objects(
		resource("networking.k8s.io/v1 Ingress s3/garage", content("spec: {rules: [{host: s3.example.com}]}")),
		resource("v1 PersistentVolumeClaim shop/uploads", bound),
	)
	for address, lost := range map[string]int{"https://S3.example.com:3900/a": 1, "https://s3.example.net": 0} {
		rules := loss.Rules{Backups: map[manifests.ID]loss.Backup{claimID("shop", "uploads"): {By: "Schedule daily", Address: address}}}
		if got := judgedWith(rules, inGit); len(got) != lost {
			t.Errorf("%s: lost %v", address, got)
		}
	}
}

// The objects are as Kyverno 1.19.1 writes them. What it adds to a default ServiceAccount has no field manager.
func TestWhatKyvernoMakes(t *testing.T) {
	account := resource("v1 ServiceAccount shop/default", label("team", "a"))
	generated := resource("v1 ConfigMap shop/settings", label("generate.kyverno.io/policy-name", "tenants"), by("background-controller", someData))
	policy := func(key string) *unstructured.Unstructured {
		return resource("kyverno.io/v1 ClusterPolicy tenants", content("spec: {rules: [{match: {resources: {kinds: [ServiceAccount]}}, "+
			"mutate: {patchStrategicMerge: {metadata: {labels: {"+key+": a}}}}}]}"))
	}
	if lost := judgedWith(loss.Rules{}, objects(policy("team")), account, generated); len(lost) > 0 {
		t.Errorf("with the policy, %v are lost", lost)
	}
	if lost := judgedWith(loss.Rules{}, objects(policy("zone")), account, generated); len(lost) != 1 {
		t.Errorf("with a policy for another label, %v are lost", lost)
	}
	demanding := resource("kyverno.io/v1 ClusterPolicy tenants",
		content("spec: {rules: [{match: {resources: {kinds: [ServiceAccount]}}, validate: {pattern: {metadata: {labels: {team: '?*'}}}}}]}"))
	if lost := judgedWith(loss.Rules{}, objects(demanding), account, generated); len(lost) != 1 {
		t.Errorf("with a policy that only demands the label, %v are lost", lost)
	}
	if lost := judgedWith(loss.Rules{}, nil, account, generated); len(lost) != 2 {
		t.Errorf("without the policy, %v are lost", lost)
	}
}
