package lint

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/refloat-dev/refloat/internal/nested"
	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/gitops/flux"
	"github.com/refloat-dev/refloat/manifests/index"
	"github.com/refloat-dev/refloat/manifests/kinds/builtin"
	"github.com/refloat-dev/refloat/manifests/kinds/openshift"
	"github.com/refloat-dev/refloat/manifests/kinds/removals"
	"github.com/refloat-dev/refloat/manifests/render/envsubst"
)

// unknownKinds checks that the API server knows the kind and version of each object.
func unknownKinds(c *checker) {
	all := groups{}
	for _, it := range c.Items {
		if f, ok := kindProblem(c, it); ok {
			f.subject = cmp.Or(f.subject, it.GVK.GroupVersion().String()+" "+it.ID.Kind)
			all.add(it, f)
		}
	}
	all.report(c)
	if _, supported := builtin.Minor(c.release.String()); !supported {
		c.remarks = append(c.remarks, Remark{"release", fmt.Sprintf("Refloat has the kinds and fields of Kubernetes 1.%d to 1.%d, "+
			"so it did not look for unknown fields of %s.", builtin.Oldest, builtin.Newest, c.release)})
	}
}

// kindProblem returns the problem with the kind, version or scope of an object.
func kindProblem(c *checker, it *item) (finding, bool) {
	gk, version := it.ID.GroupKind(), it.GVK.Version
	if r, ok := removalOf(c, it.GVK); ok && (c.release >= minor(r.In) || !hasVersion(it.GVK)) {
		return removedVersion(c, it, r), true
	}
	if namespaced, ok := c.known[gk]; ok {
		return scoped(it, namespaced)
	}
	if d, ok := c.Definition(gk); ok {
		if !slices.Contains(d.Served, version) {
			return finding{rule: "version-not-served", message: fmt.Sprintf("version %s of {} is not served: %s (%s) has %s",
				version, d.By.ID, d.By.Origin, cmp.Or(strings.Join(d.Served, ", "), "none"))}, true
		}
		return scoped(it, d.Namespaced)
	}
	if tool := c.uninstalled(gk); tool != nil {
		return tool.absent(), true
	}
	k := builtin.Lookup(gk)
	switch {
	case k == nil:
		return undefined(c, it)
	case !slices.Contains(k.Versions(c.in.Release), version):
		return finding{
			rule:    "version-not-served",
			message: fmt.Sprintf("version %s of {} is not served: %s", version, k.Served(c.in.Release, version)),
		}, true
	case text.ContainsAny(version, "alpha", "beta"):
		return finding{rule: "api-not-enabled", message: fmt.Sprintf("version %s of {} is disabled by default", version)}, true
	}
	return scoped(it, k.Namespaced)
}

// undefined returns the problem with a kind that has no CRD in the manifests.
func undefined(c *checker, it *item) (finding, bool) {
	switch gk, by := it.ID.GroupKind(), c.installer(it.ID.Group); {
	case c.Aggregated[it.GVK.GroupVersion()] != nil:
		return finding{}, false
	case flux.Owns(gk) && len(c.OfKind(index.FluxInstance)) > 0: // the Flux Operator installs it
		return finding{}, false
	case by != nil:
		return finding{rule: "missing-definition", severity: Warning, why: "This is a problem only if the CRD is not installed that way.",
			message: fmt.Sprintf("the CRD of {} is not in the repository; Refloat expects %s to install it", by.ID)}, true
	}
	if openshift.Own(it.ID.GroupKind()) {
		return finding{rule: "missing-definition", by: c.definedBy(it.ID.Group), message: "the kind of {} exists only on OpenShift",
			fix: "If the cluster runs OpenShift, add " + openshift.ClusterVersion.Group +
				"/ClusterVersion (cluster-scoped) to spec.knownKinds of a RecoveryPlan."}, true
	}
	// If a chart probably has the CRD, one finding for the kind is enough.
	by := c.definedBy(it.ID.Group)
	f := finding{rule: "missing-definition", by: by, message: "the CRD of {} is missing"}
	if by != nil {
		f.scope = allUnits
	}
	if w := c.crdSupplier(it.ID.Group); w != nil {
		f.caveat = w.ID.String() + " may create it"
	}
	return f, true
}

