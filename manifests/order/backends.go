package order

import (
	"fmt"

	"github.com/refloat-dev/refloat/internal/nested"
	"github.com/refloat-dev/refloat/manifests/index"
)

// backends makes webhook configurations and APIServices wait for their backends.
func backends(s *set, g *draft) {
	for _, it := range s.OfKind(index.MutatingWebhooks, index.ValidatingWebhooks, index.APIService) {
		for _, ref := range it.Services() {
			service, behind := s.Backend(ref)
			if service == nil {
				continue
			}
			g.prefer(it.At, service.At, Applied, backend, "backend Service")
			for _, w := range behind {
				g.prefer(it.At, w.At, Ready, backend, "backend of "+service.ID.String())
			}
		}
	}
}

// conversions makes an object wait for the conversion webhook if it is not written in the
// storage version. The CustomResourceDefinition itself cannot wait, because the operator behind
// the webhook usually needs it to start.
func conversions(s *set, g *draft) {
	for _, d := range s.CRDs {
		_, behind := s.Backend(nested.Map(d.By.Spec, "conversion", "webhook", "clientConfig", "service"))
		for _, it := range s.OfKind(d.Kind) {
			if version := it.GVK.Version; version != d.Storage {
				for _, w := range behind {
					g.prefer(it.At, w.At, Ready, conversion, fmt.Sprintf("conversion from version %s to %s", version, d.Storage))
				}
			}
		}
	}
}
