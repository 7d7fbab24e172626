package lint

import (
	"cmp"
	"fmt"
	"maps"
	"slices"

	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/refloat-dev/refloat/internal/nested"
	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/index"
	"github.com/refloat-dev/refloat/manifests/kinds"
	"github.com/refloat-dev/refloat/manifests/kinds/builtin"
	workloads "github.com/refloat-dev/refloat/manifests/kinds/workload"
)

// expectation defines how a missing object of a kind is reported.
type expectation struct {
	rule string
	// soft is the severity if the referring object still runs without the missing one. Empty
	// means the severity of the rule.
	soft Severity
	// given reports whether every cluster has the object.
	given func(manifests.ID) bool
	// caveat reports whether some providers install an object with this name. This lowers the
	// severity.
	caveat func(manifests.ID) bool
}

func named(names ...string) func(manifests.ID) bool {
	return func(id manifests.ID) bool { return slices.Contains(names, id.Name) }
}

func prefixed(prefixes ...string) func(manifests.ID) bool {
	return func(id manifests.ID) bool { return text.HasAnyPrefix(id.Name, prefixes...) }
}

var expectations = map[schema.GroupKind]expectation{
	index.Secret:         {rule: "missing-secret", soft: Warning},
	index.ConfigMap:      {rule: "missing-configmap", soft: Warning},
	index.ServiceAccount: {rule: "missing-service-account", given: named("default")},
	index.Claim:          {rule: "missing-claim"},
	index.Role:           {rule: "missing-role", given: givenRole},
	index.ClusterRole: {rule: "missing-role",
		given: func(id manifests.ID) bool {
			return prefixed("system:", "kubeadm:")(id) || named("cluster-admin", "admin", "edit", "view")(id)
		}},
	index.PriorityClass: {rule: "missing-priority-class", given: named("system-cluster-critical", "system-node-critical")},
	index.RuntimeClass:  {rule: "missing-runtime-class", caveat: prefixed("crun", "gvisor", "kata", "nvidia", "runsc", "spin", "wasm")},
	index.StorageClass:  {rule: "missing-storage-class"},
	index.IngressClass:  {rule: "missing-ingress-class"},
	index.GatewayClass:  {rule: "missing-gateway-class", given: givenGatewayClass},

	{Group: "resource.k8s.io", Kind: "ResourceClaim"}:          {rule: "missing-claim"},
	{Group: "resource.k8s.io", Kind: "ResourceClaimTemplate"}:  {rule: "missing-claim"},
	{Group: "resource.k8s.io", Kind: "DeviceClass"}:            {rule: "missing-reference", caveat: prefixed("")},
	{Group: "certificates.k8s.io", Kind: "ClusterTrustBundle"}: {rule: "missing-reference", given: prefixed("kubernetes.io:")},
}

// givenGatewayClass reports whether a product creates the GatewayClass.
func givenGatewayClass(id manifests.ID) bool {
	return prefixed(kinds.Collect(func(p *kinds.Product) []string { return p.CreatesGatewayClasses })...)(id)
}

// isClusterDNS reports whether a workload is the DNS server that a cluster comes with.
func isClusterDNS(id manifests.ID) bool {
	return id.Namespace == "kube-system" && named("coredns", "kube-dns")(id)
}

// givenRole reports whether every cluster has the Role.
func givenRole(id manifests.ID) bool {
	return (id.Namespace == "kube-system" || id.Namespace == "kube-public") &&
		(prefixed("system:", "kubeadm:")(id) || id.Name == "extension-apiserver-authentication-reader")
}

// expect returns the expectation for the target of a reference, or false if it is not checked.
func expect(r reference) (expectation, bool) {
	gk := r.to.GroupKind()
	if e, ok := expectations[gk]; ok {
		return e, true
	}
	if gk.Group == sourceGroup {
		return expectation{rule: "missing-source"}, true
	}
	if _, workload := workloads.Path(gk); workload && !r.declared {
		return expectation{rule: "missing-scale-target", given: isClusterDNS}, true
	}
	return expectation{rule: "missing-reference"}, r.declared
}

