package lint

import (
	"fmt"

	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/refloat-dev/refloat/internal/nested"
)

// backend is a Service and the workloads behind it.
type backend struct {
	service   *item
	namespace string
	workloads []*workload
}

// backendOf resolves a reference to a Service. The text describes the problem. It is empty if
// there is none or if it is unknown.
func (c *checker) backendOf(ref map[string]any) (backend, string) {
	namespace, name := nested.String(ref, "namespace"), nested.String(ref, "name")
	b := backend{namespace: namespace, service: c.find(serviceKind, namespace, name)}
	if name == "" || namespace == "" {
		return b, ""
	}
	if b.service == nil {
		return b, fmt.Sprintf("Service %s/%s, which is missing", namespace, name)
	}
	b.workloads = c.behind(b.service)
	if len(b.workloads) == 0 && !c.selfMade(b.service) && c.podMaker(namespace) == nil {
		return b, fmt.Sprintf("Service %s/%s, which selects no pods", namespace, name)
	}
	return b, ""
}

// apiServices finds APIServices without a backend.
func (c *checker) apiServices() {
	for _, it := range c.byKind[apiServiceKind] {
		ref := nested.Map(it.spec, "service")
		if ref == nil {
			continue
		}
		if b, problem := c.backendOf(ref); problem != "" {
			c.report(it, finding{rule: "apiservice-without-backend", by: c.unless(b),
				message: fmt.Sprintf("%s is answered through %s", it.id, problem)})
		}
	}
}

// unless returns the objects that were not rendered and could contain the missing backend.
func (c *checker) unless(b backend) []*item {
	if b.service != nil {
		return nil
	}
	return c.brings(b.namespace)
}

// conversions finds CustomResourceDefinitions whose conversion webhook has no backend. Objects
// that are not written in the storage version cannot be read then.
func (c *checker) conversions() {
	for _, it := range c.byKind[definitionKind] {
		if nested.String(it.spec, "conversion", "strategy") != "Webhook" {
			continue
		}
		ref := nested.Map(it.spec, "conversion", "webhook", "clientConfig", "service")
		if b, problem := c.backendOf(ref); ref != nil && problem != "" {
			c.report(it, finding{rule: "conversion-without-backend", by: c.unless(b),
				message: fmt.Sprintf("%s is converted between versions through %s", it.id, problem)})
		}
	}
}

var webhookKinds = []schema.GroupKind{mutatingKind, validatingKind}
