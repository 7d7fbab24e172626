package lint

import (
	"cmp"
	"path"
	"regexp"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/refloat-dev/refloat/internal/nested"
	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/gitops"
	"github.com/refloat-dev/refloat/manifests/gitops/flux"
	"github.com/refloat-dev/refloat/manifests/index"
	"github.com/refloat-dev/refloat/manifests/kinds"
	"github.com/refloat-dev/refloat/manifests/kinds/openshift"
)

// Assumptions are what the user says that a new cluster has, besides what is outside Git by design.
type Assumptions struct {
	// Namespaces has "*" if the tool that rendered the manifests creates them all.
	Namespaces     []string `json:"namespaces,omitempty"`
	StorageClasses []string `json:"storageClasses,omitempty"`
	// Readme is that of the repository, in lower case. It often names the distribution.
	Readme string `json:"-"`
	ByHand ByHand `json:"-"`
}

// ByHand is what the pages and scripts of a repository say about steps outside of Flux and Argo CD. Each value is a file.
type ByHand struct {
	// Created has the objects that the instructions create. An ID without a namespace can be in any.
	Created map[manifests.ID]string
	// Mentioned has the objects that any file creates, and what may be the name of a Secret.
	Mentioned map[manifests.ID]string
	// Installed has the words of the commands that install something.
	Installed map[string]string
}

// Need is something that a new cluster must have, and that is outside Git by design.
type Need struct {
	// What completes the sentence "A new cluster also needs".
	What string `json:"what"`
	// Object is set if it is one object.
	Object manifests.ID `json:"object,omitzero"`
	// Key is true if it decrypts values, which were not checked without it.
	Key bool `json:"key,omitempty"`
	// Guessed is true if a page or a script only names the object. Refloat has not found a command that creates it.
	Guessed bool `json:"guessed,omitempty"`
}

// assume removes the findings that are needs, and returns each need once.
func assume(c *checker) (needs []Need) {
	if c.in.Assume == nil {
		return nil
	}
	if c.in.Stripped && !anySOPSKey(c) && len(gitops.SOPSKeys(c.in.Given).Names()) == 0 {
		needs = append(needs, someSOPSKey)
	}
	if openshift.Declared(c.known) {
		needs = append(needs, Need{What: "OpenShift"})
	}
	own := unlistedSource(c)
	c.found = slices.DeleteFunc(slices.Clone(c.found), func(f Finding) bool { // bringsGroup reads c.found
		need := cmp.Or(neededKey(c, f), neededSource(c, f, own), neededByTool(c, f), neededByHand(c, f), neededFromPlatform(c, f))
		if need.What != "" && !slices.Contains(needs, need) {
			needs = append(needs, need)
		}
		return need.What != ""
	})
	needs = slices.Concat(needs, leftToUser(c), lateProjects(c), absentProvisioners(c))
	if needsKey := noteSecretValues(c); needsKey && !slices.Contains(needs, someSOPSKey) {
		needs = append(needs, someSOPSKey)
	}
	if slices.ContainsFunc(needs, func(n Need) bool { return n.Key && n.Object.Name != "" }) {
		needs = text.Without(needs, someSOPSKey)
	}
	for i, need := range needs { // a variable can put a private value into a name
		needs[i].What = c.private.Scrub(need.What)
	}
	slices.SortFunc(needs, func(a, b Need) int { return strings.Compare(strings.ToLower(a.What), strings.ToLower(b.What)) })
	return slices.Compact(needs)
}

// someSOPSKey is the need if no Kustomization names the Secret.
var someSOPSKey = Need{What: "the key for SOPS", Key: true}

func object(id manifests.ID, why string) Need {
	return Need{What: id.String() + ", " + why, Object: id}
}

