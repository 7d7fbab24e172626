package verify

import (
	"context"
	"crypto/sha256"
	"encoding/base64"
	"fmt"
	"regexp"
	"slices"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/cluster"
	"github.com/refloat-dev/refloat/manifests/kinds/builtin"
)

// Inventory is what Kubernetes and the provider had put into a cluster when it was new. The writer
// of an object chooses its name, labels, owners and field manager, so these prove nothing later.
type Inventory struct {
	// ClusterID is the UID of the namespace kube-system, and Version that of the API server. The
	// inventory applies only while both are the same, because an upgrade changes built-in objects.
	ClusterID string `json:"clusterID"`
	Version   string `json:"version"`
	// Objects has an entry for each object, by ID. It lists the digests of the values in the
	// object's pod, rules or subjects.
	Objects map[string][]string `json:"objects"`
}

// Reasons of objects that only look as if Kubernetes had created them.
const (
	// NotInInventory is the reason for an object that the new cluster did not have.
	NotInInventory = "it is not in the repository, and the cluster did not have it when it was new"
	// Altered is the reason for an object whose pods or rights are not those that it had then.
	Altered = "it is not in the repository, and its pods or rights were changed after the cluster was built"
)

// openInventory finds out whether Options.Inventory applies to the cluster.
func (v *verifier) openInventory(ctx context.Context) (err error) {
	now := &v.report.Inventory
	if now.Version, err = v.client.Version(ctx); err != nil {
		return err
	}
	namespaces := cluster.Resource{GroupVersionResource: schema.GroupVersionResource{Version: "v1", Resource: "namespaces"}, Kind: "Namespace"}
	system, err := v.client.Get(ctx, namespaces, "", metav1.NamespaceSystem)
	if err != nil {
		return fmt.Errorf("read namespace kube-system: %w", err)
	}
	now.ClusterID = string(system.GetUID())
	v.report.ClusterID = now.ClusterID
	v.report.ByInventory = v.Inventory != nil && v.Inventory.ClusterID == now.ClusterID && v.Inventory.Version == now.Version
	return nil
}

// leaf is a value in a guarded field. Its digest covers the value, and its place without list indexes.
type leaf struct {
	path   []string
	digest string
}

var listIndexes = regexp.MustCompile(`\[[0-9]+\]`)

// leavesOf returns the values in the guarded fields of a live object.
func leavesOf(kind schema.GroupKind, live map[string]any) (all []leaf) {
	var walk func(path []string, place string, value any)
	walk = func(path []string, place string, value any) {
		fields, isMap := value.(map[string]any)
		entries, isList := value.([]any)
		switch {
		case isMap && path[0] != "rules": // a rule counts as a whole
			for _, key := range guardedKeys(fields) {
				walk(append(slices.Clone(path), key), place+"."+key, fields[key])
			}
		case isList:
			for i, entry := range entries {
				walk(atIndex(path, i), place+"["+entryKey(entry)+"]", entry)
			}
		default:
			sum := sha256.Sum256(fmt.Appendf(nil, "%s %#v", place, value))
			all = append(all, leaf{path, base64.RawStdEncoding.EncodeToString(sum[:12])})
		}
	}
	for _, d := range additions(kind, nil, nil, live) {
		walk(d.path, listIndexes.ReplaceAllString(pathOf(d.path), "")+entryKey(d.have), d.have)
	}
	return all
}

// digests returns the sorted digests of leaves.
func digests(leaves []leaf) []string {
	out := make([]string, len(leaves))
	for i, l := range leaves {
		out[i] = l.digest
	}
	slices.Sort(out)
	return out
}

// inventoried applies the inventory to an object that is explained only by what it says about itself.
// It returns the reason if the object is extra. The caller must hold the lock.
func (v *verifier) inventoried(s stray) (extra string) {
	v.report.Inventory.Objects[s.id.String()] = s.digests
	if !v.report.ByInventory {
		return ""
	}
	switch recorded, found := v.Inventory.Objects[s.id.String()]; {
	case !found && v.expected[s.id]: // an add-on may come late
	case !found:
		return NotInInventory
	case !slices.Equal(recorded, s.digests):
		return Altered
	}
	return ""
}

// installed reports whether a rendered object may have come with the cluster. Repositories patch or
// replace such objects, for example CoreDNS.
func (v *verifier) installed(id manifests.ID) bool {
	return id.Namespace == metav1.NamespaceSystem || v.expected[id] || builtInRoleName(id)
}

// withoutInstalled removes the additions that a rendered object had when the cluster was new.
func (v *verifier) withoutInstalled(id manifests.ID, live map[string]any, additions []difference) []difference {
	leaves := leavesOf(id.GroupKind(), live)
	v.mu.Lock()
	defer v.mu.Unlock()
	v.report.Inventory.Objects[id.String()] = digests(leaves)
	if !v.report.ByInventory {
		return nil
	}
	later := slices.DeleteFunc(leaves, func(l leaf) bool { return slices.Contains(v.Inventory.Objects[id.String()], l.digest) })
	return slices.DeleteFunc(additions, func(d difference) bool {
		return !slices.ContainsFunc(later, func(l leaf) bool { return d.overlaps(difference{path: l.path}) })
	})
}

// comesAndGoes reports whether Kubernetes creates such objects during the whole life of a cluster: for
// nodes, for namespaces, for custom resources, or when a controller starts.
func comesAndGoes(s stray) bool {
	kind := s.id.GroupKind().String()
	return systemKinds[kind] || bornWithNamespace(s.id) || kind == "ClusterTrustBundle.certificates.k8s.io" ||
		kind == "APIService.apiregistration.k8s.io" && s.labels[autoManaged] != "" || // the API server deletes false ones
		(kind == "Secret" || kind == "ServiceAccount") && coreOfSystem(s)
}

// controllers has the kinds with pods that Kubernetes creates for other objects, and the kinds of those.
var controllers = map[string][]string{
	"Pod": {"ReplicaSet", "ReplicationController", "DaemonSet", "StatefulSet", "Job"}, "ReplicaSet": {"Deployment"}, "Job": {"CronJob"},
}

// ownersExplain reports whether the owners of an object can have created it. Kubernetes creates no other
// workloads, and no roles or webhooks. What the controller of a custom resource creates is unknown.
func (v *verifier) ownersExplain(s stray, owners []metav1.OwnerReference) bool {
	id := s.id
	// A kubelet never runs a mirror pod: it only stands for a file on its node.
	mirror := id.GroupKind().String() == "Pod" && s.annotations[corev1.MirrorPodAnnotationKey] != ""
	powerful := len(guarded(id.GroupKind())) > 0 || id.Group == "admissionregistration.k8s.io" || id.Group == "apiregistration.k8s.io"
	return slices.ContainsFunc(owners, func(o metav1.OwnerReference) bool {
		if !powerful || mirror && o.Kind == "Node" || o.Controller != nil && *o.Controller && slices.Contains(controllers[id.Kind], o.Kind) {
			return true
		}
		kind := schema.FromAPIVersionAndKind(o.APIVersion, o.Kind)
		_, served := v.kinds.Lookup(kind)
		return served && builtin.Lookup(kind.GroupKind()) == nil
	})
}
