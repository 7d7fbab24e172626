package loss_test

import (
	"strings"
	"testing"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/refloat-dev/refloat/api/keys"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/loss"
	"github.com/refloat-dev/refloat/manifests/verify"
)

func TestPrunes(t *testing.T) {
	type objects = []*unstructured.Unstructured
	type detail = func(*unstructured.Unstructured)
	argo, flux, kubernetes := by("argocd-controller", someData), by("kustomize-controller", someData), by("kube-controller-manager", someData)
	claim := func(more ...detail) *unstructured.Unstructured {
		return resource("v1 PersistentVolumeClaim shop/data", append([]detail{content("status: {phase: Bound}")}, more...)...)
	}
	const options = "argocd.argoproj.io/sync-options"
	database := resource("postgresql.cnpg.io/v1 Cluster shop/db", flux)
	ofDatabase := claim(content("metadata: {ownerReferences: [{apiVersion: postgresql.cnpg.io/v1, kind: Cluster, name: db, uid: a}]}"))
	definition := resource("apiextensions.k8s.io/v1 CustomResourceDefinition clusters.postgresql.cnpg.io", flux)
	of := func(app, object string) detail { return annotation("argocd.argoproj.io/tracking-id", app+":"+object) }
	const theClaim, theChild = "/PersistentVolumeClaim:shop/data", "argoproj.io/Application:argocd/child"
	app := func(name string, more ...detail) *unstructured.Unstructured {
		return resource("argoproj.io/v1alpha1 Application argocd/"+name, append(more, argo)...)
	}
	release := func(name, spec string) *unstructured.Unstructured {
		return resource("helm.toolkit.fluxcd.io/v2 HelmRelease shop/"+name, flux, content("spec: {"+spec+"}"))
	}
	ofRelease := func(name string, more ...detail) *unstructured.Unstructured {
		labels := content("metadata: {labels: {helm.toolkit.fluxcd.io/name: " + name + ", helm.toolkit.fluxcd.io/namespace: shop}}")
		return claim(append(more, by("helm-controller", someData), labels)...)
	}
	keep := annotation("helm.sh/resource-policy", "keep")
	hook := annotation("helm.sh/hook", "pre-install")
	forcing := resource("kustomize.toolkit.fluxcd.io/v1 Kustomization shop/apps", content("spec: {force: true}"))
	ofApps := func(spec string) *unstructured.Unstructured {
		labels := "labels: {kustomize.toolkit.fluxcd.io/name: apps, kustomize.toolkit.fluxcd.io/namespace: shop}"
		return claim(flux, content("{metadata: {"+labels+"}, spec: {"+spec+"}}"))
	}
	const bucket = "s3.services.k8s.aws/v1alpha1 Bucket shop/invoices"
	for name, test := range map[string]struct {
		// inGit is in the commit and in the cluster, removed only in the cluster, and added only in the commit.
		inGit, removed, added objects
		want                  string
	}{
		"a claim in Git":                {inGit: objects{claim(argo)}, removed: objects{resource("v1 ConfigMap shop/old", argo)}},
		"a claim that left Git":         {removed: objects{claim(argo)}, want: "shop/data (the commit does not have it)"},
		"it has no volume":              {removed: objects{claim(argo, content("status: {phase: Pending}"))}},
		"it is disposable":              {removed: objects{claim(argo, annotation(loss.AnnotationDisposable, "a cache"))}},
		"no tool applied it":            {removed: objects{claim(by("refloat", someData))}},
		"Flux keeps it":                 {removed: objects{claim(flux, annotation("kustomize.toolkit.fluxcd.io/prune", "disabled"))}},
		"Argo CD keeps it":              {removed: objects{claim(argo, annotation(options, "Prune=false,Delete=false"))}},
		"but not from a deleted parent": {removed: objects{claim(argo, annotation(options, "Prune=false"))}, want: "shop/data"},
		"a StatefulSet leaves it":       {removed: objects{claim(kubernetes), resource("apps/v1 StatefulSet shop/web", flux)}},
		"its namespace left Git":        {removed: objects{claim(kubernetes), resource("v1 Namespace shop", flux)}, want: "does not have Namespace shop"},
		"its owner is in Git":           {inGit: objects{database}, removed: objects{ofDatabase, resource("v1 Namespace other", flux)}},
		"its owner left Git":            {removed: objects{ofDatabase, database}, want: "does not have Cluster.postgresql.cnpg.io shop/db"},
		"the CRD of its owner left Git": {inGit: objects{database}, removed: objects{ofDatabase, definition}, want: "CustomResourceDefinition"},
		"a bucket":                      {removed: objects{resource(bucket, flux)}, want: "shop/invoices"},
		"a bucket that is retained":     {removed: objects{resource(bucket, flux, annotation("services.k8s.aws/deletion-policy", "retain"))}},
		"a HelmRelease stays":           {inGit: objects{release("db", ""), ofRelease("db")}},
		"it is renamed": {
			removed: objects{release("db", ""), ofRelease("db")}, added: objects{release("new", ""), ofRelease("new")}, want: "moves it to another",
		},
		"but Helm keeps the claim": {
			removed: objects{release("db", ""), ofRelease("db", keep)}, added: objects{release("new", ""), ofRelease("new", keep)},
		},
		"its release is stored elsewhere": {
			inGit: objects{ofRelease("db")}, removed: objects{release("db", "")}, added: objects{release("db", "storageNamespace: other")},
			want: "moves the release of HelmRelease",
		},
		"it gets another chart": {
			inGit: objects{ofRelease("db")}, removed: objects{release("db", "chart: {spec: {chart: old}}")},
			added: objects{release("db", "chart: {spec: {chart: new}}")}, want: "shop/db another chart",
		},
		"but Flux upgrades it in place": {
			inGit: objects{ofRelease("db")}, removed: objects{release("db", "chart: {spec: {chart: old}}")},
			added: objects{release("db", "chart: {spec: {chart: new}}, upgrade: {chartNameChangeStrategy: InPlaceUpdate}")},
		},
		"it becomes a hook": {
			removed: objects{claim(argo)}, added: objects{claim(annotation("argocd.argoproj.io/hook", "PreSync"))}, want: "replaces it, because of",
		},
		"it was a hook before": {inGit: objects{claim(argo, hook)}},
		"it gets Force, although Argo CD keeps it": {
			removed: objects{claim(argo, annotation(options, "Prune=false,Delete=false"))},
			added:   objects{claim(annotation(options, "Force=true,Replace=true"))}, want: "because of the annotation " + options,
		},
		"it gets another option": {removed: objects{claim(argo)}, added: objects{claim(annotation(options, "Prune=false"))}},
		"it changes with force": {
			inGit: objects{forcing}, removed: objects{ofApps("accessModes: [ReadWriteOnce]")},
			added: objects{ofApps("accessModes: [ReadWriteMany]")}, want: "has force: true",
		},
		"it only has more fields than in Git": {
			inGit: objects{forcing}, removed: objects{ofApps("volumeName: a, volumeMode: Block")}, added: objects{ofApps("volumeMode: Block")},
		},
		"an Application is renamed": {
			removed: objects{app("old"), claim(argo, of("old", theClaim))}, added: objects{app("new"), claim(argo, of("new", theClaim))},
			want: "moves it to another",
		},
		"its parent is renamed": {
			inGit:   objects{claim(argo, of("child", theClaim))},
			removed: objects{app("old"), app("child", of("old", theChild))}, added: objects{app("new"), app("child", of("new", theChild))},
			want: "moves Application.argoproj.io argocd/child",
		},
		"an Application is being deleted": {
			inGit: objects{resource("argoproj.io/v1alpha1 Application argocd/team-b", content(`metadata: {deletionTimestamp: "2026-06-02T11:59:00Z"}`))},
			want:  "argocd/team-b (it is being deleted)",
		},
	} {
		c := loss.Contents{}
		for _, u := range append(test.added, test.inGit...) {
			c.Manifests = append(c.Manifests, manifests.Object{Unstructured: u})
		}
		verify.Classify(append(test.removed, test.inGit...), c.Manifests, verify.Options{Listing: &verify.Listing{
			Whole: func(schema.GroupKind, []string) bool { return true }, Each: func(l verify.Live) { c.Live = append(c.Live, l) },
		}})
		got := loss.Judge(c, loss.Rules{}).Prunes
		if test.want == "" && len(got) > 0 || test.want != "" && (len(got) != 1 || !strings.Contains(got[0], test.want)) {
			t.Errorf("%s: got %q, want %q", name, got, test.want)
		}
	}
}

func TestSuspensionIsNoLoss(t *testing.T) {
	const controller = "argocd-applicationset-controller"
	for name, test := range map[string]struct {
		undo, path, manager string
		lost                int
	}{
		"its controller added defaults": {"{}", "spec.generators[0].plugin", controller, 0},
		"it is not suspended":           {"", "spec.generators[0].plugin", controller, 1},
		"another field":                 {"{}", "spec.template", controller, 1},
		"a user changed it":             {"{}", "spec.generators[0].list", "kubectl-edit", 1},
	} {
		set := resource("argoproj.io/v1alpha1 ApplicationSet argocd/teams", annotation(keys.AnnotationResume, test.undo))
		c := loss.Contents{
			Live:    []verify.Live{{ID: idOf(set), Class: verify.Rendered, Annotations: set.GetAnnotations()}},
			Changed: []verify.Finding{{ID: idOf(set), Changes: []verify.Change{{Path: test.path, Live: "{}", Manager: test.manager}}}},
		}
		if p := loss.Judge(c, loss.Rules{}); p.Total != test.lost {
			t.Errorf("%s: lost %+v", name, p.Lost)
		}
	}
}