// neededKey covers the keys that decrypt the repository. A key that was given and does not fit stays an error.
func neededKey(c *checker, f Finding) Need {
	decrypts := func(it *item) bool {
		return it.Beside(index.Secret, nested.String(it.Spec, "decryption", "secretRef", "name")) == f.Missing
	}
	forArgoCD := strings.HasSuffix(f.Object.Name, "-repo-server") && namedLikeSOPSKey(f.Missing)
	switch {
	case f.Rule == "sops-key" && len(gitops.SOPSKeys(c.in.Given).Names()) == 0:
		return someSOPSKey
	case f.Rule == "sealed-secrets-key" && f.Subject == sealedSecretsName:
		return Need{What: "the key of Sealed Secrets from the present cluster", Key: true}
	case f.Rule == "missing-secret" && (forArgoCD || slices.ContainsFunc(c.OfKind(index.FluxKustomization), decrypts)):
		need := object(f.Missing, "with the key for SOPS")
		encrypted := func(it *item) bool { return it.Raw["sops"] != nil || it.ID.Kind == encryptedData }
		need.Key = slices.ContainsFunc(slices.Concat(c.Items, c.opaque), encrypted)
		return need
	}
	return Need{}
}

var (
	argoNamespace = regexp.MustCompile(`argo|gitops|cd$`)
	toolAccount   = regexp.MustCompile(`^(flux-operator|(kustomize|helm|source|notification)-controller|argocd-.*)$`)
)

// neededByTool covers Flux and Argo CD, and what is created when they are installed.
func neededByTool(c *checker, f Finding) Need {
	switch id := f.Missing; {
	case f.Rule == "missing-definition" && (f.Subject == fluxTool.name || f.Subject == argoTool.name):
		return Need{What: f.Subject}
	case f.Rule == "missing-definition" && f.Object.Group == index.FluxInstance.Group && len(c.OfKind(index.FluxInstance)) > 0:
		return Need{What: "the Flux Operator"}
	case f.Rule == "missing-namespace" && toolIn(c, id.Name) != "":
		return object(id, "for "+toolIn(c, id.Name))
	case f.Rule == "missing-service-account" && toolAccount.MatchString(id.Name) && toolIn(c, id.Namespace) != "":
		return object(id, "which comes with "+toolIn(c, id.Namespace))
	case f.Rule == "missing-secret" && readsRoot(c, id):
		return object(id, "with which Flux reads this repository")
	}
	return Need{}
}

// neededByHand covers the objects that the instructions of the repository create.
func neededByHand(c *checker, f Finding) Need {
	if file := fileFor(f, c.in.Assume.ByHand.Created); file != "" {
		return object(f.Missing, "created as in "+file)
	}
	return Need{}
}

// fileFor returns the page or script that has the object which a finding misses, or "".
func fileFor(f Finding, files map[manifests.ID]string) string {
	if !slices.Contains([]string{"missing-secret", "missing-configmap", "missing-namespace"}, f.Rule) {
		return ""
	}
	anywhere := f.Missing
	anywhere.Namespace = ""
	return cmp.Or(files[f.Missing], files[anywhere])
}

// leftToUser turns the errors about what a page or a script seems to provide into warnings, and returns it as needs.
// The text may say anything about it, so a gap remains.
func leftToUser(c *checker) (needs []Need) {
	byHand := c.in.Assume.ByHand
	for i, f := range c.found {
		if f.Severity != Error && f.Outlook != Unlikely {
			continue
		}
		switch product, page := productOf(f), fileFor(f, byHand.Mentioned); {
		case byHand.Installed[product] != "":
			needs = append(needs, Need{What: product + ", installed as in " + byHand.Installed[product]})
		case page != "":
			need := object(f.Missing, "which "+page+" names")
			need.Guessed = true
			needs = append(needs, need)
		default:
			continue
		}
		f.Severity, f.Outlook, f.Excusable, f.Gap = Warning, "", false, byUser
		c.found[i] = f
	}
	return needs
}

// lateProjects returns the AppProjects that come only through an Application of their own. Argo CD does not sync an Application
// without its project.
func lateProjects(c *checker) (needs []Need) {
	for _, u := range c.in.Units {
		project := projectOf(c, definitionOfUnit(c.state, u.Name))
		if project == nil || project.ID.Name == "default" { // Argo CD creates that one
			continue
		}
		inTime := func(unit string) bool { return !unitsUpTo(c, unit)[u.Name] }
		if !slices.ContainsFunc(unitsWith(c, project), inTime) {
			needs = append(needs, object(project.ID, "applied with kubectl, because Argo CD needs it to sync "+project.Origin.File))
		}
	}
	return needs
}

