package template

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/refloat-dev/refloat/internal/nested"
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
	name := r.newName
	if !isCluster(u) {
		name = r.rename(u.GetName())
	}
	r.names[KeyOf(u)] = name
	for field, kind := range written {
		for _, raw := range nested.Map(p.object, "spec", "operatorSpec", field) {
			if one, _ := raw.(map[string]any); text(one["name"]) != "" {
				r.names[Key{schema.GroupKind{Kind: kind}, text(one["name"])}] = r.rename(text(one["name"]))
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
	u.SetName(r.names[KeyOf(u)])
	// A resource within a renamed resource can keep its name. Names of pools must be short.
	owner := nested.String(object, "spec", "owner", "name")
	outside := nested.String(object, "spec", "azureName")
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
	named := key == "name" || strings.HasSuffix(key, "Name") || strings.HasSuffix(key, "esourceGroup") ||
		slices.Contains([]string{"dnsPrefix", "fqdnSubdomain", "subnet"}, key)
	if !named || slices.Contains(known.Existing, key) || !r.made && !strings.HasSuffix(key, "ClusterName") {
		return value
	}
	renamed, _ := r.follow(value)
	if renamed != value && strings.HasSuffix(key, "esourceGroup") {
		r.groups = append(r.groups, value)
	}
	return renamed
}

// isTags reports whether a field has the tags of cloud resources.
func isTags(field string) bool {
	return field == "tags" || strings.HasSuffix(field, "Tags") || slices.Contains(known.Tags, field)
}

// tag replaces the name of the live Cluster at the end of a tag, of its key or of its value. Controllers and firewall
// rules of the live cluster select resources by such tags, and would find those of the copy.
func (r *renamer) tag(written string) string {
	start := strings.LastIndexAny(written, "/_=:") + 1
	for _, role := range append([]string{""}, known.RoleTags...) {
		if name, has := strings.CutSuffix(written[start:], role); has && slices.Contains(r.liveNames, name) {
			return written[:start] + r.newName + role
		}
	}
	return written
}

func (r *renamer) listedTag(written string) string {
	renamed := r.tag(written)
	if renamed != written {
		r.noteTag(written, renamed)
	}
	return renamed
}

// tags renames a map of tags, or one tag with the fields key and value.
func (r *renamer) tags(field string, tags map[string]any) {
	if !isTags(field) {
		return
	}
	for _, key := range slices.Sorted(maps.Keys(tags)) {
		renamed, value := r.tag(key), tags[key]
		if own := r.tag(text(value)); own != text(value) {
			value = own
		} else if renamed == key {
			continue
		}
		delete(tags, key)
		tags[renamed] = value
		r.noteTag(key, fmt.Sprintf("%s: %v", renamed, value))
	}
}

func (r *renamer) noteTag(was, is string) {
	if note := fmt.Sprintf("the tag %s has the name of the live cluster, so the copy gets %s", was, is); !slices.Contains(r.notes, note) {
		r.notes = append(r.notes, note)
	}
}
