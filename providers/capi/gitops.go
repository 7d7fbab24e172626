package capi

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"maps"
	"strings"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/keys"
	"github.com/refloat-dev/refloat/api/v1beta1"
	words "github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/providers/capi/owners"
	"github.com/refloat-dev/refloat/providers/capi/template"
)

// GitOps suspends and resumes the objects of Flux and Argo CD that would recreate a Cluster during its deletion.
type GitOps struct {
	clusters *Clusters
	catalog  *Catalog
}

func (g *GitOps) owners() owners.Client {
	return owners.Client{Reader: g.clusters.Reader, Writer: g.clusters.Destroyer}
}

// Owners returns the Flux and Argo CD objects to suspend before a Cluster is deleted, and notes for
// users. With m, it includes the owners of its other objects. It returns a RefusedError if Refloat
// cannot suspend one. It changes nothing.
func (g *GitOps) Owners(ctx context.Context, inc Incarnation, m *template.Manifests) (found []owners.Ref, notes []string, err error) {
	manifests := []template.Source{{Object: g.catalog.clusterNamed(inc)}}
	if m != nil {
		manifests = append(manifests, m.Others...)
	}
	seen := map[owners.Ref]bool{{}: true}
	for i, src := range manifests {
		live, err := g.catalog.metadataOf(ctx, src.Object)
		if err != nil {
			return nil, nil, err
		}
		if live == nil {
			continue
		}
		named := owners.Of(live)
		if manager := owners.Manager(live); i == 0 && manager != "" && named == (owners.Ref{}) {
			notes = append(notes, fmt.Sprintf("%s applied Cluster %s, but no label names its owner. "+
				"If it still does, suspend it, or it recreates the cluster", manager, inc))
		}
		if seen[named] {
			continue
		}
		seen[named] = true
		owner, err := g.suspendable(ctx, inc, live)
		switch {
		case err != nil:
			return nil, nil, err
		case owner == nil:
		case owner.Manual():
			notes = append(notes, fmt.Sprintf("%s manages %s; do not sync it while the cluster is deleted", owner.Ref(), describe(live)))
		case owner.Shared():
			notes = append(notes, fmt.Sprintf("%s applies more than Cluster %s, and applies nothing while that cluster is down", owner.Ref(), inc))
			fallthrough
		default:
			found = append(found, owner.Ref())
		}
	}
	return found, notes, nil
}

// suspendable returns the owner of an object after a check that Refloat can suspend it; nil if it
// has none.
func (g *GitOps) suspendable(ctx context.Context, inc Incarnation, live *metav1.PartialObjectMetadata) (*owners.Owner, error) {
	named := owners.Of(live)
	owner, err := g.owners().Find(ctx, live)
	switch {
	case live.Kind != clusterv1.ClusterKind && owner == nil && (err == nil || apierrors.IsForbidden(err)):
		return nil, nil // users remove an outdated label only from the Cluster
	case apierrors.IsForbidden(err):
		return nil, ownerRefusal(named, inc, "Refloat may not read it. Grant the rights in deploy/gitops, or run: %s; %s",
			named.SuspendCommand(), named.UnmarkCommand(live))
	case err != nil:
		return nil, err
	case owner == nil:
		return nil, ownerRefusal(named, inc, "it is not on this management cluster, or does not list the Cluster. "+
			"Suspend it where it runs (%s), then run: %s", named.SuspendCommand(), named.UnmarkCommand(live))
	case owner.Manual():
		return owner, nil
	}
	why, err := g.owners().Reverted(ctx, *owner)
	if why != "" {
		return nil, ownerRefusal(owner.Ref(), inc, "%s", why)
	}
	if err == nil && g.clusters.Destroyer != nil {
		err = g.owners().MaySuspend(ctx, *owner, inc.String())
	}
	return owner, ifForbidden(err, owner.Ref(), inc)
}

func ownerRefusal(ref owners.Ref, inc Incarnation, format string, args ...any) error {
	return refusedf(v1beta1.ReasonGitOpsOwner,
		"%s would recreate Cluster %s during its deletion, and %s", ref, inc, fmt.Sprintf(format, args...))
}