// commonWords are in the names of many provisioners, and so do not tell their product.
var commonWords = []string{"com", "csi", "driver", "io", "k8s", "org", "provisioner", "sigs", "storage"}

// absentProvisioners returns the provisioners that claims use, unless a CSIDriver, an unread part or an image has a similar name.
func absentProvisioners(c *checker) (needs []Need) {
	var signs []string
	for _, it := range slices.Concat(c.OfKind(schema.ParseGroupKind("CSIDriver.storage.k8s.io")), c.opaque) {
		signs = append(signs, it.ID.Name)
	}
	named, broad := c.Creators(manifests.NewID(index.Volume, "", ""))
	for _, w := range c.workloads {
		if named[w.Account()] || broad[w.Account()] { // otherwise it is no provisioner
			for _, each := range containers(w) {
				signs = append(signs, nested.String(each.raw, "image"))
			}
		}
	}
	all := strings.Join(signs, " ")
	for _, claim := range c.claims() {
		class := classOf(c, claim.raw)
		if !hasProvisioner(class) {
			continue
		}
		provisioner := class.Text("provisioner")
		words := strings.FieldsFunc(provisioner, func(r rune) bool { return strings.ContainsRune("./-", r) })
		words = slices.DeleteFunc(words, func(word string) bool { return slices.Contains(commonWords, word) })
		if !text.ContainsAny(all, words...) {
			needs = append(needs, Need{What: "the provisioner " + provisioner + ", for StorageClass " + class.ID.Name})
		}
	}
	return needs
}

// productOf returns the likely name of what would bring a missing CRD or namespace; "" for other findings.
func productOf(f Finding) string {
	switch f.Rule {
	case "missing-namespace":
		return strings.TrimSuffix(f.Missing.Name, "-system")
	case manifests.MissingDefinition:
		domain := tool(f.Object.Group)
		if strings.HasSuffix(domain, "k8s.io") { // many projects share it
			domain = f.Object.Group
		}
		product, _, _ := strings.Cut(domain, ".")
		return product
	}
	return ""
}

// neededSource covers the source of this repository, if the installer of Flux creates it.
func neededSource(c *checker, f Finding, own manifests.ID) Need {
	if f.Rule == "missing-source" && f.Missing == own && c.expanded[f.Object] {
		return object(own, "from which Flux reads this repository")
	}
	return Need{}
}

// unlistedSource returns the GitRepository that is not in Git and is taken for this repository; zero if there is none. Flux is
// installed with one source, so any other may be a typo. It is that of flux bootstrap, or else the one that is named most.
func unlistedSource(c *checker) (own manifests.ID) {
	uses := map[manifests.ID]int{}
	for _, r := range c.refs {
		if r.to.Kind != "GitRepository" || !c.expanded[r.from.ID] || c.present(r.to) {
			continue
		}
		if r.to.Name == flux.Bootstrap {
			return r.to
		}
		if uses[r.to]++; uses[r.to] > uses[own] {
			own = r.to
		}
	}
	return own
}

// toolIn returns the tool whose own namespace this is, or "".
func toolIn(c *checker, namespace string) string {
	for _, it := range c.Items {
		switch {
		case it.ID.Namespace != namespace:
		case it.Is(index.FluxInstance), namespace == flux.Bootstrap && flux.Owns(it.ID.GroupKind()):
			return fluxTool.name
		case syncsRoot(c, it) && c.Find(index.FluxKustomization, flux.Bootstrap, flux.Bootstrap) == nil:
			return fluxTool.name
		case (it.Is(index.Application) || it.Is(index.ApplicationSet)) && argoNamespace.MatchString(namespace) && !c.leavesHome(it):
			return argoTool.name
		}
	}
	return ""
}