// hasVersion reports whether a supported release has this version of a built-in kind.
func hasVersion(gvk schema.GroupVersionKind) bool {
	k := builtin.Lookup(gvk.GroupKind())
	return k != nil && slices.Contains(k.Versions(""), gvk.Version)
}

func scoped(it *item, namespaced bool) (finding, bool) {
	switch {
	case namespaced && it.ID.Namespace == "":
		return finding{rule: "namespace-required", subject: "namespace", message: "no namespace is set for {}"}, true
	case !namespaced && it.ID.Namespace != "":
		return finding{
			rule:    "namespace-forbidden",
			subject: "namespace",
			message: "the kind of {} is cluster-scoped, but metadata.namespace is set",
		}, true
	}
	return finding{}, false
}

// removedVersion returns the finding for an API version that has been removed, or will be.
func removedVersion(c *checker, it *item, r removals.Row) finding {
	fix := fmt.Sprintf("Write it as %s.", r.Detail)
	if r.Detail == "" {
		fix = "Remove it; there is no replacement."
	}
	if c.release >= minor(r.In) {
		subject := fmt.Sprintf("apiVersion %s of {}", it.GVK.GroupVersion())
		f := finding{rule: "removed-api", fix: fix, caveat: releaseCaveat(c, minor(r.In))}
		return removedIn(c.release, minor(r.In), f, subject, "removed")
	}
	return finding{rule: "deprecated-api", fix: fix, message: fmt.Sprintf("apiVersion %s of {} will be removed in Kubernetes %s",
		it.GVK.GroupVersion(), minor(r.In))}
}

// missingNamespaces finds objects in namespaces that nothing creates.
func missingNamespaces(c *checker) {
	all := groups{}
	made := madeNamespaces(c)
	variable := envsubst.HasPlaceholder(fmt.Sprint(made))
	for _, it := range c.Items {
		ns := it.ID.Namespace
		exists := ns == "" || builtin.Namespace(ns) || made[ns] || c.givenNamespace(ns)
		if exists || mayBeHome(c, it) || hasNoNamespaces(c, it) {
			continue
		}
		f := finding{rule: "missing-namespace", subject: ns, missing: manifests.ID{Kind: "Namespace", Name: ns},
			by: c.createdBy(ns, variable || envsubst.HasPlaceholder(ns)), message: fmt.Sprintf("Namespace %s of {} is missing", ns)}
		// Without the CRD, every object of an Application gets the namespace of its destination.
		if by := c.definitionOf(it); by != nil && by.Text("spec.destination.namespace") == ns && c.lacksKind(it.ID.GroupKind()) {
			f.scope, f.caveat = allUnits, "its kind is unknown, and may need none"
		}
		all.add(it, f)
	}
	all.report(c)
}

// hasNoNamespaces reports whether the kind of an object is known to be cluster-scoped. The API server then drops its namespace.
func hasNoNamespaces(c *checker, it *item) bool {
	f, _ := kindProblem(c, it)
	return f.rule == "namespace-forbidden"
}

// madeNamespaces returns the namespaces that are rendered, that come with a bootstrap Secret,
// or that Argo CD or Flux create for what they install.
func madeNamespaces(c *checker) map[string]bool {
	made := map[string]bool{}
	for _, it := range c.OfKind(index.Namespace) {
		made[it.ID.Name] = true
	}
	for secret := range c.bootstrapSecrets {
		made[secret.Namespace] = true
	}
	for _, it := range slices.Concat(c.OfKind(index.Application), unappliedItems(c.state)) {
		if contains(nested.Strings(it.Spec, "syncPolicy", "syncOptions"), "CreateNamespace=true") {
			made[nested.String(it.Spec, "destination", "namespace")] = true
		}
	}
	for _, it := range c.OfKind(index.HelmRelease) {
		if nested.Bool(it.Spec, "install", "createNamespace") {
			made[nested.String(it.Spec, "targetNamespace")] = true
		}
	}
	for _, it := range c.Items {
		if r := it.Facts().Release; r != nil && nested.Bool(it.Raw, r.CreateNamespace.Fields()...) {
			made[it.Text(r.Namespace)] = true
		}
	}
	return made
}
