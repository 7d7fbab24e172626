package argocd

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/refloat-dev/refloat/manifests"
)

// project contains the fields of an AppProject that allow or deny something.
type project struct {
	Metadata struct {
		Name string `json:"name"`
	} `json:"metadata"`
	Spec struct {
		SourceRepos  []string      `json:"sourceRepos"`
		Destinations []destination `json:"destinations"`
		// SignatureKeys are the keys that must have signed the synced commits.
		SignatureKeys []any `json:"signatureKeys"`
		// SourceIntegrity replaces them in newer releases.
		SourceIntegrity map[string]any `json:"sourceIntegrity"`
		// These fields list the kinds that may be synced. Cluster-scoped kinds must be allowed
		// explicitly. Namespaced kinds are allowed unless they are denied. If NamespaceAllowed is
		// set, they must also be in it.
		ClusterAllowed   []kindPattern `json:"clusterResourceWhitelist"`
		ClusterDenied    []kindPattern `json:"clusterResourceBlacklist"`
		NamespaceAllowed []kindPattern `json:"namespaceResourceWhitelist"`
		NamespaceDenied  []kindPattern `json:"namespaceResourceBlacklist"`
		SyncWindows      []struct {
			Kind         string   `json:"kind"`
			Schedule     string   `json:"schedule"`
			Duration     string   `json:"duration"`
			Applications []string `json:"applications"`
			Namespaces   []string `json:"namespaces"`
			Clusters     []string `json:"clusters"`
		} `json:"syncWindows"`
	} `json:"spec"`
}

// kindPattern is an entry in a list of kinds. Only entries for cluster-scoped kinds may have a
// name.
type kindPattern struct {
	Group string `json:"group"`
	Kind  string `json:"kind"`
	Name  string `json:"name"`
}

func (k kindPattern) matches(id manifests.ID) bool {
	group := k.Group == id.Group || anyGlob([]string{k.Group}, id.Group) || k.Group == "*"
	return group && anyGlob([]string{k.Kind}, id.Kind) && (k.Name == "" || anyGlob([]string{k.Name}, id.Name))
}

// allowsKind reports whether the project allows the kind of an object.
func (p *project) allowsKind(id manifests.ID, namespaced bool) bool {
	matches := func(k kindPattern) bool { return k.matches(id) }
	if !namespaced {
		return slices.ContainsFunc(p.Spec.ClusterAllowed, matches) && !slices.ContainsFunc(p.Spec.ClusterDenied, matches)
	}
	return (len(p.Spec.NamespaceAllowed) == 0 || slices.ContainsFunc(p.Spec.NamespaceAllowed, matches)) &&
		!slices.ContainsFunc(p.Spec.NamespaceDenied, matches)
}

// checkObjects warns about rendered objects that Argo CD would refuse to sync. If it refuses one,
// it syncs none.
func (x *expansion) checkObjects() {
	name := cmp.Or(x.app.Spec.Project, "default")
	p := x.settings.project(name)
	if p == nil {
		return
	}
	reported := map[string]bool{}
	refuse := func(key, format string, args ...any) {
		if !reported[key] {
			reported[key] = true
			x.warn("AppProject %s does not allow %s: Argo CD will refuse to sync", name, fmt.Sprintf(format, args...))
		}
	}
	for _, o := range x.objects {
		if o.Rules.Write == manifests.WriteNever {
			continue
		}
		id := o.ID()
		namespaced, known := x.options.Scope(id.GroupKind())
		if namespaced = namespaced || !known; !p.allowsKind(id, namespaced) {
			refuse(id.GroupKind().String(), "%s", id)
		}
		d := x.app.Spec.Destination
		if namespaced && id.Namespace != d.Namespace {
			if d.Namespace = id.Namespace; !p.allowsDestination(d, x.settings.Clusters) {
				refuse("namespace "+id.Namespace, "namespace %q (%s)", id.Namespace, id)
			}
		}
	}
}

// allowsSource reports whether a pattern matches the URL and no pattern with a leading ! matches
// it.
func (p *project) allowsSource(url string) bool {
	allowed := false
	url = bareURL(url)
	for _, pattern := range p.Spec.SourceRepos {
		if denied, ok := strings.CutPrefix(pattern, "!"); ok {
			if denied != "" && pathGlob(bareURL(denied), url) {
				return false
			}
			continue
		}
		allowed = allowed || pattern == "*" || pathGlob(bareURL(pattern), url)
	}
	return allowed
}

// bareURL removes parts of a URL that do not change the repository.
func bareURL(url string) string {
	return strings.TrimSuffix(strings.TrimRight(strings.ToLower(url), "/"), ".git")
}

// allowsDestination reports whether the project allows the destination. The destination may name
// the cluster by server or by name.
func (p *project) allowsDestination(d destination, clusters []Cluster) bool {
	servers, names := []string{d.Server}, []string{d.Name}
	for _, c := range clusters {
		if c.Name == d.Name || c.Server == d.Server {
			servers, names = append(servers, c.Server), append(names, c.Name)
		}
	}
	if d.Name == inClusterName {
		servers = append(servers, InCluster)
	}
	if d.Server == InCluster {
		names = append(names, inClusterName)
	}
	allowed := false
	for _, rule := range p.Spec.Destinations {
		matches, denied := rule.matches(servers, names, d.Namespace)
		if matches && denied {
			return false
		}
		allowed = allowed || matches
	}
	return allowed
}

// matches compares a destination with one entry of spec.destinations.
func (d destination) matches(servers, names []string, namespace string) (matches, denied bool) {
	strip := func(pattern string) string {
		rest, negated := strings.CutPrefix(pattern, "!")
		denied = denied || negated
		return rest
	}
	server, name, ns := strip(d.Server), strip(d.Name), strip(d.Namespace)
	cluster := server != "" && anyGlob([]string{server}, servers...) || name != "" && anyGlob([]string{name}, names...)
	return cluster && anyGlob([]string{ns}, namespace), denied
}

// anyGlob reports whether one of the patterns matches one of the texts. Invalid patterns match
// nothing.
func anyGlob(patterns []string, texts ...string) bool {
	for _, p := range patterns {
		match, err := compileGlob(p, globOptions{braces: true})
		if err != nil {
			continue
		}
		for _, t := range texts {
			if t != "" && match(t) {
				return true
			}
		}
	}
	return false
}

// pathGlob reports whether the pattern matches, segment by segment.
func pathGlob(pattern, text string) bool {
	match, err := compileGlob(pattern, globOptions{braces: true, segments: true})
	return err == nil && match(text)
}
