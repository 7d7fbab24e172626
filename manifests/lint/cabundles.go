package lint

import (
	"fmt"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/refloat-dev/refloat/internal/nested"
	"github.com/refloat-dev/refloat/manifests/decay/expiry"
	"github.com/refloat-dev/refloat/manifests/kinds"
)

// callee is a backend that the API server calls: a webhook, an aggregated API or a conversion.
type callee struct {
	of *item
	// name is for messages. field and pointer are the place of the caBundle.
	name, field, pointer string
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
func (c *checker) caBundles() (fixed []callee) {
	for _, to := range c.callees() {
		dates := expiry.Value(to.field, expiry.Decoded(nested.String(to.config, "caBundle")))
		if len(dates) == 0 || kinds.InjectsCA(to.of.annotations) {
			continue
		}
		service := nested.Map(to.config, "service")
		to.backend, _ = c.backendOf(service)
		to.host = nested.String(service, "name") + "." + to.backend.namespace + ".svc"
		replaced, maybe := c.replaces(to)
		if replaced {
			continue
		}
		after, detail := Warning, ""
		switch {
		case maybe:
			detail = "; a controller may replace it"
		case to.needed && to.of.dispensable() == "":
			after, detail = Error, "; the API server needs it to call "+to.name
			fixed = append(fixed, to)
		}
		for _, d := range dates {
			d.Pointer = to.pointer
			c.dated(to.of, to.of.id.String(), d, after, detail)
		}
	}
	return fixed
}

func (c *checker) callees() (all []callee) {
	for _, gk := range webhookKinds {
		for _, it := range c.byKind[gk] {
			for i, w := range nested.Maps(it.raw, "webhooks") {
				all = append(all, callee{of: it, name: "webhook " + nested.String(w, "name"), config: nested.Map(w, "clientConfig"),
					field: fmt.Sprintf("webhooks.%d.clientConfig.caBundle", i), pointer: fmt.Sprintf("/webhooks/%d/clientConfig/caBundle", i),
					needed: nested.String(w, "failurePolicy") != "Ignore" && len(nested.Maps(w, "rules")) > 0})
			}
		}
	}
	for _, it := range c.byKind[apiServiceKind] {
		if nested.Map(it.spec, "service") != nil && !nested.Bool(it.spec, "insecureSkipTLSVerify") {
			all = append(all, callee{
				of:      it,
				name:    "the API " + it.id.Name,
				config:  it.spec,
				field:   "spec.caBundle",
				pointer: "/spec/caBundle",
				needed:  true,
			})
		}
	}
	for _, it := range c.byKind[definitionKind] {
		if nested.String(it.spec, "conversion", "strategy") == "Webhook" {
			all = append(all, callee{
				of:      it,
				name:    "the conversion webhook of " + it.id.Name,
				config:  nested.Map(it.spec, "conversion", "webhook", "clientConfig"),
				field:   "spec.conversion.webhook.clientConfig.caBundle",
				pointer: "/spec/conversion/webhook/clientConfig/caBundle",
				needed:  c.converted(it),
			})
		}
	}
	return all
}

// converted reports whether an object has another version than the one that its CRD stores.
func (c *checker) converted(crd *item) bool {
	objects := c.byKind[schema.GroupKind{Group: nested.String(crd.spec, "group"), Kind: nested.String(crd.spec, "names", "kind")}]
	return slices.ContainsFunc(nested.Maps(crd.spec, "versions"), func(v map[string]any) bool {
		otherVersion := func(it *item) bool { return it.gvk.Version != nested.String(v, "name") }
		return nested.Bool(v, "storage") && slices.ContainsFunc(objects, otherVersion)
	})
}

// replaces reports whether a program replaces a caBundle, surely or maybe. Flux and cert-manager may
// write all such objects but replace nothing unless asked, so general rights count only in the namespace of the backend.
func (c *checker) replaces(to callee) (surely, maybe bool) {
	id := to.of.id
	resource := strings.ToLower(id.Kind) + "s"
	near := c.rolesOf(to.backend.namespace)
	for _, role := range c.byKind[clusterRoleKind] {
		for _, r := range nested.Maps(role.raw, "rules") {
			resources, names := nested.Strings(r, "resources"), nested.Strings(r, "resourceNames")
			mayWrite := contains(nested.Strings(r, "verbs"), "update", "patch", "*")
			if !mayWrite || !contains(nested.Strings(r, "apiGroups"), id.Group, "*") || !contains(resources, resource, "*") {
				continue
			}
			general := len(names) == 0 && near[role.id.Name]
			if contains(names, id.Name) || general && contains(resources, resource) {
				return true, true
			}
			maybe = maybe || general
		}
	}
	return false, maybe || near["cluster-admin"] || c.brings(to.backend.namespace) != nil || c.inArguments(id.Name)
}

// rolesOf returns the ClusterRoles of the ServiceAccounts in a namespace.
func (c *checker) rolesOf(namespace string) map[string]bool {
	roles := map[string]bool{}
	for _, binding := range c.byKind[clusterBindingKind] {
		for _, s := range nested.Maps(binding.raw, "subjects") {
			if nested.String(s, "kind") == "ServiceAccount" && nested.String(s, "namespace") == namespace {
				roles[nested.String(binding.raw, "roleRef", "name")] = true
			}
		}
	}
	return roles
}
