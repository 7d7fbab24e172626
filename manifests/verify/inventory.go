package verify

import (
	"context"
	"crypto/sha256"
	"encoding/base64"
	"fmt"
	"regexp"
	"slices"
	"sync"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/cluster"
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

// inventoryCheck takes the inventory of a cluster, and compares it with that of the new cluster.
type inventoryCheck struct {
	// earlier is nil unless Options.Inventory applies to the cluster.
	earlier  *Inventory
	expected map[manifests.ID]bool

	mu  sync.Mutex
	now Inventory
}

func newInventoryCheck(expected []manifests.ID) *inventoryCheck {
	c := &inventoryCheck{expected: map[manifests.ID]bool{}, now: Inventory{Objects: map[string][]string{}}}
	for _, id := range expected {
		c.expected[id] = true
	}
	return c
}

// open finds out whether Options.Inventory applies to the cluster.
func (c *inventoryCheck) open(ctx context.Context, t *target) (err error) {
	now := &c.now
	if now.Version, err = t.client.Version(ctx); err != nil {
		return err
	}
	namespaces := cluster.Resource{Version: "v1", Resource: "namespaces", Kind: "Namespace"}
	system, err := t.client.Get(ctx, namespaces, "", metav1.NamespaceSystem)
	if err != nil {
		return fmt.Errorf("read namespace kube-system: %w", err)
	}
	now.ClusterID = string(system.GetUID())
	if t.Inventory != nil && t.Inventory.ClusterID == now.ClusterID && t.Inventory.Version == now.Version {
		c.earlier = t.Inventory
	}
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
// It returns the reason if the object is extra. It runs after all comparisons, so it needs no lock.
func (c *inventoryCheck) inventoried(s stray) (extra string) {
	c.now.Objects[s.id.String()] = s.digests
	if c.earlier == nil {
		return ""
	}
	switch recorded, found := c.earlier.Objects[s.id.String()]; {
	case !found && c.expected[s.id]: // an add-on may come late
	case !found:
		return NotInInventory
	case !slices.Equal(recorded, s.digests):
		return Altered
	}
	return ""
}

// installed reports whether a rendered object may have come with the cluster. Repositories patch or
// replace such objects, for example CoreDNS.
func (c *inventoryCheck) installed(id manifests.ID) bool {
	return id.Namespace == metav1.NamespaceSystem || c.expected[id] || builtInRoleName(id)
}

// withoutInstalled removes the additions that a rendered object had when the cluster was new.
func (c *inventoryCheck) withoutInstalled(id manifests.ID, live map[string]any, additions []difference) []difference {
	leaves := leavesOf(id.GroupKind(), live)
	c.mu.Lock()
	defer c.mu.Unlock()
	c.now.Objects[id.String()] = digests(leaves)
	if c.earlier == nil {
		return nil
	}
	later := slices.DeleteFunc(leaves, func(l leaf) bool { return slices.Contains(c.earlier.Objects[id.String()], l.digest) })
	return slices.DeleteFunc(additions, func(d difference) bool {
		return !slices.ContainsFunc(later, func(l leaf) bool { return d.overlaps(difference{path: l.path}) })
	})
}

// comesAndGoes reports whether Kubernetes creates such objects during the whole life of a cluster: for
// nodes, for namespaces, for custom resources, or when a controller starts.
func comesAndGoes(s stray) bool {
	kind := s.id.GroupKind().String()
	return systemKinds.Has(kind) || bornWithNamespace(s.id) || kind == "ClusterTrustBundle.certificates.k8s.io" ||
		kind == "APIService.apiregistration.k8s.io" && s.labels[autoManaged] != "" || // the API server deletes false ones
		(kind == "Secret" || kind == "ServiceAccount") && coreOfSystem(s)
}

// controllers has the kinds with pods that Kubernetes creates for other objects, and the kinds of those.
var controllers = map[string][]string{
	"Pod": {"ReplicaSet", "ReplicationController", "DaemonSet", "StatefulSet", "Job"}, "ReplicaSet": {"Deployment"}, "Job": {"CronJob"},
}
