package lint

import (
	"cmp"
	"path"
	"regexp"
	"slices"
	"strings"

	"github.com/refloat-dev/refloat/internal/nested"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/gitops/flux"
	"github.com/refloat-dev/refloat/manifests/kinds"
	"github.com/refloat-dev/refloat/manifests/kinds/openshift"
)

// Assumptions are what the user says that a new cluster has, besides what is outside Git by design.
type Assumptions struct {
	// Namespaces has "*" if the tool that rendered the manifests creates them all.
	Namespaces     []string `json:"namespaces,omitempty"`
	StorageClasses []string `json:"storageClasses,omitempty"`
}

// Need is something that a new cluster must have, and that is outside Git by design.
type Need struct {
	// What completes the sentence "A new cluster also needs".
	What string `json:"what"`
	// Object is set if it is one object.
	Object manifests.ID `json:"object,omitzero"`
	// Key is true if it decrypts values, which were not checked without it.
	Key bool `json:"key,omitempty"`
}

// assume removes the findings that are needs, and returns each need once.
func (c *checker) assume() (needs []Need) {
	if c.in.Assume == nil {
		return nil
	}
	if openshift.Declared(c.known) {
		needs = append(needs, Need{What: "OpenShift"})
	}
	c.found = slices.DeleteFunc(c.found, func(f Finding) bool {
		need := cmp.Or(c.neededKey(f), c.neededByTool(f), c.neededFromPlatform(f))
		if need.What != "" && !slices.Contains(needs, need) {
			needs = append(needs, need)
		}
		return need.What != ""
	})
	if slices.ContainsFunc(needs, func(n Need) bool { return n.Key && n.Object.Name != "" }) {
		needs = slices.DeleteFunc(needs, func(n Need) bool { return n == someSOPSKey })
	}
	slices.SortFunc(needs, func(a, b Need) int { return strings.Compare(strings.ToLower(a.What), strings.ToLower(b.What)) })
	return needs
}

// someSOPSKey is the need if no Kustomization names the Secret.
var someSOPSKey = Need{What: "the key for SOPS", Key: true}

func object(id manifests.ID, why string) Need {
	return Need{What: id.String() + ", " + why, Object: id}
}

// neededKey covers the keys that decrypt the repository. A key that was given and does not fit stays an error.
func (c *checker) neededKey(f Finding) Need {
	decrypts := func(it *item) bool {
		return it.in(secretKind, nested.String(it.spec, "decryption", "secretRef", "name")) == f.missing
	}
	switch {
	case f.Rule == "sops-key" && len(c.sopsKeys().Names()) == 0:
		return someSOPSKey
	case f.Rule == "sealed-secrets-key" && f.Subject == sealedSecretsName:
		return Need{What: "the key of Sealed Secrets from the present cluster", Key: true}
	case f.Rule == "missing-secret" && slices.ContainsFunc(c.byKind[fluxKind], decrypts):
		need := object(f.missing, "with the key for SOPS")
		need.Key = slices.ContainsFunc(c.items, func(it *item) bool { return it.raw["sops"] != nil })
		return need
	}
	return Need{}
}

var (
	argoNamespace = regexp.MustCompile(`argo|gitops|cd$`)
	toolAccount   = regexp.MustCompile(`^(flux-operator|(kustomize|helm|source|notification)-controller|argocd-.*)$`)
)

// neededByTool covers Flux and Argo CD, and what is created when they are installed.
func (c *checker) neededByTool(f Finding) Need {
	switch id := f.missing; {
	case f.Rule == "missing-definition" && (f.Subject == fluxTool.name || f.Subject == argoTool.name):
		return Need{What: f.Subject}
	case f.Rule == "missing-definition" && f.Object.Group == fluxInstanceKind.Group && len(c.byKind[fluxInstanceKind]) > 0:
		return Need{What: "the Flux Operator"}
	case f.Rule == "missing-namespace" && c.toolIn(id.Name) != "":
		return object(id, "for "+c.toolIn(id.Name))
	case f.Rule == "missing-service-account" && toolAccount.MatchString(id.Name) && c.toolIn(id.Namespace) != "":
		return object(id, "which comes with "+c.toolIn(id.Namespace))
	case f.Rule == "missing-secret" && c.readsRoot(id):
		return object(id, "with which Flux reads this repository")
	}
	return Need{}
}

// toolIn returns the tool whose own namespace this is, or "".
func (c *checker) toolIn(namespace string) string {
	for _, it := range c.items {
		switch {
		case it.id.Namespace != namespace:
		case it.is(fluxInstanceKind), namespace == flux.Bootstrap && flux.Owns(it.id.GroupKind()):
			return fluxTool.name
		case (it.is(applicationKind) || it.is(applicationSetKind)) && argoNamespace.MatchString(namespace):
			return argoTool.name
		}
	}
	return ""
}

// readsRoot reports whether a Secret has the credentials with which Flux first reads the repository. They cannot be in it.
func (c *checker) readsRoot(secret manifests.ID) bool {
	for _, it := range c.items {
		switch {
		case it.id.Namespace != secret.Namespace:
		case it.is(fluxInstanceKind) && nested.String(it.spec, "sync", "pullSecret") == secret.Name:
			return true
		case it.id.Group == sourceGroup && nested.String(it.spec, "secretRef", "name") == secret.Name && c.rootSource(it):
			return true
		}
	}
	return false
}

// rootSource reports whether a source is that of flux bootstrap, or of a Kustomization that syncs a state path.
func (c *checker) rootSource(source *item) bool {
	return source.id.Name == flux.Bootstrap || slices.ContainsFunc(c.byKind[fluxKind], func(k *item) bool {
		syncs := func(u manifests.Unit) bool { return u.Name == path.Clean("./"+nested.String(k.spec, "path")) }
		return nested.String(k.spec, "sourceRef", "name") == source.id.Name && slices.ContainsFunc(c.in.Units, syncs)
	})
}

// neededFromPlatform covers what clouds and distributions install, and what the user has named.
func (c *checker) neededFromPlatform(f Finding) Need {
	id, platform := f.missing, ""
	switch f.Rule {
	case "default-storage-class":
		return Need{What: "a default StorageClass"}
	case "missing-definition":
		if platform = kinds.PlatformWith(c.groupsOf, f.Object.Group); platform != "" {
			return Need{What: "the kinds of " + f.Object.Group + ", which come with " + platform}
		}
	case "missing-namespace":
		if contains(c.in.Assume.Namespaces, id.Name, "*") {
			return Need{What: id.String(), Object: id}
		}
		platform = kinds.PlatformWith(func(p kinds.Platform) []string { return p.Namespaces }, id.Name)
	case "missing-storage-class":
		if contains(c.in.Assume.StorageClasses, id.Name) {
			return Need{What: id.String(), Object: id}
		}
		platform = platformOfClass(id.Name)
	}
	if platform == "" {
		return Need{}
	}
	return object(id, "which comes with "+platform)
}

// groupsOf returns the API groups that a cluster of these manifests gets from a platform.
func (c *checker) groupsOf(p kinds.Platform) []string {
	sign := func(it *item) bool {
		return contains(p.Groups, it.id.Group) ||
			contains(p.Namespaces, it.id.Namespace) ||
			contains(p.StorageClasses, nested.String(it.spec, "storageClassName"))
	}
	if slices.ContainsFunc(c.items, sign) {
		return slices.Concat(p.Groups, p.AlsoGroups)
	}
	return p.Groups
}

func platformOfClass(name string) string {
	return kinds.PlatformWith(func(p kinds.Platform) []string { return p.StorageClasses }, name)
}
