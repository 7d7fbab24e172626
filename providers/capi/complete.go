package capi

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/keys"
	"github.com/refloat-dev/refloat/internal/nested"
)

// complete returns an InputError if the manifests refer to an object that is not among them and is
// missing or would be deleted with the Cluster. The new cluster would wait for it forever.
func (c *Clusters) complete(ctx context.Context, m *Manifests, obs Observation, after *lineage) error {
	for _, src := range m.Sources() {
		for _, key := range m.neededBy(src) {
			if err := c.remains(ctx, m.Namespace, src, key, obs, after); err != nil {
				return err
			}
		}
	}
	return nil
}

// remains returns an InputError unless the next cluster can count on the object that src refers to.
func (c *Clusters) remains(ctx context.Context, namespace string, src Source, key objectKey, obs Observation, after *lineage) error {
	mapping, err := c.Client.RESTMapper().RESTMapping(key.GroupKind)
	if meta.IsNoMatchError(err) {
		return nil
	}
	if err != nil {
		return fmt.Errorf("look up %s: %w", key.GroupKind, err)
	}
	live := newMetadata(mapping.GroupVersionKind)
	err = c.Reader.Get(ctx, client.ObjectKey{Namespace: namespace, Name: key.Name}, live)
	if client.IgnoreNotFound(err) != nil && !apierrors.IsForbidden(err) {
		return fmt.Errorf("look for %s %s: %w", key.Kind, key.Name, err)
	}
	if apierrors.IsNotFound(err) && inClusterAPI(key.Group) && key.Kind != classKind.Kind {
		return fault(src, "refers to %s %s, which is neither in the cluster path nor on the management cluster; "+
			"correct the name, or add the object", key.Kind, key.Name)
	}
	goes, err := after.goes(ctx, live)
	if err != nil {
		return err
	}
	// The object must go neither with this cluster nor with the last one that uses it.
	switch {
	case appliedByAnother(live, obs) && live.Labels[clusterv1.ClusterNameLabel] == "": // its owner recreates it
	case live.UID != "" && len(live.OwnerReferences) == 0 &&
		(strings.HasSuffix(key.Kind, "Template") || src.Object.GetKind() == resourceSetKind):
		fallthrough // Cluster API is going to make this cluster its only owner
	case goes:
		return fault(src, "refers to %s %s, which would be deleted with the Cluster and is not in the cluster path; add it there",
			key.Kind, key.Name)
	case ownedOnlyBy(live, clusterv1.ClusterKind, src.Object.GetKind()):
		return fault(src, "refers to %s %s, which would be deleted with the last cluster that uses it. Add it to the cluster path, and %s",
			key.Kind, key.Name, markShared)
	}
	return nil
}

func ownedOnlyBy(live *metav1.PartialObjectMetadata, kinds ...string) bool {
	return len(live.OwnerReferences) > 0 &&
		!slices.ContainsFunc(live.OwnerReferences, func(o metav1.OwnerReference) bool { return !slices.Contains(kinds, o.Kind) })
}

// neededBy returns the Cluster API objects, add-ons and credentials that an object refers to and that are not
// in the manifests. Providers generate other Secrets themselves.
func (m *Manifests) neededBy(src Source) (keys []objectKey) {
	for n := range walk("spec", src.Object.Object["spec"]) {
		ref, _ := n.value.(map[string]any)
		group, _ := groupOf(ref)
		key := objectKey{schema.GroupKind{Group: group, Kind: cmp.Or(text(ref["kind"]), kindOfField(n.key))}, text(ref["name"])}
		wanted := inClusterAPI(group) && key.Kind != "Cluster" || key.Kind == "Secret" && slices.Contains(known.secretRefs, n.key) ||
			key.Kind != "" && src.Object.GetKind() == resourceSetKind
		if wanted && key.Name != "" && cmp.Or(text(ref["namespace"]), m.Namespace) == m.Namespace && !m.holds(key.Kind, key.Name) {
			keys = append(keys, key)
		}
	}
	return keys
}

// NotInPath returns the workers and health checks of a live cluster that are not in its manifests,
// as "Kind name". A rebuilt cluster would not have them.
func (c *Clusters) NotInPath(ctx context.Context, m *Manifests) (missing []string, err error) {
	for _, kind := range []string{"MachineDeployment", "MachinePool", "MachineHealthCheck"} {
		list, err := c.metadataOfKind(ctx, clusterv1.GroupVersion.WithKind(kind), m.Namespace)
		if err != nil {
			return nil, err
		}
		for _, o := range list {
			if o.Labels[clusterv1.ClusterNameLabel] == m.Name && !hasKey(o.Labels, clusterv1.ClusterTopologyOwnedLabel) && !m.holds(kind, o.Name) {
				missing = append(missing, kind+" "+o.Name)
			}
		}
	}
	return missing, nil
}

// hasParts returns an InputError if a control plane, infrastructure or bootstrap object is not among
// those of the cluster. The cluster would never start, or would take that of another one with it.
func (m *Manifests) hasParts(src Source) error {
	if src.Object.GroupVersionKind().Group != clusterKind.Group {
		return nil
	}
	for _, part := range partsIn(src.Object.Object["spec"]) {
		switch {
		case m.indexOf(part.kind, part.name) >= 0:
		case m.holds(part.kind, part.name):
			return fault(src, "%s refers to %s %s, which Cluster API deletes with the cluster, so it cannot be shared; remove the annotation %s",
				part.field, part.kind, part.name, keys.AnnotationShared)
		default:
			return fault(src, "%s refers to %s %s, which is not in the cluster path; correct the name, or add the object there",
				part.field, part.kind, part.name)
		}
	}
	return nil
}

// sameGroups returns an InputError if a reference has the kind and name of an object in the cluster path,
// but another API group. Cluster API would neither start nor delete that cluster.
func (m *Manifests) sameGroups(src Source) error {
	for n := range walk("spec", src.Object.Object["spec"]) {
		ref, _ := n.value.(map[string]any)
		group, _ := groupOf(ref)
		if group == "" {
			continue
		}
		var groups []string
		for _, other := range slices.Concat(m.others, m.shared) {
			if key := keyOf(other.Object); key.Kind == text(ref["kind"]) && key.Name == text(ref["name"]) {
				groups = append(groups, key.Group)
			}
		}
		if len(groups) > 0 && !slices.Contains(groups, group) {
			return fault(src, "%s names the API group %s, but %s %s is in %q; correct the reference",
				n.path, group, ref["kind"], ref["name"], groups[0])
		}
	}
	return nil
}

// UsesParts returns an InputError if the Cluster lacks the reference to a control plane or infrastructure
// that the cluster path has. Cluster API accepts such a Cluster, and it never starts.
func (m *Manifests) UsesParts() error {
	src := m.cluster
	spec := nested.Map(src.Object.Object, "spec")
	if spec["topology"] != nil {
		return nil
	}
	used := partsIn(spec)
	for _, other := range m.others {
		key := keyOf(other.Object)
		for suffix, field := range map[string]string{"ControlPlane": "controlPlaneRef", "Cluster": "infrastructureRef"} {
			isUsed := func(p partReference) bool { return p.kind == key.Kind }
			if spec[field] == nil && inClusterAPI(key.Group) && strings.HasSuffix(key.Kind, suffix) && !slices.ContainsFunc(used, isUsed) {
				return fault(src, "spec.%s is missing, so the cluster would not use %s %s; add the reference", field, key.Kind, key.Name)
			}
		}
	}
	return nil
}
