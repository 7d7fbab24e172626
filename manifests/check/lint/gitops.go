package lint

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/refloat-dev/refloat/internal/nested"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/gitops/flux"
	"github.com/refloat-dev/refloat/manifests/index"
	"github.com/refloat-dev/refloat/manifests/kinds"
)

const (
	sourceGroup       = "source.toolkit.fluxcd.io"
	sealedSecretsName = "sealed-secrets"
)

// projectReference adds the AppProject of an Application or an ApplicationSet. The installation of Argo CD may create it.
func projectReference(r reader) {
	name := cmp.Or(nested.String(r.from.Spec, "project"), nested.String(r.from.Spec, "template", "spec", "project"))
	if name != "default" && argoNamespace.MatchString(r.from.ID.Namespace) { // otherwise the project is in another namespace
		r.local(index.AppProject, name, "Argo CD syncs it only with", soft, func(ref *reference) { ref.declared, ref.guessed = true, true })
	}
}

// gitopsReferences adds the references of Flux objects.
func gitopsReferences(r reader) {
	if r.from.Is(flux.GeneratorKind) {
		for _, source := range nested.Maps(r.from.Spec, "sources") {
			r.source(source)
		}
	}
	if !strings.HasSuffix(r.from.ID.Group, ".toolkit.fluxcd.io") {
		return
	}
	spec := r.from.Spec
	// Since v1beta3, a Provider has no status, so nothing waits for its Secrets. Without them, it only sends no alerts.
	static := r.from.ID.Kind == "Provider" && r.from.GVK.Version != "v1beta1" && r.from.GVK.Version != "v1beta2"
	connects := func(ref *reference) { ref.running, ref.soft = true, static }
	r.source(nested.Map(spec, "sourceRef"))
	r.source(nested.Map(spec, "chartRef"))
	r.source(nested.Map(spec, "chart", "spec", "sourceRef"))
	for _, source := range []map[string]any{spec, flux.InlineSource(r.from.Raw)} {
		for _, key := range []string{"secretRef", "certSecretRef", "proxySecretRef"} {
			r.local(index.Secret, nested.String(source, key, "name"), "it connects with", connects)
		}
		for _, key := range []string{"secretRef", "trustedRootSecretRef"} {
			r.local(index.Secret, nested.String(source, "verify", key, "name"), "it verifies signatures with", running)
		}
	}
	r.local(index.Secret, nested.String(spec, "kubeConfig", "secretRef", "name"), "it connects with", running)
	r.local(index.Secret, nested.String(spec, "decryption", "secretRef", "name"), "it decrypts with")
	for _, v := range append(nested.Maps(spec, "valuesFrom"), nested.Maps(spec, "postBuild", "substituteFrom")...) {
		gk := schema.GroupKind{Kind: nested.String(v, "kind")}
		if gk == index.Secret || gk == index.ConfigMap {
			r.local(gk, nested.String(v, "name"), "it takes values from", input, optionally(nested.Bool(v, "optional")))
		}
	}
	if r.from.Is(index.FluxKustomization) || r.from.Is(index.HelmRelease) {
		r.local(index.ServiceAccount, nested.String(spec, "serviceAccountName"), "it is applied as", running)
	}
}

func (r reader) source(ref map[string]any) {
	kind := nested.String(ref, "kind")
	group, _, _ := strings.Cut(cmp.Or(nested.String(ref, "apiVersion"), sourceGroup), "/")
	if kind != "" && group == sourceGroup {
		sourceNamespace := cmp.Or(nested.String(ref, "namespace"), r.from.ID.Namespace)
		r.add(schema.GroupKind{Group: group, Kind: kind}, sourceNamespace, nested.String(ref, "name"), "its source is")
	}
}

// fluxDependencies returns the objects in dependsOn of a Flux object.
func fluxDependencies(it *item) []manifests.ID {
	if !flux.Defines(it.ID.GroupKind()) {
		return nil
	}
	return flux.DependsOn(it.Object)
}

// missingControllers reports operators that no workload runs although their kinds are defined and
// used.
func missingControllers(c *checker) {
	for _, op := range kinds.Controllers() {
		if !op.Required {
			continue
		}
		used := where(c.Items, func(it *item) bool {
			_, defined := c.Definition(it.ID.GroupKind())
			return defined && op.Handles.Match(it.ID.GroupKind())
		})
		if len(used) > 0 && !slices.ContainsFunc(c.workloads, func(w *workload) bool { return runs(w, op) }) {
			c.reportAll(used, finding{rule: "missing-controller", subject: op.Name, by: c.brings("", waitingFor(c, used)...),
				message: fmt.Sprintf("%s is missing, which {} needs", op.Name)})
		}
	}
}
