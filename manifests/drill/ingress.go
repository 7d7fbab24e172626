package drill

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"github.com/refloat-dev/refloat/internal/nested"
	"github.com/refloat-dev/refloat/manifests"
)

// unserved is a class that no controller serves. Removing the class is not enough, because a
// managed control plane also serves objects without a class.
const unserved = "refloat-drill-none"

const cloudWhy = "the cloud would create a load balancer for it, or use the address of the real one"

// cloudClasses are Ingress classes of cloud providers. cloudControllers are prefixes of the
// controllers in IngressClasses and GatewayClasses.
var (
	cloudClasses = []string{
		"alb", "gce", "gce-internal", "azure-application-gateway", "azure/application-gateway", "azure-alb-external", "azure-alb-internal",
		"native-ic-ingress-class", "openstack", "qcloud", "nsx", "avi-lb", "tailscale", "ngrok", "cloudflare-tunnel",
	}
	cloudControllers = []string{
		"ingress.k8s.aws/", "eks.amazonaws.com/", "gateway.k8s.aws/", "application-networking.k8s.aws/", "networking.gke.io/", "k8s.io/ingress-gce",
		"azure/application-gateway", "alb.networking.azure.io/", "oci.oraclecloud.com/", "ingress.k8s.alibabacloud/", "gateway.k8s.alibabacloud/",
		"ako.vmware.com/", "tailscale.com/", "k8s.ngrok.com/",
	}
	// cloudGateways are prefixes of the Gateway classes that managed control planes provide.
	cloudGateways = []string{"gke-", "amazon-vpc-lattice", "aws-alb", "aws-nlb", "azure-alb-"}
	// cloudAnnotations are prefixes of annotations that configure cloud resources or addresses.
	cloudAnnotations = []string{
		"kubernetes.io/ingress.global-static-ip-name", "kubernetes.io/ingress.regional-static-ip-name", "networking.gke.io/", "ingress.gcp.kubernetes.io/",
		"alb.ingress.kubernetes.io/", "appgw.ingress.kubernetes.io/", "alb.networking.azure.io/", "cloud.google.com/neg",
	}
)

const classAnnotation = "kubernetes.io/ingress.class"

func beginsWith(prefixes []string, s string) bool {
	return slices.ContainsFunc(prefixes, func(p string) bool { return strings.HasPrefix(s, p) })
}

// uncloud removes these annotations and reports whether there were any.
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
	return slices.Contains(cloudClasses, name)
}

// defaultClass reports whether the manifests have a default IngressClass that no cloud provider
// serves. If there is none, the control plane chooses the class.
func (q *quarantine) defaultClass() bool {
	return slices.ContainsFunc(q.classes, func(i int) bool {
		o := q.objects[i]
		return o.GetKind() == "IngressClass" && o.GetAnnotations()["ingressclass.kubernetes.io/is-default-class"] == "true" && !q.cloudClass(o.GetName())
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
			gateway := manifests.ID{Group: id.Group, Kind: "Gateway", Namespace: cmp.Or(nested.String(parent, "namespace"), id.Namespace), Name: nested.String(parent, "name")}
			if at, ok := q.index[gateway]; ok && nested.String(q.objects[at].Object, "spec", "gatewayClassName") == unserved {
				q.rules(i).HealthIgnored = true
				q.record(i, "LoadBalancer", "is not checked for health", gateway.String()+" has no controller")
				break
			}
		}
	}
}
