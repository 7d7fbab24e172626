package lint

import (
	"fmt"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/labels"

	"github.com/refloat-dev/refloat/internal/nested"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/kinds"
)

// webhooks reports webhooks without a backend and webhooks that block their own backend.
func (c *checker) webhooks() {
	for _, gk := range webhookKinds {
		for _, it := range c.byKind[gk] {
			for _, w := range nested.Maps(it.raw, "webhooks") {
				c.webhook(it, w)
			}
		}
	}
}

func (c *checker) webhook(it *item, w map[string]any) {
	ref := nested.Map(w, "clientConfig", "service")
	if ref == nil {
		return // the backend is outside of the cluster
	}
	name, severity := nested.String(w, "name"), Error
	closed := nested.String(w, "failurePolicy") != "Ignore" // the default is Fail
	if !closed {
		severity = Warning
	}
	b, problem := c.backendOf(ref)
	if problem != "" {
		c.report(it, finding{rule: "webhook-without-backend", severity: severity, subject: name, by: c.unless(b),
			message: fmt.Sprintf("webhook %s is answered through %s", name, problem)})
	}
	if c.uncertified(it, w) && c.brings(b.namespace) == nil {
		c.report(it, finding{rule: "webhook-without-ca", severity: severity, subject: name,
			message: fmt.Sprintf("webhook %s has no caBundle, and nothing injects one", name)})
	}
	if closed {
		c.selfBlocking(it, w, b)
	}
}

// uncertified reports whether the API server has no CA certificate for the webhook's backend.
func (c *checker) uncertified(it *item, w map[string]any) bool {
	if bundle := nested.String(w, "clientConfig", "caBundle"); bundle != "" && bundle != "Cg==" {
		return false
	}
	return !kinds.InjectsCA(it.annotations) && !c.patched(it)
}

// patched reports whether a program may write certificates to webhook configurations. This is
// assumed if a ClusterRole allows it or if the name of the configuration is an argument of a
// container.
func (c *checker) patched(it *item) bool {
	for _, role := range c.byKind[clusterRoleKind] {
		for _, r := range nested.Maps(role.raw, "rules") {
			if contains(nested.Strings(r, "verbs"), "update", "patch", "*") && contains(nested.Strings(r, "apiGroups"), it.id.Group, "*") {
				return true
			}
		}
	}
	for _, binding := range c.byKind[clusterBindingKind] {
		if nested.String(binding.raw, "roleRef", "name") == "cluster-admin" {
			return true
		}
	}
	return c.inArguments(it.id.Name)
}

// inArguments reports whether a name is part of an argument of a container.
func (c *checker) inArguments(name string) bool {
	for _, w := range c.workloads {
		for _, x := range w.containers() {
			for _, a := range kinds.CommandLine(x.raw) {
				if strings.Contains(a, name) {
					return true
				}
			}
		}
	}
	return false
}

// selfBlocking reports webhooks that intercept the pods that they need.
func (c *checker) selfBlocking(it *item, w map[string]any, b backend) {
	if len(nested.Maps(w, "matchConditions")) > 0 {
		return // the match conditions are not evaluated
	}
	name := nested.String(w, "name")
	for _, p := range b.workloads {
		switch {
		case c.intercepts(w, "", "pods", p.id.Namespace, p.podLabel):
			c.report(it, finding{rule: "webhook-blocks-itself", subject: name,
				message: fmt.Sprintf("webhook %s blocks the pods of its own backend %s", name, p.id)})
			return
		case c.intercepts(w, p.id.Group, strings.ToLower(p.id.Kind)+"s", p.id.Namespace, p.labels):
			c.report(it, finding{rule: "webhook-blocks-itself", severity: Warning, subject: name,
				message: fmt.Sprintf("webhook %s blocks its own backend %s", name, p.id)})
			return
		}
	}
	if c.intercepts(w, "", "pods", "kube-system", map[string]string{"k8s-app": "kube-dns"}) {
		c.report(it, finding{rule: "webhook-blocks-kube-system", subject: name,
			message: fmt.Sprintf("webhook %s blocks the pods of kube-system", name)})
	}
}

// intercepts reports whether the API server calls a webhook when an object is created.
func (c *checker) intercepts(w map[string]any, group, resource, namespace string, own map[string]string) bool {
	asked := slices.ContainsFunc(nested.Maps(w, "rules"), func(r map[string]any) bool {
		return contains(nested.Strings(r, "operations"), "CREATE", "*") && contains(nested.Strings(r, "apiGroups"), "*", group) &&
			contains(nested.Strings(r, "resources"), "*", "*/*", resource) && nested.String(r, "scope") != "Cluster"
	})
	if !asked {
		return false
	}
	of := labels.Set{}
	if ns := c.find(namespaceKind, "", namespace); ns != nil {
		of = labels.Merge(of, ns.labels)
	}
	of["kubernetes.io/metadata.name"] = namespace
	return selects(w, "namespaceSelector", of) && selects(w, "objectSelector", own)
}

// selects reports whether a selector matches the labels. A missing selector matches everything.
func selects(w map[string]any, key string, of labels.Set) bool {
	raw := nested.Map(w, key)
	if len(raw) == 0 {
		return true
	}
	selector, ok := manifests.ParseSelector(raw)
	return ok && selector.Matches(of)
}
