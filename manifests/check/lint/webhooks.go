package lint

import (
	"fmt"
	"slices"
	"strings"

	"github.com/refloat-dev/refloat/internal/nested"
	"github.com/refloat-dev/refloat/manifests/index"
	"github.com/refloat-dev/refloat/manifests/kinds"
)

// webhooks reports webhooks without a backend and webhooks that block their own backend.
func webhooks(c *checker) {
	for _, it := range c.OfKind(index.MutatingWebhooks, index.ValidatingWebhooks) {
		for _, w := range nested.Maps(it.Raw, "webhooks") {
			webhook(c, it, w)
		}
	}
}

func webhook(c *checker, it *item, w map[string]any) {
	ref := nested.Map(w, "clientConfig", "service")
	if ref == nil {
		return // the backend is outside of the cluster
	}
	name, severity := nested.String(w, "name"), Error
	closed := nested.String(w, "failurePolicy") != "Ignore" // the default is Fail
	if !closed {
		severity = Warning
	}
	b, problem := backendOf(c, ref)
	if problem != "" {
		b.report(c, it, finding{rule: "webhook-without-backend", severity: severity, subject: name,
			message: fmt.Sprintf("webhook %s is answered through %s", name, problem)})
	}
	if uncertified(c, it, w) && c.brings(b.namespace) == nil {
		c.report(it, finding{rule: "webhook-without-ca", severity: severity, subject: name,
			message: fmt.Sprintf("webhook %s has no caBundle, and nothing injects one", name)})
	}
	if closed {
		selfBlocking(c, it, w, b)
	}
}

// uncertified reports whether the API server has no CA certificate for the webhook's backend.
func uncertified(c *checker, it *item, w map[string]any) bool {
	if bundle := nested.String(w, "clientConfig", "caBundle"); bundle != "" && bundle != "Cg==" {
		return false
	}
	return !kinds.InjectsCA(it.Annotations) && !patched(c, it)
}

// patched reports whether a program may write certificates to webhook configurations. This is
// assumed if a ClusterRole allows it or if the name of the configuration is an argument of a
// container.
func patched(c *checker, it *item) bool {
	for _, role := range c.OfKind(index.ClusterRole) {
		for _, r := range role.WriteRules() {
			if contains(nested.Strings(r, "apiGroups"), it.ID.Group, "*") {
				return true
			}
		}
	}
	for _, binding := range c.OfKind(index.ClusterRoleBinding) {
		if nested.String(binding.Raw, "roleRef", "name") == "cluster-admin" {
			return true
		}
	}
	return inArguments(c, it.ID.Name)
}

// inArguments reports whether a name is part of an argument of a container.
func inArguments(c *checker, name string) bool {
	has := func(x container) bool { return strings.Contains(strings.Join(kinds.CommandLine(x.raw), " "), name) }
	return slices.ContainsFunc(c.workloads, func(w *workload) bool { return slices.ContainsFunc(containers(w), has) })
}

// selfBlocking reports webhooks that intercept the pods that they need.
func selfBlocking(c *checker, it *item, w map[string]any, b backend) {
	if len(nested.Maps(w, "matchConditions")) > 0 {
		return // the match conditions are not evaluated
	}
	name := nested.String(w, "name")
	for _, p := range b.workloads {
		switch {
		case intercepts(c, w, "", "pods", p.ID.Namespace, p.PodLabels):
			c.report(it, finding{rule: "webhook-blocks-itself", subject: name,
				message: fmt.Sprintf("webhook %s blocks the pods of its own backend %s", name, p.ID)})
			return
		case intercepts(c, w, p.ID.Group, strings.ToLower(p.ID.Kind)+"s", p.ID.Namespace, p.Labels):
			c.report(it, finding{rule: "webhook-blocks-itself", severity: Warning, subject: name,
				message: fmt.Sprintf("webhook %s blocks its own backend %s", name, p.ID)})
			return
		}
	}
	if intercepts(c, w, "", "pods", "kube-system", map[string]string{"k8s-app": "kube-dns"}) {
		c.report(it, finding{rule: "webhook-blocks-kube-system", subject: name,
			message: fmt.Sprintf("webhook %s blocks the pods of kube-system", name)})
	}
}

// intercepts reports whether the API server calls a webhook when an object is created.
func intercepts(c *checker, w map[string]any, group, resource, namespace string, own map[string]string) bool {
	in, valid := index.NewInterceptor(nested.Maps(w, "rules"), w)
	return valid && in.Covers(group, resource, true) && c.Selects(in, namespace, own)
}
