package drill

import (
	"fmt"
	"strings"

	"github.com/refloat-dev/refloat/internal/nested"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/index"
)

// backends contains the Services that the API server of a drill must not call.
type backends struct {
	*draft
	// dead has a stopped workload for each Service without pods.
	dead map[manifests.ID]string
	// away are outside of the cluster.
	away map[manifests.ID]bool
}

// disconnect removes webhooks and APIServices whose backend is stopped, because they would block
// all writes. It also removes webhooks outside of the cluster. Network policies do not block
// these, because the API server calls them.
func (b *backends) disconnect() {
	for i, o := range b.objects {
		id := o.ID()
		if b.gone[i] || b.o.Keeps(id) {
			continue
		}
		switch id.GroupKind() {
		case index.ValidatingWebhooks,
			index.MutatingWebhooks:
			b.webhooks(i)
		case index.APIService:
			service := serviceAt(o.Object, "spec", "service")
			if by := b.dead[service]; by != "" {
				b.omit(i, "Webhook", by+" is its backend and is stopped")
			} else if b.away[service] {
				b.omit(i, "Webhook", service.String()+" is its backend and is outside the cluster")
			}
		case index.CRD:
			b.conversion(i)
		}
	}
}

// conversion disables the conversion webhook of a custom kind if its backend is stopped or
// outside of the cluster.
func (b *backends) conversion(i int) {
	client := nested.Map(b.objects[i].Object, "spec", "conversion", "webhook", "clientConfig")
	service := serviceAt(client, "service")
	why := ""
	switch {
	case nested.String(client, "url") != "" || b.away[service]:
		why = "its webhook is outside the cluster"
	case b.dead[service] != "":
		why = b.dead[service] + " serves its webhook and is stopped"
	default:
		return
	}
	b.set(i, map[string]any{"strategy": "None"}, "spec", "conversion")
	b.record(i, "Webhook", "has no conversion webhook", why)
}

// webhooks removes such webhooks from a webhook configuration.
func (b *backends) webhooks(i int) {
	var kept []any
	var why []string
	all, _ := b.objects[i].Object["webhooks"].([]any)
	for _, entry := range all {
		hook, _ := entry.(map[string]any)
		service := serviceAt(hook, "clientConfig", "service")
		switch by := b.dead[service]; {
		case nested.String(hook, "clientConfig", "url") != "" || b.away[service]:
			why = append(why, nested.String(hook, "name")+" is outside the cluster")
		case by != "":
			why = append(why, fmt.Sprintf("%s needs %s, which is stopped", nested.String(hook, "name"), by))
		default:
			kept = append(kept, entry)
		}
	}
	switch {
	case len(why) == 0:
	case len(kept) == 0:
		b.omit(i, "Webhook", strings.Join(why, "; "))
	default:
		b.set(i, kept, "webhooks")
		b.record(i, "Webhook", fmt.Sprintf("loses %d of %d webhooks", len(why), len(all)), strings.Join(why, "; "))
	}
}

// outsideServices returns the Services that point to a name or address instead of pods.
func outsideServices(d *draft) map[manifests.ID]bool {
	written := map[manifests.ID]bool{}
	for i, o := range d.objects {
		switch id := o.ID(); {
		case d.gone[i]:
		case id.GroupKind() == index.Endpoints:
			written[manifests.NewID(index.Service, id.Namespace, id.Name)] = true
		case id.GroupKind() == index.EndpointSlice:
			written[manifests.NewID(index.Service, id.Namespace, o.GetLabels()["kubernetes.io/service-name"])] = true
		}
	}
	away := map[manifests.ID]bool{}
	for _, o := range d.objects {
		id := o.ID()
		if id.GroupKind() != index.Service || d.o.Keeps(id) {
			continue
		}
		externalName := nested.String(o.Object, "spec", "type") == "ExternalName"
		away[id] = externalName || written[id] && len(nested.StringMap(o.Object, "spec", "selector")) == 0
	}
	return away
}

func serviceAt(m map[string]any, path ...string) manifests.ID {
	ref := nested.Map(m, path...)
	return manifests.NewID(index.Service, nested.String(ref, "namespace"), nested.String(ref, "name"))
}
