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
)

// complete returns an InputError if the manifests refer to an object that is not among them and
// would be deleted with the Cluster. The new cluster would wait for it forever.
func (c *Clusters) complete(ctx context.Context, m *Manifests, obs Observation, after *lineage) error {
	for _, src := range m.Sources() {
		for _, key := range m.neededBy(src) {
			mapping, err := c.Client.RESTMapper().RESTMapping(key.GroupKind)
			if meta.IsNoMatchError(err) {
				continue
			}
			if err != nil {
				return fmt.Errorf("look up %s: %w", key.GroupKind, err)
			}
			live := &metav1.PartialObjectMetadata{}
			live.SetGroupVersionKind(mapping.GroupVersionKind)
			err = c.Reader.Get(ctx, client.ObjectKey{Namespace: m.Namespace, Name: key.Name}, live)
			if client.IgnoreNotFound(err) != nil && !apierrors.IsForbidden(err) {
				return fmt.Errorf("look for %s %s: %w", key.Kind, key.Name, err)
			}
			switch goes, err := after.goes(ctx, live); {
			case err != nil:
				return err
			case appliedByAnother(live, obs) && live.Labels[clusterv1.ClusterNameLabel] == "": // its owner recreates it
			case live.UID != "" && len(live.OwnerReferences) == 0 && (strings.HasSuffix(key.Kind, "Template") || src.Object.GetKind() == resourceSetKind):
				fallthrough // Cluster API is going to make this cluster its only owner
			case goes:
				return fault(src, "refers to %s %s, which would be deleted with the Cluster and is not in the cluster path; add it there", key.Kind, key.Name)
			case ownedOnlyBy(live, clusterv1.ClusterKind, src.Object.GetKind()):
				return fault(src, "refers to %s %s, which would be deleted with the last cluster that uses it. Add it to the cluster path, and %s", key.Kind, key.Name, markShared)
			}
		}
	}
	return nil
}

func ownedOnlyBy(live *metav1.PartialObjectMetadata, kinds ...string) bool {
	return len(live.OwnerReferences) > 0 && !slices.ContainsFunc(live.OwnerReferences, func(o metav1.OwnerReference) bool { return !slices.Contains(kinds, o.Kind) })
}

// neededBy returns the Cluster API objects, add-ons and credentials that an object refers to and that are not
// in the manifests. Providers generate other Secrets themselves.
func (m *Manifests) neededBy(src Source) (keys []objectKey) {
	find("spec", src.Object.Object["spec"], func(_, field string, value any) (string, string) {
		ref, _ := value.(map[string]any)
		group, _ := groupOf(ref)
		key := objectKey{schema.GroupKind{Group: group, Kind: cmp.Or(text(ref["kind"]), kindOfField(field))}, text(ref["name"])}
		wanted := inClusterAPI(group) && key.Kind != "Cluster" || key.Kind == "Secret" && slices.Contains(known.secretRefs, field) ||
			key.Kind != "" && src.Object.GetKind() == resourceSetKind
		if wanted && key.Name != "" && cmp.Or(text(ref["namespace"]), m.Namespace) == m.Namespace && !m.holds(key.Kind, key.Name) {
			keys = append(keys, key)
		}
		return "", ""
	})
	return keys
}

// NotInPath returns the workers and health checks of a live cluster that are not in its manifests,
// as "Kind name". A rebuilt cluster would not have them.
func (c *Clusters) NotInPath(ctx context.Context, m *Manifests) (missing []string, err error) {
	for _, kind := range []string{"MachineDeployment", "MachinePool", "MachineHealthCheck"} {
		list, err := c.listKind(ctx, clusterv1.GroupVersion.WithKind(kind), m.Namespace)
		if err != nil {
			return nil, err
		}
		for _, o := range list.Items {
			if o.Labels[clusterv1.ClusterNameLabel] == m.Name && !hasKey(o.Labels, clusterv1.ClusterTopologyOwnedLabel) && !m.holds(kind, o.Name) {
				missing = append(missing, kind+" "+o.Name)
			}
		}
	}
	return missing, nil
}

// exclusive returns an InputError if a control plane, infrastructure or bootstrap object is not among
// those of the cluster, and refused says so. Cluster API deletes such an object with any cluster that
// refers to it, even if it has other owners.
func (m *Manifests) exclusive(refused func(kind, name string) bool, problem string) error {
	for _, src := range m.Sources() {
		where, what := find("spec", src.Object.Object["spec"], func(path, field string, value any) (string, string) {
			ref, _ := value.(map[string]any)
			kind, name := text(ref["kind"]), text(ref["name"])
			if !slices.Contains(partReferences, field) || name == "" || strings.HasSuffix(kind, "Template") || m.indexOf(kind, name) >= 0 || !refused(kind, name) {
				return "", ""
			}
			return path, kind + " " + name
		})
		if where != "" && src.Object.GroupVersionKind().Group == classKind.Group {
			return fault(src, "%s refers to %s, %s", where, what, problem)
		}
	}
	return nil
}

// partReferences are the fields in which Cluster API's own kinds name those of providers.
var partReferences = []string{"infrastructureRef", "controlPlaneRef", "configRef"}
