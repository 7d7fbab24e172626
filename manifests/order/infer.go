package order

import (
	"cmp"

	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/refloat-dev/refloat/internal/nested"
	"github.com/refloat-dev/refloat/manifests/index"
	"github.com/refloat-dev/refloat/manifests/kinds/builtin"
)

// infer adds the soft edges that follow from the fields of the objects. The rules are independent. Their order is that
// of the reasons in the output.
func infer(s *set, g *draft, declared *declaredOrder) {
	for _, w := range s.Workloads {
		podReferences(s, g, w)
	}
	for _, w := range s.Workloads {
		g.prefer(w.At, s.nodePoolOf(w), Applied, reference, "nodes")
	}
	nodesFirst(s, g, declared)
	startChecks(s, g)
	ownCRDs(s, g, declared)
	described(s, g)
	accounts(s, g)
	permissions(s, g)
	constraints(s, g)
	operators(s, g, declared)
	storage(s, g)
	restores(s, g)
	ingresses(s, g)
	serviceRanges(s, g)
	namespaceLimits(s, g)
	admissionPolicies(s, g)
	enginePolicies(s, g)
	backends(s, g)
	conversions(s, g)
	interceptions(s, g)
}

// described makes objects wait for those that the file of a product names.
func described(s *set, g *draft) {
	for i, it := range s.Items {
		for _, server := range s.serversOf(it) {
			g.prefer(i, server, Applied, reference, "its server")
		}
		for _, after := range it.Facts().After {
			for _, id := range after.IDs(it.Raw, it.ID.Namespace) {
				g.prefer(i, s.at(id, true), Ready, reference, after.How)
			}
		}
	}
}

// serversOf returns the Services and routes behind the addresses that an object needs.
func (s *set) serversOf(it *index.Item) (servers []int) {
	for _, path := range it.Facts().Servers {
		if id, certain := s.Hosts.Serving(index.HostOf(it.Text(path))); certain {
			servers = append(servers, s.at(id, true))
		}
	}
	return servers
}

// accounts makes ServiceAccounts wait for their image pull Secrets.
func accounts(s *set, g *draft) {
	for _, it := range s.OfKind(index.ServiceAccount) {
		for _, secret := range nested.Maps(it.Raw, "imagePullSecrets") {
			g.prefer(it.At, s.find(index.Secret, it.ID.Namespace, nested.String(secret, "name")), Applied, reference, "image pull Secret")
		}
	}
}

func storage(s *set, g *draft) {
	for _, it := range s.OfKind(index.Claim) {
		if class, _ := builtin.ClaimClass(it.Raw); class != "" {
			g.prefer(it.At, s.find(index.StorageClass, "", class), Applied, reference, "StorageClass")
		}
		for _, from := range []string{"dataSource", "dataSourceRef"} {
			kind := schema.GroupKind{Group: nested.String(it.Spec, from, "apiGroup"), Kind: nested.String(it.Spec, from, "kind")}
			sourceNamespace := cmp.Or(nested.String(it.Spec, from, "namespace"), it.ID.Namespace)
			g.prefer(it.At, s.find(kind, sourceNamespace, nested.String(it.Spec, from, "name")), Applied, reference, "data source")
		}
		if volume := nested.String(it.Spec, "volumeName"); volume != "" {
			g.prefer(it.At, s.find(index.Volume, "", volume), Applied, reference, "volume")
		}
	}
}

// serviceRanges makes Services wait for the ServiceCIDRs. The API server refuses a fixed address outside of its ranges.
func serviceRanges(s *set, g *draft) {
	for _, cidr := range s.OfKind(index.ServiceCIDR) {
		for _, it := range s.OfKind(index.Service) {
			if ip := nested.String(it.Spec, "clusterIP"); ip != "None" && (ip != "" || it.Spec["clusterIPs"] != nil) {
				g.prefer(it.At, cidr.At, Ready, reference, "range of addresses")
			}
		}
	}
}

func ingresses(s *set, g *draft) {
	for _, it := range s.OfKind(index.Ingress) {
		class := cmp.Or(nested.String(it.Spec, "ingressClassName"), it.Annotations["kubernetes.io/ingress.class"])
		if class != "" {
			g.prefer(it.At, s.find(index.IngressClass, "", class), Applied, reference, "IngressClass")
		}
	}
}