func ifForbidden(err error, ref owners.Ref, inc Incarnation) error {
	if apierrors.IsForbidden(err) {
		return ownerRefusal(ref, inc, "Refloat may not suspend it. Allow that (kubectl apply -k deploy/gitops), or suspend it yourself: %s",
			ref.SuspendCommand())
	}
	return err
}

// SuspendedOwners returns the owners that earlier runs left suspended for a cluster.
func (g *GitOps) SuspendedOwners(ctx context.Context, inc Incarnation) ([]owners.Ref, error) {
	return g.owners().SuspendedFor(ctx, inc.String())
}

// SuspendOwner suspends an owner for a cluster, and reports whether it may still be applying objects.
// It can be repeated. wanted is the same as for CreateWhile.
func (g *GitOps) SuspendOwner(
	ctx context.Context, ref owners.Ref, inc Incarnation, wanted func(context.Context) error,
) (busy bool, err error) {
	owner, err := g.owners().Get(ctx, ref)
	if err != nil || owner == nil {
		return false, ifForbidden(err, ref, inc)
	}
	if err := wanted(ctx); err != nil {
		return false, err
	}
	suspended := owner.SuspendFor(inc.String())
	err = g.owners().Change(ctx, *owner, suspended)
	return suspended.Busy(), ifForbidden(err, ref, inc)
}

// ResumeOwner ends the suspension for a cluster if the Cluster exists, and returns the outcome for
// users. It can be repeated. wanted is the same as for CreateWhile.
func (g *GitOps) ResumeOwner(
	ctx context.Context, ref owners.Ref, inc Incarnation, wanted func(context.Context) error,
) (outcome string, err error) {
	owner, err := g.owners().Get(ctx, ref)
	if err != nil || owner == nil {
		return "no longer exists", err
	}
	cluster, err := g.catalog.metadataOf(ctx, g.catalog.clusterNamed(inc))
	if err = cmp.Or(err, wanted(ctx)); err != nil {
		return "", err
	}
	after := *owner
	if cluster != nil && cluster.DeletionTimestamp == nil {
		if err := g.handOver(ctx, cluster, *owner); err != nil {
			return "", err
		}
		after = owner.ResumeFor(inc.String())
	}
	switch err := g.owners().Change(ctx, *owner, after); {
	case !after.Suspended():
		return "is active", err
	case len(after.Clusters()) == 0:
		return "stays suspended, because a user suspended it", err
	default:
		return "stays suspended until Refloat rebuilds " + words.Shorten(strings.Join(after.Clusters(), ", "), 200), err
	}
}

// CreatedFor returns manifests whose fields belong to the owner's field manager. Otherwise, a field
// would stay when a later commit removes it.
func CreatedFor(m *template.Manifests, ref owners.Ref) *template.Manifests {
	out := *m
	if ref.Kind == owners.Kustomization {
		out.Manager = owners.FluxManager
	}
	return &out
}

// handOver labels a new Cluster for its owner, which may stay suspended for other clusters. It also
// claims Refloat's own labels and annotations, which Flux would remove after CreatedFor.
func (g *GitOps) handOver(ctx context.Context, cluster *metav1.PartialObjectMetadata, owner owners.Owner) error {
	if owners.Of(cluster) != (owners.Ref{}) || !owner.Applies(cluster) {
		return nil
	}
	ours := func(all map[string]string) map[string]string {
		all = maps.Clone(all)
		maps.DeleteFunc(all, func(key, _ string) bool { return !strings.HasPrefix(key, keys.Prefix) })
		return all
	}
	marks := &metav1.PartialObjectMetadata{TypeMeta: cluster.TypeMeta,
		Namespace: cluster.Namespace, Name: cluster.Name, UID: cluster.UID, ResourceVersion: cluster.ResourceVersion,
		Labels: ours(cluster.Labels), Annotations: ours(cluster.Annotations)}
	owner.Ref().Mark(marks)
	data, err := json.Marshal(marks)
	if err == nil {
		err = g.clusters.Destroyer.Patch(ctx, marks, client.RawPatch(types.ApplyPatchType, data), client.FieldOwner("refloat"))
	}
	if err != nil {
		return fmt.Errorf("label Cluster %s for %s: %w", cluster.Name, owner.Ref(), err)
	}
	return nil
}
