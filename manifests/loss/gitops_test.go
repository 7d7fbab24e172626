package loss_test

import (
	"slices"
	"strings"
	"testing"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/loss"
	"github.com/refloat-dev/refloat/manifests/verify"
)

const (
	argo          = "argoproj.io/v1alpha1 "
	kustomization = "kustomize.toolkit.fluxcd.io/v1 Kustomization "
	helmRelease   = "helm.toolkit.fluxcd.io/v2 HelmRelease "
	someSpec      = `{"f:spec":{}}`
)

type detail = func(*unstructured.Unstructured)

// ofFlux marks an object as applied by a Kustomization or HelmRelease in flux-system. controller is kustomize or helm.
func ofFlux(controller, name string) detail {
	return func(u *unstructured.Unstructured) {
		group := controller + ".toolkit.fluxcd.io"
		u.SetLabels(map[string]string{group + "/name": name, group + "/namespace": "flux-system"})
		byAt(controller+"-controller", "Apply", yesterday, someData)(u)
	}
}

// ofArgoCD marks an object as applied by an Application with the destination shop.
func ofArgoCD(name string) detail {
	return func(u *unstructured.Unstructured) {
		id := idOf(u)
		annotation("argocd.argoproj.io/tracking-id", name+":"+id.Group+"/"+id.Kind+":shop/"+id.Name)(u)
		by("argocd-controller", someData)(u)
	}
}

func generation(n int64) detail { return func(u *unstructured.Unstructured) { u.SetGeneration(n) } }

// judgedWithTools returns the class and reason of the first object, on a cluster with Flux and Argo CD. Of their
// definitions, those named rendered are expanded, those named paused are suspended, and those named left are left to the tool.
func judgedWithTools(live ...*unstructured.Unstructured) string {
	c := loss.Contents{Managers: []string{"refloat", "kustomize-controller", "helm-controller", "argocd-controller"}}
	makers := map[manifests.ID]manifests.Maker{}
	for _, kind := range []string{kustomization + "flux-system/", helmRelease + "flux-system/", argo + "Application argocd/"} {
		for name, state := range map[string]manifests.Maker{"rendered": manifests.Expanded, "paused": manifests.Suspended, "left": ""} {
			definition := manifests.Object{Unstructured: resource(kind + name)}
			c.Manifests = append(c.Manifests, definition)
			makers[definition.ID()] = state
		}
	}
	first := func(l verify.Live) {
		if l.ID == idOf(live[0]) {
			c.Live = append(c.Live, l)
		}
	}
	verify.Classify(live, c.Manifests, verify.Options{Makers: makers, Listing: &verify.Listing{Each: first}})
	group := loss.Judge(c, loss.Rules{Now: now}).Groups[0]
	return string(group.Class) + ": " + group.Reason
}