// present reports whether the object will exist on the cluster. It comes from the repository,
// from the bootstrap Secrets or from a known controller.
func (s *state) present(id manifests.ID) bool {
	return s.target(id) != nil || s.bootstrapSecrets[id] || s.produced.has(id) || s.givenAccount(id)
}

func (s *state) satisfied(e expectation, id manifests.ID) bool {
	return s.present(id) || e.given != nil && e.given(id) || s.bindsWithoutClass(id) || lacksOnlyNamespace(s, id)
}

// lacksOnlyNamespace reports whether a custom resource is rendered without its namespace. That has its own finding.
func lacksOnlyNamespace(s *state, id manifests.ID) bool {
	d, defined := s.Definition(id.GroupKind())
	return defined && d.Namespaced && s.Find(id.GroupKind(), "", id.Name) != nil
}

// bindsWithoutClass reports whether the repository has enough volumes for the claims of a StorageClass. A claim binds
// to a volume with the same class name, also if no such class exists.
func (s *state) bindsWithoutClass(class manifests.ID) bool {
	if class.GroupKind() != index.StorageClass {
		return false
	}
	ofClass := func(claim map[string]any) bool {
		name, _ := builtin.ClaimClass(claim)
		return name == class.Name
	}
	spare := int64(len(where(s.OfKind(index.Volume), func(it *item) bool { return ofClass(it.Raw) })))
	hasVolumes := spare > 0
	for _, claim := range s.claims() {
		if ofClass(claim.raw) {
			spare -= nested.Int(claim.of.Spec, 1, "replicas")
		}
	}
	return hasVolumes && spare >= 0
}

// missingReferences reports references to missing objects.
func missingReferences(c *checker) {
	needing := map[manifests.ID][]*item{}
	for _, r := range c.refs {
		needing[r.to] = append(needing[r.to], r.from)
	}
	for _, r := range c.refs {
		if r.from.ID.Group == sourceGroup { // what comes from a source cannot have the credentials for it
			needing[r.to] = append(needing[r.to], needing[r.from.ID]...)
		}
	}
	for _, r := range c.refs {
		e, ok := expect(r)
		if !ok || r.optional || r.key != "" || unasked(c, r) || c.satisfied(e, r.to) {
			continue
		}
		by := c.brings(r.to.Namespace, append(c.cannotContain(r.to), needing[r.to]...)...)
		f := finding{
			rule:    e.rule,
			subject: r.to.String(),
			missing: r.to,
			by:      likeliest(by, r.to.Name),
			message: fmt.Sprintf("%s %s, which is missing", r.how, r.to),
		}
		f.caveat, f.gap = whyMayExist(c, e, r)
		if r.soft {
			f.severity = e.soft
		}
		if r.guessed && f.severity == "" {
			f.severity = Warning
		}
		if nothingReads(c, r) {
			f.severity, f.why = Warning, "Nothing here installs the operator that reads the annotation, so a new cluster ignores it."
		}
		if r.to.Kind == "Secret" {
			f.fix = fmt.Sprintf("Add %s/%s to spec.bootstrapSecrets of a RecoveryPlan or to --bootstrap-file, "+
				"or add a SealedSecret, ExternalSecret or Certificate that creates it.", r.to.Namespace, r.to.Name)
		}
		if f.caveat != "" && len(f.by) == 0 {
			f.why = "This is a problem only if a new cluster does not get it that way."
			f.fix = "None if it does. Otherwise: " + cmp.Or(f.fix, rule(f.rule).Fix)
		}
		c.report(r.from, f)
	}
}

// nothingReads reports whether a reference is in an annotation of an Ingress, for an operator that the cluster does not get.
// That costs as much as a missing TLS Secret, unless pods need the Secret too.
func nothingReads(c *checker, r reference) bool {
	if !r.from.Is(index.Ingress) || !r.declared || !c.lacksKind(r.to.GroupKind()) {
		return false
	}
	return !slices.ContainsFunc(nested.Maps(r.from.Spec, "tls"), func(tls map[string]any) bool {
		secret := r.from.Beside(index.Secret, nested.String(tls, "secretName"))
		return slices.ContainsFunc(c.refs, func(other reference) bool { return other.to == secret && other.holdsPods() })
	})
}

