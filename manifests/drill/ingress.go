package drill

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"github.com/refloat-dev/refloat/internal/nested"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/kinds"
)

// unserved is a class that no controller serves. Removing the class is not enough, because a
// managed control plane also serves objects without a class.
const unserved = "refloat-drill-none"

const cloudWhy = "the cloud would create a load balancer for it, or use the address of the real one"

// These lists are in the files of the products.
func cloudClasses(p *kinds.Product) []string     { return p.LoadBalancers.IngressClasses }
func cloudGateways(p *kinds.Product) []string    { return p.LoadBalancers.GatewayClasses }
func cloudControllers(p *kinds.Product) []string { return p.LoadBalancers.Controllers }
func cloudAnnotations(p *kinds.Product) []string { return p.LoadBalancers.Annotations }

const classAnnotation = "kubernetes.io/ingress.class"

func beginsWith(prefixes func(*kinds.Product) []string, s string) bool {
	return slices.ContainsFunc(kinds.Collect(prefixes), func(p string) bool { return strings.HasPrefix(s, p) })
}

// uncloud removes the annotations of cloud load balancers and reports whether there were any.
func uncloud(q *quarantine, i int) bool {
	found := false
	for _, key := range slices.Sorted(maps.Keys(nested.Map(q.objects[i].Object, "metadata", "annotations"))) {
		if beginsWith(cloudAnnotations, key) && q.drop(i, "metadata", "annotations", key) {
			q.record(i, "LoadBalancer", "loses "+key, cloudWhy)
			found = true
		}
	}
	return found
}

// ingress assigns an Ingress to the class unserved if a cloud provider would serve it.
func ingress(q *quarantine, i int) {
	o := q.objects[i].Object
	annotated, classed := nested.String(o, "metadata", "annotations", classAnnotation), nested.String(o, "spec", "ingressClassName")
	cloudy := uncloud(q, i)
	switch {
	case annotated == "" && classed == "":
		cloudy = cloudy || !q.defaultClass()
	default:
		cloudy = q.cloudClass(annotated) || q.cloudClass(classed)
	}
	if !cloudy {
		return
	}
	q.drop(i, "spec", "ingressClassName")
	q.annotate(i, classAnnotation, unserved)
	q.rules(i).HealthIgnored = true
	q.record(i, "LoadBalancer", "gets a class without a controller", cloudWhy)
}

// cloudClass reports whether a cloud provider serves an Ingress class. The controller decides
// if the class is in the manifests, otherwise the name.
func (q *quarantine) cloudClass(name string) bool {
	if at, ok := q.classAt("networking.k8s.io", "IngressClass", name); ok {
		return beginsWith(cloudControllers, nested.String(q.objects[at].Object, "spec", "controller"))
	}
	return slices.Contains(kinds.Collect(cloudClasses), name)
}

// defaultClass reports whether the manifests have a default IngressClass that no cloud provider
// serves. If there is none, the control plane chooses the class.
func (q *quarantine) defaultClass() bool {
	return slices.ContainsFunc(q.classes, func(i int) bool {
		o := q.objects[i]
		return o.GetKind() == "IngressClass" &&
			o.GetAnnotations()["ingressclass.kubernetes.io/is-default-class"] == "true" &&
			!q.cloudClass(o.GetName())
	})
}

func (q *quarantine) classAt(group, kind, name string) (int, bool) {
	for _, i := range q.classes {
		if id := q.objects[i].ID(); name != "" && id.Group == group && id.Kind == kind && id.Name == name {
			return i, true
		}
	}
	return 0, false
}

// gateway assigns a Gateway to the class unserved if a cloud provider would serve it.
func gateway(q *quarantine, i int) {
	uncloud(q, i)
	if q.cloudGateway(nested.String(q.objects[i].Object, "spec", "gatewayClassName")) && q.set(i, unserved, "spec", "gatewayClassName") {
		q.record(i, "LoadBalancer", "gets a class without a controller", cloudWhy)
	}
}

// cloudGateway reports whether a cloud provider serves a Gateway class.
func (q *quarantine) cloudGateway(class string) bool {
	if at, ok := q.classAt("gateway.networking.k8s.io", "GatewayClass", class); ok {
		return beginsWith(cloudControllers, nested.String(q.objects[at].Object, "spec", "controllerName"))
	}
	return beginsWith(cloudGateways, class)
}

// routes ignores the health of routes whose Gateway has the class unserved, because they are
// never accepted.
func (q *quarantine) routes() {
	for i, o := range q.objects {
		id := o.ID()
		if q.gone[i] || id.Group != "gateway.networking.k8s.io" || !strings.HasSuffix(id.Kind, "Route") {
			continue
		}
		for _, parent := range nested.Maps(o.Object, "spec", "parentRefs") {
			gateway := manifests.ID{
				Group:     id.Group,
				Kind:      "Gateway",
				Namespace: cmp.Or(nested.String(parent, "namespace"), id.Namespace),
				Name:      nested.String(parent, "name"),
			}
			if at, ok := q.index[gateway]; ok && nested.String(q.objects[at].Object, "spec", "gatewayClassName") == unserved {
				q.rules(i).HealthIgnored = true
				q.record(i, "LoadBalancer", "is not checked for health", gateway.String()+" has no controller")
				break
			}
		}
	}
}
