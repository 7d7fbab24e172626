// Package builtin contains the kinds that are built in to Kubernetes, with their resource names
// and scopes. Refloat uses it to check and order a repository without a cluster.
package builtin

import (
	_ "embed"
	"maps"
	"slices"
	"strconv"
	"strings"

	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/util/version"
)

// Release is the version of the Go types of Kubernetes in this program, and the default.
const Release = "1.36"

// Oldest and Newest are the minor versions of Kubernetes that Refloat supports. Run go run ./hack/removals after a change.
const (
	Oldest = 33
	Newest = 37
)

// Minor returns the supported minor version that is nearest to a release such as v1.36.3, and reports whether it
// is that of the release. It returns 0 if the release is unknown.
func Minor(release string) (minor int, supported bool) {
	v, err := version.ParseGeneric(release)
	if err != nil {
		return 0, false
	}
	minor = int(min(max(v.Minor(), Oldest), Newest))
	return minor, uint(minor) == v.Minor()
}

// kinds includes alpha and beta APIs, because a cluster can have them enabled.
//
//go:embed kinds.txt
var kinds string

// Kind is a built-in kind.
type Kind struct {
	// Resource is the plural in request paths, for example "deployments".
	Resource string
	// Namespaced is false for cluster-scoped kinds.
	Namespaced bool
	// versions are those of each minor version of Kubernetes. 0 has all of them.
	versions map[int][]string
}

// Versions returns the versions of the kind, such as v1, in the supported release that is nearest to the given
// one. If the release is unknown, it returns those of all releases. Do not modify them.
func (k *Kind) Versions(release string) []string {
	minor, _ := Minor(release)
	return k.versions[minor]
}

// Served describes the versions of the kind in a release that lacks the wanted one, and names those that have it.
func (k *Kind) Served(release, wanted string) string {
	text, having := "Kubernetes has ", []string{}
	if minor, _ := Minor(release); minor > 0 {
		text = "Kubernetes 1." + strconv.Itoa(minor) + " has "
	}
	if text += strings.Join(k.Versions(release), ", "); len(k.Versions(release)) == 0 {
		text += "none"
	}
	for minor := Oldest; minor <= Newest; minor++ {
		if slices.Contains(k.versions[minor], wanted) {
			having = append(having, "1."+strconv.Itoa(minor))
		}
	}
	if len(having) > 0 {
		text += " (" + wanted + " is in " + strings.Join(having, ", ") + ")"
	}
	return text
}

var table = parse(kinds)

// Lookup returns a kind that is built in to a supported release, or nil.
func Lookup(gk schema.GroupKind) *Kind { return table[gk] }

// Kinds returns all built-in kinds in random order.
func Kinds() []schema.GroupKind { return slices.Collect(maps.Keys(table)) }

func parse(text string) map[schema.GroupKind]*Kind {
	table := map[schema.GroupKind]*Kind{}
	for line := range strings.Lines(text) {
		f := strings.Fields(line)
		if len(f) != 6 || strings.HasPrefix(line, "#") {
			continue
		}
		gk := schema.GroupKind{Group: strings.TrimPrefix(f[0], "-"), Kind: f[1]}
		k := table[gk]
		if k == nil {
			k = &Kind{Resource: f[3], Namespaced: f[4] == "Namespaced", versions: map[int][]string{}}
			table[gk] = k
		}
		for release := range strings.SplitSeq("0,"+f[5], ",") {
			minor, _ := strconv.Atoi(release)
			k.versions[minor] = append(k.versions[minor], f[2])
		}
	}
	return table
}
