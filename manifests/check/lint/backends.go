package lint

import (
	"fmt"
	"slices"

	"github.com/refloat-dev/refloat/internal/nested"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/index"
)

// backend is a Service and the workloads behind it.
type backend struct {
	service   *item
	namespace string
	workloads []*workload
}

// backendOf resolves a reference to a Service. The text describes the problem. It is empty if
// there is none or if it is unknown.
func backendOf(c *checker, ref map[string]any) (backend, string) {
	namespace, name := nested.String(ref, "namespace"), nested.String(ref, "name")
	service, behind := c.Backend(ref)
	b := backend{namespace: namespace, service: service}
	if name == "" || namespace == "" {
		return b, ""
	}
	if b.service == nil {
		return b, fmt.Sprintf("Service %s/%s, which is missing", namespace, name)
	}
	b.workloads = slices.DeleteFunc(behind, func(w *workload) bool { return !plainPods(w.Item) })
	if len(b.workloads) == 0 && !c.selfMade(b.service) && c.podMaker(namespace) == nil {
		return b, fmt.Sprintf("Service %s/%s, which selects no pods", namespace, name)
	}
	return b, ""
}

// report adds a finding about the problem of a backend, with what could remove it.
func (b backend) report(c *checker, it *item, f finding) {
	if b.service == nil {
		f.by = c.brings(b.namespace)
	} else {
		f.caveat = mayLabelPods(c, b)
	}
	c.report(it, f)
}

// apiServices finds APIServices without a backend.
func apiServices(c *checker) {
	for _, it := range c.OfKind(index.APIService) {
		if b, problem := backendOf(c, nested.Map(it.Spec, "service")); problem != "" {
			b.report(c, it, finding{rule: "apiservice-without-backend", message: "{} is answered through " + problem})
		}
	}
}

// mayLabelPods returns a caveat for a Service that selects no pods if a role beside it allows to change pods; otherwise "".
func mayLabelPods(c *checker, b backend) string {
	if !selectsUnusedLabel(c, b.service) {
		return ""
	}
	for _, role := range c.OfKind(index.Role, index.ClusterRole) {
		writesPods := func(r map[string]any) bool { return contains(nested.Strings(r, "resources"), "pods") }
		if role.Origin.Unit == b.service.Origin.Unit && slices.ContainsFunc(role.WriteRules(), writesPods) {
			return "a program with " + role.ID.String() + " may label its pods when it runs"
		}
	}
	return ""
}

// selectsUnusedLabel reports whether a Service selects by a label that no workload in its namespace has. A label that they have
// with another value is a mistake in the manifests.
func selectsUnusedLabel(c *checker, service *item) bool {
	workloads := c.inNamespace[service.ID.Namespace]
	for key := range nested.StringMap(service.Spec, "selector") {
		if !slices.ContainsFunc(workloads, func(w *workload) bool { return w.PodLabels.Has(key) }) {
			return len(workloads) > 0
		}
	}
	return false
}

// conversions finds CustomResourceDefinitions whose conversion webhook has no backend. Objects
// that are not written in the storage version cannot be read then.
func conversions(c *checker) {
	for _, it := range c.OfKind(index.CRD) {
		if nested.String(it.Spec, "conversion", "strategy") != "Webhook" {
			continue
		}
		ref := nested.Map(it.Spec, "conversion", "webhook", "clientConfig", "service")
		if b, problem := backendOf(c, ref); problem != "" {
			f := finding{rule: "conversion-without-backend", subject: problem, message: "{} is converted between versions through " + problem}
			crd := manifests.ReadCRD(it.Raw)
			if !slices.ContainsFunc(c.OfKind(crd.Kind), func(o *item) bool { return o.GVK.Version != crd.Storage }) {
				f.severity = Warning // the API server calls the webhook only for another version
			}
			b.report(c, it, f)
		}
	}
}
