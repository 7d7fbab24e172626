package template

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	"github.com/refloat-dev/refloat/api/keys"
	"github.com/refloat-dev/refloat/internal/nested"
	words "github.com/refloat-dev/refloat/internal/text"
)

// maxName is the longest name that Rename gives to an object. Cluster API copies names into labels,
// which have at most 63 characters.
const maxName = 63

// Rename returns the manifests for a drill. The Cluster gets newName, and all other objects get new
// names, too, so that the drill does not change any live object. Names that start with that of the
// Cluster keep their suffix. Other names get a new suffix. Names that contain newName, because the
// manifests use ${CLUSTER_NAME}, remain.
//
// References between the objects are updated. References to other objects (a shared ClusterClass,
// an identity) remain. Rename also changes the names of embedded objects and of external resources
// that start with the name of the Cluster. Otherwise, the provider would use those of the live
// cluster.
//
// live are the manifests of the live cluster, if they differ from m. Their control plane endpoint is
// removed from the result, with an entry in Notes.
func (m *Manifests) Rename(newName string, live ...Source) *Manifests {
	if len(live) == 0 {
		live = m.Sources()
	}
	r := renamer{oldName: m.Name, newName: newName, namespace: m.Namespace, names: map[Key]string{}, hosts: endpointsOf(live, newName)}
	for _, src := range live {
		if isCluster(src.Object) && src.Object.GetName() != newName {
			r.liveNames = append(r.liveNames, src.Object.GetName())
		}
	}
	for _, src := range m.Sources() {
		for _, p := range partsOf("", src.Object.Object) {
			r.learn(p)
		}
	}
	out := &Manifests{Name: newName, Namespace: m.Namespace, Notes: append([]string(nil), m.Notes...)}
	out.Cluster = r.object(m.Cluster)
	m.shareWith(out, &r, live)
	for _, src := range m.Others {
		out.Others = append(out.Others, r.object(src))
	}
	out.Notes, out.live, out.groups = append(out.Notes, r.notes...), live, r.groups
	if shared := sharedLabels(out.Cluster, live); len(shared) > 0 {
		out.Notes = append(out.Notes, fmt.Sprintf("the copy has labels of the live Cluster (%s), "+
			"so what selects Clusters by them on the management cluster acts on it, too", strings.Join(shared, ", ")))
	}
	return out
}

type renamer struct {
	oldName, newName string
	// namespace of the manifests. References to other namespaces are not changed.
	namespace string
	names     map[Key]string
	notes     []string
	// liveNames are the names of the live Cluster. They differ from oldName if the manifests use ${CLUSTER_NAME}.
	liveNames []string
	// hosts of the live cluster's API server.
	hosts []string
	// groups are the Azure resource groups that got new names.
	groups []string
	// made is true within objects whose provider creates external resources.
	made bool
}

// follow replaces the name of the Cluster at the start of a name, and reports whether the result
// belongs to the new Cluster.
func (r *renamer) follow(name string) (string, bool) {
	switch {
	case name == r.newName || strings.HasPrefix(name, r.newName+"-"):
		return name, true
	case name == r.oldName:
		return r.newName, true
	case strings.HasPrefix(name, r.oldName+"-"):
		return r.newName + name[len(r.oldName):], true
	}
	return name, false
}

func (r *renamer) rename(name string) string {
	if renamed, ok := r.follow(name); ok {
		return words.Bounded(renamed, maxName)
	}
	return words.Bounded(name+"-"+words.Digest(r.newName)[:8], maxName)
}

func (r *renamer) object(src Source) Source {
	u := src.Object.DeepCopy()
	u.SetName(r.names[KeyOf(src.Object)])
	r.made = strings.HasPrefix(u.GroupVersionKind().Group, "infrastructure.") || isCluster(u)
	r.dropEndpoint(u, src)
	r.confine(u)
	// The name of an AKS pool defaults to that of its object, and has at most 12 characters.
	if spec, ok := u.Object["spec"].(map[string]any); ok && u.GetKind() == "AzureManagedMachinePool" && spec["name"] == nil {
		spec["name"] = src.Object.GetName()
	}
	if class := nested.String(u.Object, "spec", "topology", "class"); class != "" { // v1beta1
		if renamed, ours := r.names[Key{ClassKind.GroupKind(), class}]; ours {
			nested.Map(u.Object, "spec", "topology")["class"] = renamed
		}
	}
	for field, value := range u.Object {
		switch field {
		case "metadata":
			r.labels(u)
		case "apiVersion", "kind", "data", "stringData", "binaryData":
		default:
			u.Object[field] = r.value(field, value)
		}
	}
	return Source{Object: u, From: src.From}
}

// confine restricts an add-on to the drill's cluster. Both clusters have the same labels, so the
// add-on would also be installed on the live cluster, and uninstalled after the drill.
func (r *renamer) confine(u *unstructured.Unstructured) {
	selector := nested.Map(u.Object, "spec", "clusterSelector")
	if selector == nil || !InClusterAPI(u.GroupVersionKind().Group) {
		return
	}
	labels := nested.Map(selector, "matchLabels")
	if labels == nil {
		labels = map[string]any{}
	}
	labels[keys.LabelCluster] = r.newName
	selector["matchLabels"] = labels
}

