package lint

import (
	"fmt"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/api/resource"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/refloat-dev/refloat/internal/nested"
	"github.com/refloat-dev/refloat/internal/sortedmap"
	"github.com/refloat-dev/refloat/manifests/index"
)

// quantity parses a quantity from a YAML value. It returns false if the value is invalid.
func quantity(v any) (resource.Quantity, bool) {
	text := fmt.Sprint(v)
	if len(text) > 40 {
		return resource.Quantity{}, false
	}
	q, err := resource.ParseQuantity(text)
	return q, err == nil
}

// containerLimits returns the entries of a LimitRange for containers.
func containerLimits(it *item) []map[string]any {
	return slices.DeleteFunc(nested.Maps(it.Spec, "limits"), func(l map[string]any) bool { return l["type"] != "Container" })
}

// defaults returns the default limits and requests that the LimitRanges of a namespace set for
// containers.
func (s *state) defaults(namespace string) map[string]map[string]any {
	out := map[string]map[string]any{"limits": {}, "requests": {}}
	for _, it := range s.allIn(namespace, index.LimitRange) {
		for _, l := range containerLimits(it) {
			defaults := [][2]string{
				{"default", "limits"},
				{"defaultRequest", "requests"},
				{"default", "requests"},
				{"max", "limits"},
				{"max", "requests"},
			}
			for _, from := range defaults {
				for name, v := range nested.Map(l, from[0]) {
					if out[from[1]][name] == nil {
						out[from[1]][name] = v
					}
				}
			}
		}
	}
	return out
}

// asks returns a limit or request of a container, with the defaults of its namespace. If there
// is no request, the limit applies.
func asks(c container, part, name string, defaults map[string]map[string]any) (resource.Quantity, bool) {
	own := nested.Map(c.raw, "resources")
	for _, v := range []any{nested.Field(own, part, name), nested.Field(own, "limits", name), defaults[part][name]} {
		if q, ok := quantity(v); ok {
			return q, true
		}
	}
	return resource.Quantity{}, false
}

// quotas reports quotas that are too small for the workloads in the repository.
func quotas(c *checker) {
	for _, it := range c.OfKind(index.ResourceQuota) {
		if nested.Field(it.Spec, "scopes") != nil || nested.Field(it.Spec, "scopeSelector") != nil {
			continue
		}
		for name, value := range sortedmap.All(nested.Map(it.Spec, "hard")) {
			most, ok := quantity(value)
			if !ok {
				continue
			}
			if part, res, compute := computeQuota(name); compute {
				sumQuota(c, it, name, part, res, most)
			} else {
				countQuota(c, it, name, most)
			}
		}
	}
}

// computeQuota splits the name of a quota, for example requests.cpu. The name cpu means
// requests.cpu.
func computeQuota(name string) (part, res string, ok bool) {
	switch name {
	case "cpu", "memory":
		return "requests", name, true
	case "requests.cpu", "requests.memory", "limits.cpu", "limits.memory":
		part, res, _ = strings.Cut(name, ".")
		return part, res, true
	}
	return "", "", false
}

func sumQuota(c *checker, it *item, name, part, res string, most resource.Quantity) {
	defaults := c.defaults(it.ID.Namespace)
	var total resource.Quantity
	for _, w := range c.inNamespace[it.ID.Namespace] {
		pod, silent := podAsks(w, part, res, defaults)
		if silent != "" {
			c.report(w.Item, finding{rule: "quota-needs-resources", subject: name, caveat: mayChangePods(c, w),
				message: fmt.Sprintf("%s of %s has no %s of %s, which %s (%s) requires", silent, w.ID, part, res, it.ID, it.Origin)})
		}
		if w.Is(index.Job) && pod.Cmp(most) > 0 {
			c.report(w.Item, finding{rule: "quota-too-small", subject: name,
				message: fmt.Sprintf("%s allows %s %s, but one pod of {} requests %s", it.ID, name, most.String(), pod.String())})
		}
		for range min(replicas(w), 10_000) {
			total.Add(pod)
		}
	}
	if total.Cmp(most) > 0 {
		c.report(it, finding{rule: "quota-too-small", subject: name,
			message: fmt.Sprintf("%s allows %s %s, but the workloads request %s", it.ID, most.String(), name, total.String())})
	}
}

// podAsks returns the sum for the containers that run at the same time. silent is the name of a
// container without a value.
func podAsks(w *workload, part, res string, defaults map[string]map[string]any) (sum resource.Quantity, silent string) {
	var first resource.Quantity
	for _, x := range containers(w) {
		q, ok := asks(x, part, res, defaults)
		switch {
		case !ok && silent == "" && nested.Field(w.Pod, "resources") == nil:
			silent = x.name
		case x.init && nested.String(x.raw, "restartPolicy") != "Always":
			if q.Cmp(first) > 0 {
				first = q
			}
		default:
			sum.Add(q)
		}
	}
	if first.Cmp(sum) > 0 {
		sum = first
	}
	return sum, silent
}

// counted contains the kinds whose objects a quota can count.
var counted = []schema.GroupKind{
	index.Service, index.Secret, index.ConfigMap, index.Claim, index.Deployment, index.StatefulSet, index.Job, index.Ingress,
}

func countQuota(c *checker, it *item, name string, most resource.Quantity) {
	has := int64(0)
	resourceName := strings.TrimPrefix(name, "count/")
	if resourceName == "pods" {
		for _, w := range c.inNamespace[it.ID.Namespace] {
			has += replicas(w)
		}
	}
	for _, gk := range counted {
		if (schema.GroupResource{Group: gk.Group, Resource: c.Resource(gk)}).String() == resourceName {
			has = int64(len(c.allIn(it.ID.Namespace, gk)))
		}
	}
	if resourceName == "configmaps" {
		has++ // every namespace contains kube-root-ca.crt
	}
	if has > most.Value() {
		c.report(it, finding{rule: "quota-too-small", subject: name,
			message: fmt.Sprintf("%s allows %s %s, but the repository has %d", it.ID, most.String(), name, has)})
	}
}

// limitRanges reports containers that violate a LimitRange of their namespace.
func limitRanges(c *checker) {
	for _, it := range c.OfKind(index.LimitRange) {
		for _, l := range containerLimits(it) {
			for _, w := range c.inNamespace[it.ID.Namespace] {
				for _, x := range containers(w) {
					withinRange(c, it, l, w, x)
				}
			}
		}
	}
}

func withinRange(c *checker, it *item, limit map[string]any, w *workload, x container) {
	for _, bound := range []string{"max", "min"} {
		for res, value := range sortedmap.All(nested.Map(limit, bound)) {
			most, ok := quantity(value)
			if !ok {
				continue
			}
			for _, part := range []string{"limits", "requests"} {
				q, given := quantity(nested.Map(x.raw, "resources", part)[res])
				outside := bound == "max" && q.Cmp(most) > 0 || bound == "min" && q.Cmp(most) < 0
				if given && outside && (bound != "min" || part != "limits") {
					c.report(w.Item, finding{rule: "limit-range-refuses", subject: x.name + " " + part + "." + res, caveat: mayChangePods(c, w),
						message: fmt.Sprintf("%s has %s of %s %s, and %s (%s) has the %s %s",
							x.name, part, res, q.String(), it.ID, it.Origin, bound, most.String())})
				}
			}
		}
	}
}
