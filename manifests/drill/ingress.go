package drill

import (
	"cmp"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/refloat-dev/refloat/internal/nested"
	"github.com/refloat-dev/refloat/internal/sortedmap"
	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/index"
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
	return text.HasAnyPrefix(s, kinds.Collect(prefixes)...)
}

// uncloud removes the annotations of cloud load balancers and reports whether there were any.
func uncloud(d *draft, i int) bool {
	found := false
	for key := range sortedmap.All(nested.Map(d.objects[i].Object, "metadata", "annotations")) {
		if beginsWith(cloudAnnotations, key) && d.drop(i, "metadata", "annotations", key) {
			d.record(i, "LoadBalancer", "loses "+key, cloudWhy)
			found = true
		}
	}
	return found
}

// ingress assigns an Ingress to the class unserved if a cloud provider would serve it.
func ingress(d *draft, i int) {
	o := d.objects[i].Object
	annotated, classed := nested.String(o, "metadata", "annotations", classAnnotation), nested.String(o, "spec", "ingressClassName")
	cloudy := uncloud(d, i)
	switch {
	case annotated == "" && classed == "":
		cloudy = cloudy || !defaultClass(d)
	default:
		cloudy = cloudClass(d, annotated) || cloudClass(d, classed)
	}
	if !cloudy {
		return
	}
	d.drop(i, "spec", "ingressClassName")
	d.annotate(i, classAnnotation, unserved)
	d.rules(i).HealthIgnored = true
	d.record(i, "LoadBalancer", "gets a class without a controller", cloudWhy)
}

// cloudClass reports whether a cloud provider serves an Ingress class. The controller decides
// if the class is in the manifests, otherwise the name.
func cloudClass(d *draft, name string) bool {
	if at, ok := classAt(d, index.IngressClass, name); ok {
		return beginsWith(cloudControllers, nested.String(d.objects[at].Object, "spec", "controller"))
	}
	return slices.Contains(kinds.Collect(cloudClasses), name)
}

// defaultClass reports whether the manifests have a default IngressClass that no cloud provider
// serves. If there is none, the control plane chooses the class.
func defaultClass(d *draft) bool {
	return slices.ContainsFunc(d.given.OfKind(index.IngressClass), func(class *index.Item) bool {
		return class.Annotations["ingressclass.kubernetes.io/is-default-class"] == "true" && !cloudClass(d, class.ID.Name)
	})
}

// classAt ignores the namespace, because kustomize can give one to a class.
func classAt(d *draft, gk schema.GroupKind, name string) (int, bool) {
	for _, class := range d.given.OfKind(gk) {
		if name != "" && class.ID.Name == name {
			return class.At, true
		}
	}
	return 0, false
}

// gateway assigns a Gateway to the class unserved if a cloud provider would serve it.
func gateway(d *draft, i int) {
	uncloud(d, i)
	if cloudGateway(d, nested.String(d.objects[i].Object, "spec", "gatewayClassName")) && d.set(i, unserved, "spec", "gatewayClassName") {
		d.record(i, "LoadBalancer", "gets a class without a controller", cloudWhy)
	}
}

// cloudGateway reports whether a cloud provider serves a Gateway class.
func cloudGateway(d *draft, class string) bool {
	if at, ok := classAt(d, index.GatewayClass, class); ok {
		return beginsWith(cloudControllers, nested.String(d.objects[at].Object, "spec", "controllerName"))
	}
	return beginsWith(cloudGateways, class)
}

// routes ignores the health of routes whose Gateway has the class unserved, because they are
// never accepted.
func routes(d *draft) {
	for i, o := range d.objects {
		id := o.ID()
		if d.gone[i] || id.Group != "gateway.networking.k8s.io" || !strings.HasSuffix(id.Kind, "Route") {
			continue
		}
		for _, parent := range nested.Maps(o.Object, "spec", "parentRefs") {
			gateway := manifests.ID{
				Group:     id.Group,
				Kind:      "Gateway",
				Namespace: cmp.Or(nested.String(parent, "namespace"), id.Namespace),
				Name:      nested.String(parent, "name"),
			}
			if at, ok := d.given.Position(gateway); ok && nested.String(d.objects[at].Object, "spec", "gatewayClassName") == unserved {
				d.rules(i).HealthIgnored = true
				d.record(i, "LoadBalancer", "is not checked for health", gateway.String()+" has no controller")
				break
			}
		}
	}
}