// dropEndpoint removes spec.controlPlaneEndpoint if it is that of the live cluster, and the
// provider can choose another one.
func (r *renamer) dropEndpoint(u *unstructured.Unstructured, src Source) {
	if !InClusterAPI(u.GroupVersionKind().Group) {
		return
	}
	host := nested.String(u.Object, "spec", "controlPlaneEndpoint", "host")
	if host == "" || !slices.Contains(r.hosts, host) && !loopback(host) ||
		slices.Contains(known.NeedEndpoint, u.GetKind()) {
		return
	}
	unstructured.RemoveNestedField(u.Object, "spec", "controlPlaneEndpoint")
	r.notes = append(r.notes, fmt.Sprintf("%s: %s %s: the drill does not use spec.controlPlaneEndpoint %s, "+
		"because it is a loopback address or the address of the live cluster. "+
		"If the provider needs an address, set another one in spec.drill.patches of the plan",
		src.From, u.GetKind(), src.Object.GetName(), host))
}

func (r *renamer) labels(u *unstructured.Unstructured) {
	labels := u.GetLabels()
	for key, value := range labels {
		labels[key] = r.scalar(key, value)
	}
	if labels != nil {
		u.SetLabels(labels)
	}
	annotations := u.GetAnnotations()
	for key, value := range annotations {
		annotations[key] = r.scalar(key, value)
	}
	if annotations != nil {
		u.SetAnnotations(annotations)
	}
}

// value renames everything below a field.
func (r *renamer) value(field string, in any) any {
	switch v := in.(type) {
	case map[string]any:
		if slices.Contains(known.Existing, field) {
			return v
		}
		if inner := partsOf("", v); len(inner) > 0 && inner[0].path == "" {
			r.inner(v)
		}
		r.tags(field, v)
		refers := r.reference(field, v)
		for key, child := range v {
			if key != "name" || !refers {
				v[key] = r.value(key, child)
			}
		}
		if name, value := text(v["name"]), text(v["value"]); name != "" && value != "" { // a variable or an argument
			v["value"] = r.scalar(name, value)
		}
		return v
	case []any:
		for i := range v {
			v[i] = r.value(field, v[i])
		}
		return v
	case string:
		if isTags(field) { // some providers have a list
			return r.listedTag(v)
		}
		return r.scalar(field, v)
	}
	return in
}

// reference updates the name in a reference to an object: a map with kind and name, or one whose
// field implies the kind. It reports whether the map is a reference.
func (r *renamer) reference(field string, ref map[string]any) bool {
	name, kind := text(ref["name"]), cmp.Or(text(ref["kind"]), kindOfField(field))
	refers := kind != "" || ref["key"] != nil || field == "owner" ||
		strings.HasSuffix(strings.TrimSuffix(field, "s"), "Ref") || slices.Contains(known.Refs, field)
	if name == "" || !refers {
		return false
	}
	if ns := text(ref["namespace"]); ns == "" || ns == r.namespace {
		group, given := groupOf(ref)
		ref["name"] = r.referred(name, func(key Key) bool {
			return (key.Kind == kind || kind == "") && (!given || key.Group == group)
		}, kind == "Secret")
	}
	return true
}

// referred returns the new name of an object of the manifests. Other names remain.
func (r *renamer) referred(name string, matches func(Key) bool, secret bool) string {
	for key, renamed := range r.names {
		if key.Name == name && matches(key) {
			return renamed
		}
	}
	for _, suffix := range known.Generated {
		if of, ok := strings.CutSuffix(name, suffix); ok && secret && r.renames(of) {
			return r.rename(of) + suffix
		}
	}
	return name
}

func groupOf(ref map[string]any) (string, bool) {
	for _, field := range []string{"apiGroup", "group"} {
		if group, ok := ref[field].(string); ok {
			return group, true
		}
	}
	if version, ok := ref["apiVersion"].(string); ok {
		group, _, found := strings.Cut(version, "/")
		if !found {
			group = ""
		}
		return group, true
	}
	return "", false
}

// kindOfField returns the kind of a reference without a kind.
func kindOfField(field string) string {
	lower := strings.ToLower(field)
	switch {
	case field == "classRef":
		return "ClusterClass"
	case strings.Contains(lower, "secret"), slices.Contains(known.SecretRefs, field):
		return "Secret"
	case strings.Contains(lower, "configmap"):
		return "ConfigMap"
	}
	return ""
}

// labelKinds are well-known keys whose value is the name of an object.
var labelKinds = map[string]string{
	clusterv1.ClusterNameLabel:                  "Cluster",
	clusterv1.MachineDeploymentNameLabel:        "MachineDeployment",
	clusterv1.MachineSetNameLabel:               "MachineSet",
	clusterv1.MachinePoolNameLabel:              "MachinePool",
	"clusterName":                               "Cluster",
	"cluster-name":                              "Cluster",
	"serviceoperator.azure.com/credential-from": "Secret",
	"secretName":                                "Secret",
	"dataSecretName":                            "Secret",
	"configMapName":                             "ConfigMap",
}

// scalar renames a string if its key means that it is the name of an object.
func (r *renamer) scalar(key, value string) string {
	kind := labelKinds[key]
	switch {
	case key == clusterv1.MachineControlPlaneNameLabel:
		for named, renamed := range r.names {
			if strings.HasSuffix(named.Kind, "ControlPlane") && named.Name == value {
				return renamed
			}
		}
		return value
	case kind == "Cluster":
		if value == r.oldName {
			return r.newName
		}
		return value
	case kind == "":
		if !strings.HasSuffix(key, "SecretName") {
			return r.outside(key, value)
		}
		kind = "Secret"
	}
	return r.referred(value, func(named Key) bool { return named.Kind == kind }, kind == "Secret")
}

var throwAway = regexp.MustCompile(`-drill-[0-9a-f]{6}$`)

// ThrowAway reports whether a Cluster has the name of a drill's cluster. Such a Cluster is deleted
// anyway.
func ThrowAway(name string) bool { return throwAway.MatchString(name) }
