package order_test

import (
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/refloat-dev/refloat/manifests/order"
)

var anyKind = order.Options{
	KnownKind: func(gvk schema.GroupVersionKind) (bool, bool) {
		return true, gvk.Group == "example.com" || gvk.Group == "velero.io"
	},
	ExistingNamespace: func(string) bool { return true },
}

// CloudNativePG 1.30.2 exits without its webhook configurations (ensurePKI in its manager).
func TestWebhookForCustomResourcesComesBeforeItsBackend(t *testing.T) {
	const configuration, backend, database = "MutatingWebhookConfiguration.admissionregistration.k8s.io hook", "Deployment.apps default/hook", "Database.example.com default/a"
	rule := func(groups, operation string) string {
		return "{apiGroups: [" + groups + "], apiVersions: [v1], resources: ['*'], operations: [" + operation + "]}"
	}
	own, plain := rule("example.com", "CREATE"), deployment("hook", "{}")
	needy := strings.Replace(plain, "namespace: default}", "namespace: default, annotations: {"+dependsOn+": example.com/namespaces/default/Database/a}}", 1)
	for name, test := range map[string]struct {
		rules, backend string
		want           []string
	}{
		"only custom resources":       {own, plain, []string{configuration, backend, database}},
		"also updates of core kinds":  {own + ", " + rule(`""`, "UPDATE"), plain, []string{backend, configuration, database}},
		"also deletions of all kinds": {own + ", " + rule(`"*"`, "DELETE"), plain, []string{backend, configuration, database}},
		"the backend needs one":       {own, needy, []string{database, backend, configuration}},
	} {
		g := build(t, docs(webhook("MutatingWebhookConfiguration", "Fail", test.rules, ""), service, test.backend, meta("example.com/v1", "Database", "a")), anyKind)
		if at := levels(g); at[test.want[0]] >= at[test.want[1]] || at[test.want[1]] >= at[test.want[2]] || len(g.Warnings) > 0 {
			t.Errorf("%s: the waves are %v, and the warnings %q", name, at, g.Warnings)
		}
	}
}

// Velero 1.18.3 leaves a volume empty if its pod exists (restoreItem in pkg/restore).
func TestVolumesWaitForTheirRestore(t *testing.T) {
	in := func(namespace, object string) string {
		return strings.Replace(object, "namespace: default", "namespace: "+namespace, 1)
	}
	claimed := meta("apps/v1", "StatefulSet", "db") + "spec: {template: {spec: {}}, volumeClaimTemplates: [{metadata: {name: data}}]}\n"
	g := build(t, docs(
		meta("velero.io/v1", "Restore", "morning")+"spec: {includedNamespaces: [blog, default]}\n",
		deployment("velero", "{containers: [{image: velero/velero}], volumes: [{persistentVolumeClaim: {claimName: scratch}}]}"),
		in("blog", claimed), in("wiki", claimed), in("blog", meta("v1", "PersistentVolumeClaim", "files")),
		in("blog", deployment("files", "{volumes: [{persistentVolumeClaim: {claimName: restored}}]}")), in("blog", deployment("web", "{}")),
	), anyKind)
	const restore = " after Restore.velero.io default/morning: restores its volumes (Inferred Ready)"
	want := []string{
		"Deployment.apps blog/files" + restore, "PersistentVolumeClaim blog/files" + restore,
		"Restore.velero.io default/morning after Deployment.apps default/velero: runs the restore (Inferred Ready)", "StatefulSet.apps blog/db" + restore,
	}
	if diff := cmp.Diff(want, slices.Concat(edges(g), g.Warnings)); diff != "" {
		t.Errorf("edges (-want +got):\n%s", diff)
	}
}