func TestAnObjectIsDerivedOnlyIfItsMakerWillMakeIt(t *testing.T) {
	const secret = "v1 Secret shop/key"
	var (
		removed = string(loss.InGit) + ": it was removed from the repository"
		managed = string(loss.Derived) + ": managed by "
		belongs = string(loss.Lost) + ": it belongs to "
		unknown = string(loss.Lost) + ": it is not in the repository"
	)
	cluster := []*unstructured.Unstructured{
		resource(helmRelease+"flux-system/below-paused", ofFlux("kustomize", "paused")),
		resource(helmRelease+"flux-system/below-left", ofFlux("kustomize", "left")),
		resource(kustomization+"flux-system/a", ofFlux("kustomize", "b")),
		resource(kustomization+"flux-system/b", ofFlux("kustomize", "a")),
		resource(argo+"Application argocd/generated", owner("ApplicationSet", true)),
		resource("fluxcd.controlplane.io/v1 FluxInstance flux-system/flux"),
	}
	ofOperator := func(u *unstructured.Unstructured) {
		u.SetLabels(map[string]string{"fluxcd.controlplane.io/name": "flux", "fluxcd.controlplane.io/namespace": "flux-system"})
	}
	byLabel := func(manager string) *unstructured.Unstructured {
		return resource(secret, label("app.kubernetes.io/instance", "paused"), by(manager, someData))
	}
	for name, test := range map[string]struct {
		live *unstructured.Unstructured
		want string
	}{
		"left to Flux":              {resource(secret, ofFlux("kustomize", "left")), managed + "Kustomization"},
		"left to Argo CD":           {resource(secret, ofArgoCD("left")), managed + "Application"},
		"of the Flux Operator":      {resource(secret, ofOperator), managed + "FluxInstance"},
		"cluster-scoped":            {resource("v1 Namespace shop", ofArgoCD("left")), managed + "Application"},
		"below one that is left":    {resource(secret, ofFlux("helm", "below-left")), managed + "HelmRelease"},
		"of a generated one":        {resource(secret, ofArgoCD("generated")), managed + "Application"},
		"definitions in a cycle":    {resource(secret, ofFlux("kustomize", "a")), managed + "Kustomization"},
		"suspended Kustomization":   {resource(secret, ofFlux("kustomize", "paused")), belongs + "Kustomization"},
		"suspended HelmRelease":     {resource(secret, ofFlux("helm", "paused")), belongs + "HelmRelease"},
		"suspended Application":     {resource(secret, ofArgoCD("paused")), belongs + "Application"},
		"tracked by label":          {byLabel("argocd-controller"), belongs + "Application"},
		"the same label from Helm":  {byLabel("helm"), unknown},
		"below a suspended one":     {resource(secret, ofFlux("helm", "below-paused")), belongs + "Kustomization"},
		"not pruned by Flux":        {resource(secret, ofFlux("kustomize", "rendered")), removed},
		"not pruned by Argo CD":     {resource(secret, ofArgoCD("rendered")), removed},
		"not pruned, and edited":    {resource(secret, ofArgoCD("rendered"), by("argocd-server", someData)), unknown},
		"of an Argo CD elsewhere":   {resource(secret, ofArgoCD("other")), unknown},
		"a copy with labels of one": {resource(secret, ofFlux("kustomize", "rendered"), by("kubectl-create", someData)), unknown},
	} {
		if got := judgedWithTools(slices.Insert(slices.Clone(cluster), 0, test.live)...); !strings.HasPrefix(got, test.want) {
			t.Errorf("%s: %q, want %q", name, got, test.want)
		}
	}
}

func TestWhatFluxAndArgoCDCreateForThemselves(t *testing.T) {
	const (
		project   = argo + "AppProject argocd/default"
		redis     = "v1 Secret argocd/argocd-redis"
		chart     = "source.toolkit.fluxcd.io/v1 HelmChart flux-system/shop-db"
		job       = "batch/v1 Job shop/smoke-7b8c749-postsync-1798729880"
		generated = argo + "Application argocd/generated"
		synced    = `{"f:operation":{"f:sync":{}},"f:status":{"f:operationState":{}},"f:metadata":{"f:annotations":{".":{}}}}`
	)
	server, hook := by("argocd-server", someSpec), annotation("argocd.argoproj.io/hook", "PostSync")
	for _, s := range []situation{
		it("password of Redis", redis, loss.Derived, by("argocd", someData)),
		it("password of Redis by hand", redis, loss.Lost, by("kubectl-create", someData)),
		it("password of Redis, edited", redis, loss.Lost, by("argocd", someData), by("kubectl-edit", someData)),
		it("default project", project, loss.Derived, server, generation(1)),
		it("default project, changed in Argo CD", project, loss.Lost, server, generation(2)),
		it("default project, labeled in Argo CD", project, loss.Lost, server, generation(1), label("team", "a")),
		it("default project by hand", project, loss.Lost, by("kubectl-create", someSpec), generation(1)),
		it("another project", argo+"AppProject argocd/team", loss.Lost, server, generation(1)),
		it("hook of a sync", job, loss.Derived, hook, by("argocd-controller", someSpec)),
		it("copy of a hook", job, loss.Lost, hook, by("kubectl-create", someSpec)),
		it("hook of an upgrade", job, loss.Derived, annotation("helm.sh/hook", "pre-upgrade"), by("helm-controller", someSpec)),
		it("chart of a HelmRelease", chart, loss.Derived, byAt("helm-controller", "Apply", yesterday, someSpec)),
		it("chart by hand", chart, loss.Lost, by("kubectl-create", someSpec)),
		it("generated, and synced in Argo CD", generated, loss.Derived, owner("ApplicationSet", true), by("argocd-server", synced)),
		it("generated, and changed in Argo CD", generated, loss.Lost, owner("ApplicationSet", true), server),
	} {
		if got := judgedWithTools(s.live); !strings.HasPrefix(got, string(s.want)+":") {
			t.Errorf("%s: %q, want %s", s.name, got, s.want)
		}
	}
}
