package order

import "k8s.io/apimachinery/pkg/runtime/schema"

// hard adds the edges that the API requires: a kind must be served before its objects are
// written, and a namespace must exist before its objects.
func hard(s *set, g *draft) {
	for i, it := range s.Items {
		if it.ID.Namespace != "" {
			if ns := s.namespace(it.ID.Namespace); ns >= 0 {
				g.need(i, ns, Applied, Hard, "namespace")
			}
		}
		definedBy(s, g, i, it.ID.GroupKind())
	}
	safeUpgrades(s, g)
}

func definedBy(s *set, g *draft, i int, gk schema.GroupKind) {
	api := s.Aggregated[s.Items[i].GVK.GroupVersion()]
	switch d, defined := s.Definition(gk); {
	case defined && d.Generated:
		g.need(i, d.By.At, Ready, Hard, "CRD created by an operator")
	case defined && d.By.At != i:
		g.need(i, d.By.At, Served, Hard, "CRD")
	case api != nil && s.Resource(gk) == "":
		g.need(i, api.At, Ready, Hard, "aggregated API")
	}
}
