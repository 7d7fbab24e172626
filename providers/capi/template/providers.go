package template

import (
	"slices"

	"embed"

	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/refloat-dev/refloat/internal/nested"
	"github.com/refloat-dev/refloat/internal/yamldoc"
)

// provider is a document of providers.yaml. It lists what the API of a provider names.
type provider struct {
	// ClusterScoped kinds are shared by all clusters. So are the kinds of other API groups in External.
	ClusterScoped, External []string
	// ClusterOwned are resources of other API groups whose controllers make a Cluster their owner.
	ClusterOwned []string
	// Released are external kinds that the provider owns while it uses them, and releases itself.
	Released []string
	// Borrowers are kinds that own the Secrets that they use, and release them when they are deleted.
	Borrowers []string
	// SecretRefs are fields that name a Secret without a kind. Refs name other objects without a
	// kind; fields that end in Ref need no entry.
	SecretRefs, Refs []string
	// Generated are the suffixes of Secrets that the provider creates for an object.
	Generated []string
	// NameLabels have the name of a cluster, or of its control plane, on the objects that the provider creates for it.
	NameLabels []string
	// Existing are fields that select existing resources, or whose names are unique only within a
	// cluster. A drill keeps them.
	Existing []string
	// NeedEndpoint are kinds that do not work without spec.controlPlaneEndpoint.
	NeedEndpoint []string
	// Claims are fields whose values a drill must not have in common with the live cluster.
	Claims []field
	// OwnerTags, followed by the name of a cluster, mark the cloud resources that are deleted with it. The provider
	// writes them into the spec, beside the ID.
	OwnerTags []string
	// Borrowed are fields that select an existing resource that the provider changes for good, if Within is set, too.
	Borrowed []field
	// Allocated are addresses of the API server that the provider releases with the cluster.
	Allocated []allocation
	// Tags are fields with tags of cloud resources, besides those that are named so.
	Tags []string
	// RoleTags, after the name of a cluster, are the tags that the provider gives to its machines.
	RoleTags []string
}

// allocation is a field of a live object with an address. If the field Unless is set, the address is the user's.
type allocation struct{ Kind, Path, Unless string }

//go:embed providers.yaml
var providersFile embed.FS

// known is one entry for all providers. The variables of a ClusterClass have the same field names, and do not tell their provider.
// Parse refuses all manifests if errProviders is set.
var known, errProviders = readProviders()

// readProviders joins the lists of all documents.
func readProviders() (all provider, err error) {
	documents, err := yamldoc.ReadAll[map[string][]any](providersFile, "*")
	if err != nil {
		return all, err
	}
	lists := map[string][]any{}
	for _, document := range documents {
		for name, list := range *document {
			lists[name] = append(lists[name], list...)
		}
	}
	err = nested.Decode(lists, &all)
	return all, err
}

// IsClusterOwned reports whether a provider makes a Cluster the owner of objects of this CRD outside of Cluster API.
func IsClusterOwned(definition string) bool { return slices.Contains(known.ClusterOwned, definition) }

// IsReleased reports whether a provider releases the objects of a kind before their cluster is gone.
func IsReleased(kind schema.GroupKind) bool { return slices.Contains(known.Released, kind.String()) }

// BorrowsSecrets reports whether the objects of a kind own the Secrets that they name only until they are deleted.
func BorrowsSecrets(kind string) bool { return slices.Contains(known.Borrowers, kind) }

// IsGenerated reports whether a provider creates a Secret with this suffix after the name of one of its objects.
func IsGenerated(suffix string) bool { return slices.Contains(known.Generated, suffix) }

// IsLabeledFor reports whether labels say that a provider has created an object for a cluster.
func IsLabeledFor(cluster string, labels map[string]string) bool {
	return slices.ContainsFunc(known.NameLabels, func(key string) bool { return labels[key] == cluster })
}
