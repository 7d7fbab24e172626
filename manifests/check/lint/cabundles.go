package lint

import (
	"fmt"
	"slices"
	"strings"

	"github.com/refloat-dev/refloat/internal/nested"
	"github.com/refloat-dev/refloat/manifests/check/expiry"
	"github.com/refloat-dev/refloat/manifests/check/images"
	"github.com/refloat-dev/refloat/manifests/index"
	"github.com/refloat-dev/refloat/manifests/kinds"
)

// callee is a backend that the API server calls: a webhook, an aggregated API or a conversion.
type callee struct {
	of *item
	// name is for messages, and field is the place of the caBundle.
	name, field string
	// config has the fields service and caBundle.
	config map[string]any
	// needed is true if requests fail without an answer.
	needed bool

	backend backend
	// host is the name that the certificate of the backend must have.
	host string
}

// caBundles reports the dates of the caBundle fields. It returns the callees that a new cluster needs and
// whose certificates no program replaces.
func caBundles(c *checker) (fixed []callee) {
	for _, to := range callees(c) {
		dates := expiry.Value(to.field, expiry.Decoded(nested.String(to.config, "caBundle")))
		if len(dates) == 0 || kinds.InjectsCA(to.of.Annotations) {
			continue
		}
		service := nested.Map(to.config, "service")
		to.backend, _ = backendOf(c, service)
		to.host = nested.String(service, "name") + "." + to.backend.namespace + ".svc"
		replaced, maybe := replaces(c, to)
		if replaced {
			continue
		}
		after, detail := Warning, ""
		switch {
		case maybe:
			detail = "; a controller may replace it"
		case to.needed && images.Dispensable(to.of.Object) == "":
			after, detail = Error, "; the API server needs it to call "+to.name
			fixed = append(fixed, to)
		}
		for _, d := range dates {
			d.Pointer = "/" + strings.ReplaceAll(to.field, ".", "/")
			dated(c, to.of, to.of.ID.String(), d, after, detail)
		}
	}
	return fixed
}

func callees(c *checker) (all []callee) {
	for _, it := range c.OfKind(index.MutatingWebhooks, index.ValidatingWebhooks) {
		for i, w := range nested.Maps(it.Raw, "webhooks") {
			all = append(all, callee{of: it, name: "webhook " + nested.String(w, "name"), config: nested.Map(w, "clientConfig"),
				field:  fmt.Sprintf("webhooks.%d.clientConfig.caBundle", i),
				needed: nested.String(w, "failurePolicy") != "Ignore" && len(nested.Maps(w, "rules")) > 0})
		}
	}
	for _, it := range c.OfKind(index.APIService) {
		if nested.Map(it.Spec, "service") != nil && !nested.Bool(it.Spec, "insecureSkipTLSVerify") {
			all = append(all, callee{
				of:     it,
				name:   "the API " + it.ID.Name,
				config: it.Spec,
				field:  "spec.caBundle",
				needed: true,
			})
		}
	}
	for _, it := range c.OfKind(index.CRD) {
		if nested.String(it.Spec, "conversion", "strategy") == "Webhook" {
			all = append(all, callee{
				of:     it,
				name:   "the conversion webhook of " + it.ID.Name,
				config: nested.Map(it.Spec, "conversion", "webhook", "clientConfig"),
				field:  "spec.conversion.webhook.clientConfig.caBundle",
				needed: converted(c, it),
			})
		}
	}
	return all
}

// converted reports whether an object has another version than the one that its CRD stores.
func converted(c *checker, crd *item) bool {
	return slices.ContainsFunc(c.CRDs, func(d *index.Definition) bool {
		otherVersion := func(it *item) bool { return it.GVK.Version != d.Storage }
		return d.By == crd && d.Storage != "" && slices.ContainsFunc(c.OfKind(d.Kind), otherVersion)
	})
}

// replaces reports whether a program replaces a caBundle, surely or maybe. Flux and cert-manager may
// write all such objects but replace nothing unless asked, so general rights count only in the namespace of the backend.
func replaces(c *checker, to callee) (surely, maybe bool) {
	id := to.of.ID
	resource := c.Resource(id.GroupKind())
	near := rolesOf(c, to.backend.namespace)
	for _, role := range c.OfKind(index.ClusterRole) {
		for _, r := range role.WriteRules() {
			resources, names := nested.Strings(r, "resources"), nested.Strings(r, "resourceNames")
			if !contains(nested.Strings(r, "apiGroups"), id.Group, "*") || !contains(resources, resource, "*") {
				continue
			}
			general := len(names) == 0 && near[role.ID.Name]
			if contains(names, id.Name) || general && contains(resources, resource) {
				return true, true
			}
			maybe = maybe || general
		}
	}
	return false, maybe || near["cluster-admin"] || c.brings(to.backend.namespace) != nil || inArguments(c, id.Name)
}

// rolesOf returns the ClusterRoles of the ServiceAccounts in a namespace.
func rolesOf(c *checker, namespace string) map[string]bool {
	roles := map[string]bool{}
	for _, binding := range c.OfKind(index.ClusterRoleBinding) {
		for account := range binding.Accounts() {
			if account.Namespace == namespace {
				roles[nested.String(binding.Raw, "roleRef", "name")] = true
			}
		}
	}
	return roles
}
