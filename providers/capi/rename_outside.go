package capi

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
)

// written are the fields with the names of Secrets and ConfigMaps that Azure Service Operator
// creates for an object.
var written = map[string]string{"secrets": "Secret", "configMaps": "ConfigMap"}

// learn records the new names of an object, and of the Secrets and ConfigMaps that are created for
// it.
func (r *renamer) learn(p part) {
	u := &unstructured.Unstructured{Object: p.object}
	if u.GetName() == "" {
		return
	}
	r.names[keyOf(u)] = r.nameFor(u)
	for field, kind := range written {
		into, _, _ := unstructured.NestedMap(p.object, "spec", "operatorSpec", field)
		for _, raw := range into {
			if one, _ := raw.(map[string]any); text(one["name"]) != "" {
				r.names[objectKey{schema.GroupKind{Kind: kind}, text(one["name"])}] = r.rename(text(one["name"]))
			}
		}
	}
}

// inner renames an embedded object and the Azure resource that it stands for.
func (r *renamer) inner(object map[string]any) {
	u := &unstructured.Unstructured{Object: object}
	if u.GetName() == "" {
		return
	}
	was := u.GetName()
	u.SetName(r.names[keyOf(u)])
	// A resource within a renamed resource can keep its name. Names of pools must be short.
	owner, _, _ := unstructured.NestedString(object, "spec", "owner", "name")
	outside, _, _ := unstructured.NestedString(object, "spec", "azureName")
	if outside != "" && !r.renames(owner) {
		_ = unstructured.SetNestedField(object, r.rename(outside), "spec", "azureName") // the field exists
	}
	if group := cmp.Or(outside, was); u.GetKind() == "ResourceGroup" && r.rename(group) != group {
		r.groups = append(r.groups, group)
	}
}

func (r *renamer) renames(name string) bool {
	for key := range r.names {
		if name != "" && key.Name == name {
			return true
		}
	}
	return false
}

// outside renames an external resource that the infrastructure provider creates, such as a resource
// group, network or load balancer, if its name starts with that of the Cluster.
func (r *renamer) outside(key, value string) string {
	named := key == "name" || strings.HasSuffix(key, "Name") || strings.HasSuffix(key, "esourceGroup") || slices.Contains([]string{"dnsPrefix", "fqdnSubdomain", "subnet"}, key)
	if !named || slices.Contains(known.existing, key) || !r.made && !strings.HasSuffix(key, "ClusterName") {
		return value
	}
	renamed, _ := r.follow(value)
	if renamed != value && strings.HasSuffix(key, "esourceGroup") {
		r.groups = append(r.groups, value)
	}
	return renamed
}

// isTags reports whether a field has the tags of cloud resources. Google Cloud calls them labels.
func isTags(field string) bool {
	return field == "tags" || strings.HasSuffix(field, "Tags") || field == "additionalLabels"
}

// tags renames the tags whose value, or the end of whose key, is the name of the Cluster. Controllers of the live
// cluster select subnets and security groups by such tags, and would find those of the copy.
func (r *renamer) tags(field string, tags map[string]any) {
	if !isTags(field) {
		return
	}
	for _, key := range slices.Sorted(maps.Keys(tags)) {
		renamed, value := key, tags[key]
		if end := strings.LastIndexAny(key, "/_") + 1; end > 0 && slices.Contains(r.liveNames, key[end:]) {
			renamed = key[:end] + r.newName
		}
		if slices.Contains(r.liveNames, text(value)) {
			value = r.newName
		} else if renamed == key {
			continue
		}
		delete(tags, key)
		tags[renamed] = value
		if note := fmt.Sprintf("the tag %s has the name of the live cluster, so the copy gets %s: %v", key, renamed, value); !slices.Contains(r.notes, note) {
			r.notes = append(r.notes, note)
		}
	}
}
