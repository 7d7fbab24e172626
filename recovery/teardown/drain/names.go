package drain

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/internal/nested"
	"github.com/refloat-dev/refloat/manifests/kinds"
)

// unconfirmed is why a DNS name is listed although its object is gone.
const unconfirmed = "not confirmed: no controller that deletes DNS records had the time to do so"

// dnsMargin is the time for a controller to write to its zone.
const dnsMargin = 10 * time.Second

// publisher is a controller that writes DNS records.
type publisher struct {
	Ref
	// interval is the longest time until it deletes the record of a deleted object; 0 if it does not.
	interval time.Duration
}

func publishers(c Contents) (all []publisher) {
	for i := range c.Deployments {
		d := &c.Deployments[i]
		template, _ := runtime.DefaultUnstructuredConverter.ToUnstructured(&d.Spec.Template) // it is valid
		controller, container := kinds.PublisherIn(map[string]any{"spec": map[string]any{"template": template}})
		if controller == nil {
			continue
		}
		p := publisher{Ref: refTo(kindDeployment, d)}
		if d.Status.ReadyReplicas > 0 && controller.DNS.Policy.In(container) == controller.DNS.Deletes {
			p.interval, _ = time.ParseDuration(controller.DNS.Interval.In(container)) // with an invalid one, it does not start
		}
		all = append(all, p)
	}
	return all
}

// routeKinds returns the served routes of the Gateway API that have host names.
func routeKinds(lists []*metav1.APIResourceList) (all []schema.GroupVersionResource) {
	for _, list := range lists {
		gv, _ := schema.ParseGroupVersion(list.GroupVersion) // an invalid one has no group
		for _, r := range list.APIResources {
			if gv.Group == gateways.Group && !strings.Contains(r.Name, "/") && kinds.Of(gv.WithKind(r.Kind).GroupKind()).Hosts != "" {
				all = append(all, gv.WithResource(r.Name))
			}
		}
	}
	return all
}

// readRoutes notes the host names of routes. Their records point at a Gateway and go with it, so routes are not deleted.
func (c Client) readRoutes(ctx context.Context, out *Contents, resources []schema.GroupVersionResource) error {
	if len(out.Gateways) == 0 || len(publishers(*out)) == 0 {
		return nil
	}
	var routes []unstructured.Unstructured
	for _, r := range resources {
		if _, err := into(&routes, c.Dynamic.Resource(r).List, unstructuredItems)(ctx); err != nil {
			out.unread = append(out.unread, Entry{
				Kind:   DNSName,
				ID:     "every name of " + r.Resource,
				Object: "CustomResourceDefinition " + r.GroupResource().String(),
				Why:    "its objects could not be listed: " + reasonOf(err),
			})
		}
	}
	out.routed = map[string][]string{}
	for _, route := range routes {
		hosts := kinds.Of(route.GroupVersionKind().GroupKind()).Hosts.Strings(route.Object)
		for _, parent := range nested.Maps(route.Object, "spec", "parentRefs") {
			gateway := cmp.Or(nested.String(parent, "namespace"), route.GetNamespace()) + "/" + nested.String(parent, "name")
			out.routed[gateway] = append(out.routed[gateway], hosts...)
		}
	}
	return ctx.Err()
}

// namesGoneIn returns the time after which the records of deleted objects are gone; 0 if they may stay. Any of the
// controllers can have a record.
func namesGoneIn(c Contents) (longest time.Duration) {
	for _, p := range publishers(c) {
		if p.interval <= 0 {
			return 0
		}
		longest = max(longest, p.interval+dnsMargin)
	}
	return longest
}

func isUnconfirmed(e Entry) bool { return e.Kind == DNSName && !e.Kept }

// awaitNames lets the controllers for DNS delete their records before they lose their machines. They set no
// finalizer and report nothing, so only time can tell. It reports whether it waited.
func (o *Options) awaitNames(ctx context.Context, c Contents) (bool, error) {
	needed := namesGoneIn(c)
	deadline, limited := ctx.Deadline()
	if o.OnlyGitOps || needed == 0 || limited && time.Until(deadline) < 2*needed || !slices.ContainsFunc(o.Kept, isUnconfirmed) ||
		!release(c, o.Newest).Done() || !empty(c, o.Newest).Done() || !resources(c, o.Newest, o.Mandate).Done() {
		return false, nil
	}
	o.Progress(v1beta1.ReasonReleasing, fmt.Sprintf("%s to delete its DNS records, which takes up to %s", publishers(c)[0], needed))
	select {
	case <-o.After(needed):
	case <-ctx.Done():
		return false, fmt.Errorf("wait for the DNS records: %w", ctx.Err())
	}
	o.Kept, o.namesAwaited = slices.DeleteFunc(o.Kept, isUnconfirmed), true
	return true, nil
}
