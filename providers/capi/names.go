package capi

import (
	"maps"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/yaml"
)

// cloudNames are the fields that name a cluster in EKS and ROSA. The cloud identifies a cluster by
// this name, not by its object. For GKE, the field is clusterName. It is checked only for GKE
// kinds, because other kinds use clusterName for other things.
var cloudNames = []string{"eksClusterName", "rosaClusterName"}

// cloudThings are load balancers and buckets that a provider finds by name. It uses an existing one
// and deletes it with the cluster.
var cloudThings = []string{"controlPlaneLoadBalancer", "secondaryControlPlaneLoadBalancer", "s3Bucket"}

// addresses are the fields with fixed addresses of a cluster or its machines, by Cluster API
// provider: vSphere and Proxmox (also as variables of their ClusterClasses), OpenStack, the
// in-cluster IPAM provider.
var addresses = []string{
	"controlPlaneEndpoint.host", "controlPlaneIpAddr", "ipAddrs", "ipv4Config.addresses", "ipv6Config.addresses",
	"apiServerFloatingIP", "apiServerFixedIP", "apiServer.floatingIP", "apiServer.fixedIP", "bastion.floatingIP", "spec.addresses",
}

// announced matches the address that kube-vip announces, in the text of its static pod.
var announced = regexp.MustCompile(`name:\s*["']?address["']?\s*,?\s*value:\s*["']?([0-9A-Fa-f:.]+)`)

// OwnNames returns an InputError if the manifests of a drill have names or fixed addresses by which
// a provider would use, and later delete, resources of the live cluster. Names that contain that of
// the drill's cluster are allowed.
func (m *Manifests) OwnNames() error {
	for _, src := range m.Sources() {
		if !inClusterAPI(src.Object.GroupVersionKind().Group) {
			continue
		}
		spec := src.Object.Object["spec"]
		if where, name := m.taken("spec", spec, fieldsOf(src.Object)); where != "" {
			return fault(src, "names %s in %s, which the provider would share with the live cluster and delete after the drill; use ${CLUSTER_NAME} in the name", name, where)
		}
		// Templates of a ClusterClass contain only placeholders for addresses, because its patches
		// replace them for each cluster.
		if where, address := m.occupied("spec", spec); where != "" && !strings.HasSuffix(src.Object.GetKind(), "ClusterTemplate") {
			return fault(src, "%s has %s, an address of the live cluster, which a drill must not use. To test a rebuild, create a plan for another cluster with free addresses", where, address)
		}
		if where, group := m.within("spec", spec); where != "" {
			return fault(src, "%s is in resource group %s of the live cluster, which a drill must not use; refer to the resource by its name", where, group)
		}
		if where, object := m.fixed("spec", spec); where != "" {
			return fault(src, "%s creates %s, which the provider would share with the live cluster and delete after the drill; use {{ .builtin.cluster.name }} in its name", where, object)
		}
	}
	return nil
}

func fieldsOf(u *unstructured.Unstructured) []string {
	if strings.HasPrefix(u.GetKind(), "GCPManagedControlPlane") {
		return append(slices.Clone(cloudNames), "clusterName")
	}
	return cloudNames
}

// taken returns the first name below a value by which a provider finds existing resources, and its
// path.
func (m *Manifests) taken(path string, in any, fields []string) (where, name string) {
	another := func(value string) bool { return value != "" && !strings.Contains(value, m.Name) }
	return find(path, in, func(path, key string, value any) (string, string) {
		thing, _ := value.(map[string]any)
		switch {
		case slices.Contains(fields, key) && another(text(value)):
			return path, text(value)
		case slices.Contains(cloudThings, key) && another(text(thing["name"])):
			return path + ".name", text(thing["name"])
		}
		return "", ""
	})
}

// occupied returns the first fixed address below a value, and its path.
func (m *Manifests) occupied(path string, in any) (where, address string) {
	return find(path, in, func(path, _ string, value any) (string, string) {
		if found := announced.FindStringSubmatch(text(value)); found != nil && strings.Contains(text(value), "kube-vip") {
			return path + " (kube-vip)", found[1]
		}
		if !slices.ContainsFunc(addresses, func(field string) bool { return strings.HasSuffix("."+plain.Replace(path), "."+field) }) {
			return "", ""
		}
		if all, ok := value.([]any); ok && len(all) > 0 {
			value = all[0]
		}
		if one := text(value); !loopback(one) && !strings.Contains(one, m.Name) {
			return path, one
		}
		return "", ""
	})
}

// plain converts the path of a variable to that of a field.
var plain = strings.NewReplacer("[", ".", "]", "")

// find returns the first match below a value. A map with name and value, such as a variable of a
// ClusterClass, counts as a field of that name.
func find(path string, in any, match func(path, key string, value any) (where, what string)) (where, what string) {
	look := func(path, key string, value any) bool {
		if where, what = match(path, key, value); where == "" {
			where, what = find(path, value, match)
		}
		return where != ""
	}
	switch v := in.(type) {
	case map[string]any:
		for _, key := range slices.Sorted(maps.Keys(v)) {
			if look(below(path, key), key, v[key]) {
				return where, what
			}
		}
	case []any:
		for i, each := range v {
			at, key := path+"["+strconv.Itoa(i)+"]", ""
			if pair, ok := each.(map[string]any); ok && text(pair["name"]) != "" && pair["value"] != nil {
				key, each = text(pair["name"]), pair["value"]
				at = path + "[" + key + "]"
			}
			if look(at, key, each) {
				return where, what
			}
		}
	}
	return "", ""
}

// within returns the first resource ID in a resource group of the live cluster, and its path.
func (m *Manifests) within(path string, in any) (where, group string) {
	return find(path, in, func(path, _ string, value any) (string, string) {
		for _, group := range m.groups {
			if strings.Contains(strings.ToLower(text(value)), "/resourcegroups/"+strings.ToLower(group)+"/") {
				return path, group
			}
		}
		return "", ""
	})
}

var (
	action = regexp.MustCompile(`\{\{[^}]*\}\}`)
	// alone matches template lines that have only actions.
	alone = regexp.MustCompile(`(?m)^\s*(\{\{[^}]*\}\}\s*)+$`)
)

// fixed returns the first object with a fixed name in the templates of a ClusterClass. Such a
// template creates the same object for each Cluster.
func (m *Manifests) fixed(path string, in any) (where, object string) {
	return find(path, in, func(path, key string, value any) (string, string) {
		if key != "template" || !strings.Contains(text(value), "apiVersion:") {
			return "", ""
		}
		var made any
		if yaml.Unmarshal([]byte(action.ReplaceAllString(alone.ReplaceAllString(text(value), ""), m.Name)), &made) != nil {
			return "", "" // Cluster API does not create an object from it either
		}
		for _, p := range partsOf("", made) {
			if name, _, _ := unstructured.NestedString(p.object, "metadata", "name"); name != "" && !strings.Contains(name, m.Name) {
				return path, text(p.object["kind"]) + " " + name
			}
		}
		return "", ""
	})
}

func text(v any) string {
	s, _ := v.(string)
	return s
}