// whyMayExist returns why a missing object may exist anyway, and the gap that remains if it is no error. Both can be empty.
func whyMayExist(c *checker, e expectation, r reference) (why, gap string) {
	hasClass := func(p kinds.Platform) bool { return contains(p.StorageClasses, r.to.Name) }
	isClass := r.to.GroupKind() == index.StorageClass
	switch {
	case e.caveat != nil && e.caveat(r.to), isClass && slices.ContainsFunc(platforms(c), hasClass):
		return "some providers install it", ""
	case c.mayComeWithOpenShift(r.to):
		return "OpenShift or an operator may create it", ""
	}
	if w := c.supplier(r.to, signOf(r.to)); w != nil && runsBefore(w, r.from) && c.definitionOf(w.Item) != r.from {
		return w.ID.String() + " may create it", ""
	}
	if by := c.mayCreate(r); by != nil {
		if awaited := r.holdsPods() || r.declared; awaited && !c.likelyCreates(by, r) {
			gap = mayNotStart
		}
		return by.ID.String() + " may create it", gap
	}
	if job := manualJob(c, r); job.Name != "" {
		return job.String() + " may create it when a user syncs the Application", ""
	}
	switch {
	case isClass && c.in.Assume != nil: // the provider is unknown, and no list has the classes of all
		return "the provider may install it", mayNotStart
	case r.to.GroupKind() == index.AppProject:
		return "", "Argo CD needs an AppProject that is not in the repository"
	case r.soft && r.holdsPods(): // the soft references of pods are their pull Secrets
		return "", "pods with private images do not start until you create {}"
	case r.soft && c.feedsSecrets(r): // no error, because the first credential is often created with the cluster
		return "", "other Secrets are missing until you create {}"
	}
	return "", ""
}

// missingKeys reports references to missing keys of rendered Secrets and ConfigMaps.
func missingKeys(c *checker) {
	for _, r := range c.refs {
		target := c.target(r.to)
		if r.key == "" || r.optional || target == nil || c.bootstrapSecrets[r.to] || filled(c, target) {
			continue
		}
		if !slices.Contains(dataKeys(target), r.key) && !c.produced.adds(r.to, r.key) {
			f := finding{rule: "missing-key", subject: r.to.String() + " " + r.key, missing: r.to, by: unreadBases(c, target),
				message: fmt.Sprintf("%s key %s of %s (%s), which has no such key", r.how, r.key, target.ID, target.Origin)}
			if r.guessed {
				f.severity = Warning
			}
			if w := c.creatorBeside(r); w != nil && w.Is(index.Job) {
				f.caveat, f.gap = w.ID.String()+" may add it", mayNotStart
			}
			c.report(r.from, f)
		}
	}
}

// dataKeys returns the keys of a Secret or ConfigMap.
func dataKeys(it *item) (names []string) {
	for _, part := range []string{"data", "stringData", "binaryData"} {
		names = slices.AppendSeq(names, maps.Keys(nested.Map(it.Raw, part)))
	}
	return names
}

// filled reports whether a controller may add keys to a rendered Secret or ConfigMap.
func filled(c *checker, it *item) bool {
	if len(dataKeys(it)) == 0 && len(it.Annotations)+len(it.Labels) > 0 {
		return true
	}
	for key := range it.Annotations {
		if text.ContainsAny(key, "secret-generator", "inject") {
			return true
		}
	}
	return nested.String(it.Raw, "type") == "kubernetes.io/service-account-token" || c.produced.has(it.ID)
}

// defaultStorage reports claims that use the default StorageClass if the repository does not
// define one.
func defaultStorage(c *checker) {
	if classOf(c, nil) != nil { // the class of a claim that names none
		return
	}
	var claims []*item
	for _, claim := range c.claims() {
		if _, given := builtin.ClaimClass(claim.raw); !given && nested.String(claim.raw, "spec", "volumeName") == "" {
			claims = append(claims, claim.of)
		}
	}
	if c.brings("") == nil {
		c.reportAll(slices.Compact(claims), finding{rule: "default-storage-class", message: "{} needs a default StorageClass, which is missing"})
	}
}
