package loss_test

import (
	"slices"
	"strings"
	"testing"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/loss"
	"github.com/refloat-dev/refloat/manifests/verify"
)

func TestKeptButNotFoundAgain(t *testing.T) {
	type objects = []*unstructured.Unstructured
	type detail = func(*unstructured.Unstructured)
	key := func(more ...detail) *unstructured.Unstructured {
		return resource("kms.aws.upbound.io/v1beta1 Key documents", append(more, content("spec: {deletionPolicy: Orphan}"))...)
	}
	bucket := func(more ...detail) *unstructured.Unstructured {
		return resource("s3.services.k8s.aws/v1alpha1 Bucket shop/invoices", append(more, annotation("services.k8s.aws/deletion-policy", "retain"))...)
	}
	seed := func(more ...detail) *unstructured.Unstructured {
		return resource("external-secrets.io/v1 ExternalSecret shop/seed", append(more, content("spec: {dataFrom: [{sourceRef: {generatorRef: {kind: Password}}}]}"))...)
	}
	push := func(policy string) *unstructured.Unstructured {
		return resource("external-secrets.io/v1alpha1 PushSecret shop/save", content("spec: {updatePolicy: "+policy+", selector: {secret: {name: seed}}, data: [{match: {remoteRef: {remoteKey: key}}}]}"))
	}
	password := objects{resource("v1 Secret shop/seed", by("external-secrets", someData),
		content("metadata: {ownerReferences: [{apiVersion: external-secrets.io/v1, kind: ExternalSecret, name: seed, uid: "+string(seed().GetUID())+", controller: true}]}"))}
	readBack := resource("external-secrets.io/v1 ExternalSecret shop/key", content("spec: {data: [{remoteRef: {key: key}}]}"))
	id := annotation("crossplane.io/external-name", "1111")
	filled := func(data string) objects {
		return objects{resource("v1 Secret shop/login", annotation("secret-generator.v1.mittwald.de/autogenerate", "password"), content("data: {"+data+"}"))}
	}
	for name, test := range map[string]struct {
		// live are the objects of the cluster, if they differ from those in Git or are not there.
		inGit, live objects
		want        string
	}{
		"the cloud chose the ID":      {objects{key()}, objects{key(id)}, "commit this to all.yaml: metadata.annotations.crossplane.io/external-name: 1111"},
		"the ID is committed":         {inGit: objects{key(id)}},
		"the ID is the name":          {inGit: objects{key()}, live: objects{key(annotation("crossplane.io/external-name", "documents"))}},
		"retained":                    {inGit: objects{bucket()}, want: "adoption-policy: adopt-or-create"},
		"retained and adopted":        {inGit: objects{bucket(annotation("services.k8s.aws/adoption-policy", "adopt"))}},
		"a generator adds a value":    {filled("user: YQ=="), filled("user: YQ==, password: Yg=="), "spec.keptSecrets"},
		"its value is in Git":         {inGit: filled("password: Yg==")},
		"a generated password":        {objects{seed()}, password, "is not saved and read back"},
		"it overwrites its copy":      {objects{seed(), push("Replace")}, password, "updatePolicy: IfNotExists"},
		"it is only saved":            {objects{seed(), push("IfNotExists")}, password, "is not saved and read back"},
		"it is saved and read back":   {inGit: objects{seed(), push("IfNotExists"), readBack}, live: password},
		"its generator is disposable": {inGit: objects{seed(annotation(loss.AnnotationDisposable, "a cache"))}, live: password},
	} {
		c, live := loss.Contents{}, slices.Clone(test.live)
		for _, u := range test.inGit {
			c.Manifests = append(c.Manifests, manifests.Object{Unstructured: u, Origin: manifests.Origin{File: "all.yaml"}})
			if !slices.ContainsFunc(live, func(l *unstructured.Unstructured) bool { return idOf(l) == idOf(u) }) {
				live = append(live, u)
			}
		}
		verify.Classify(live, c.Manifests, verify.Options{Listing: &verify.Listing{
			Whole: func(schema.GroupKind, []string) bool { return true }, Each: func(l verify.Live) { c.Live = append(c.Live, l) },
		}})
		if lost := loss.Judge(c, loss.Rules{}).Lost; test.want == "" && len(lost) > 0 || test.want != "" && (len(lost) != 1 || !strings.Contains(lost[0].Reason, test.want)) {
			t.Errorf("%s: lost %+v, want %q", name, lost, test.want)
		}
	}
}