// readsRoot reports whether a Secret has the credentials with which Flux first reads the repository. They cannot be in it.
func readsRoot(c *checker, secret manifests.ID) bool {
	for _, it := range c.Items {
		switch {
		case it.ID.Namespace != secret.Namespace:
		case it.Is(index.FluxInstance) && nested.String(it.Spec, "sync", "pullSecret") == secret.Name:
			return true
		case it.ID.Group == sourceGroup && nested.String(it.Spec, "secretRef", "name") == secret.Name && rootSource(c, it):
			return true
		}
	}
	return false
}

// rootSource reports whether a source is that of flux bootstrap, or of a Kustomization that syncs a state path.
func rootSource(c *checker, source *item) bool {
	return source.ID.Name == flux.Bootstrap || slices.ContainsFunc(c.OfKind(index.FluxKustomization), func(k *item) bool {
		return nested.String(k.Spec, "sourceRef", "name") == source.ID.Name && syncsRoot(c, k)
	})
}

// syncsRoot reports whether an object is a Kustomization of Flux whose directory is or contains a state path.
func syncsRoot(c *checker, it *item) bool {
	dir := path.Clean("./" + nested.String(it.Spec, "path"))
	inside := func(u manifests.Unit) bool { return strings.HasPrefix(u.Name+"/", dir+"/") }
	return it.Is(index.FluxKustomization) && slices.ContainsFunc(c.in.Units, inside)
}

// neededFromPlatform covers what clouds and distributions install, and what the user has named.
func neededFromPlatform(c *checker, f Finding) Need {
	id, a := f.Missing, c.in.Assume
	switch {
	case f.Rule == "default-storage-class":
		return Need{What: "a default StorageClass"}
	case f.Rule == "missing-namespace" && contains(a.Namespaces, id.Name, "*"),
		f.Rule == "missing-storage-class" && contains(a.StorageClasses, id.Name):
		return Need{What: id.String(), Object: id}
	}
	for _, p := range platforms(c) {
		if f.Rule == "missing-definition" && bringsGroup(c, p, f.Object.Group) {
			return Need{What: "the kinds of " + f.Object.Group + ", which come with " + p.Name}
		}
		if bringsObject(p, f) {
			return object(id, "which comes with "+p.Name)
		}
	}
	return Need{}
}

// platforms returns those that the cluster may run on.
func platforms(c *checker) []kinds.Platform {
	all := kinds.Collect(func(p *kinds.Product) []kinds.Platform { return p.Platforms })
	return slices.DeleteFunc(all, func(p kinds.Platform) bool { return inReadme(c, p.Rivals) && !inReadme(c, p.Words) })
}

func inReadme(c *checker, words []string) bool {
	return c.in.Assume != nil && text.ContainsAny(c.in.Assume.Readme, words...)
}

// bringsGroup reports whether a cluster of these manifests gets the kinds of an API group from a platform.
func bringsGroup(c *checker, p kinds.Platform, group string) bool {
	if !contains(p.AlsoGroups, group) {
		return contains(p.Groups, group)
	}
	sign := func(it *item) bool {
		return contains(p.Groups, it.ID.Group) ||
			contains(p.Namespaces, it.ID.Namespace) ||
			contains(p.IngressClasses, it.Annotations["kubernetes.io/ingress.class"]) ||
			contains(p.StorageClasses, nested.String(it.Spec, "storageClassName"))
	}
	needed := func(f Finding) bool { return bringsObject(p, f) }
	return inReadme(c, p.Words) || slices.ContainsFunc(c.Items, sign) || slices.ContainsFunc(c.found, needed)
}

// bringsObject reports whether a platform has the object that a finding misses.
func bringsObject(p kinds.Platform, f Finding) bool {
	switch f.Rule {
	case "missing-namespace":
		return contains(p.Namespaces, f.Missing.Name)
	case "missing-storage-class":
		return contains(p.StorageClasses, f.Missing.Name)
	case "missing-ingress-class": // an unread chart is the likelier source
		return contains(p.IngressClasses, f.Missing.Name) && !f.Excusable
	}
	return false
}
