// Package builtin contains the kinds that are built in to Kubernetes, with their resource names
// and scopes. Refloat uses it to check and order a repository without a cluster.
package builtin

import (
	_ "embed"
	"maps"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/runtime/schema"
)

// Release is the Kubernetes version of the table.
const Release = "1.36"

// kinds is a text file, so that a new Kubernetes release replaces one file. It includes alpha
// and beta APIs, because a cluster can have them enabled.
//
//go:embed kinds.txt
var kinds string

// Kind is a built-in kind.
type Kind struct {
	// Resource is the plural in request paths, for example "deployments".
	Resource string
	// Namespaced is false for cluster-scoped kinds.
	Namespaced bool
	// Versions are the served versions, for example v1.
	Versions []string
}

var table = parse(kinds)

// Lookup returns a built-in kind, or nil if the kind is not built in.
func Lookup(gk schema.GroupKind) *Kind { return table[gk] }

// Kinds returns all built-in kinds in random order.
func Kinds() []schema.GroupKind { return slices.Collect(maps.Keys(table)) }

func parse(text string) map[schema.GroupKind]*Kind {
	table := map[schema.GroupKind]*Kind{}
	for line := range strings.Lines(text) {
		f := strings.Fields(line)
		if len(f) != 5 || strings.HasPrefix(line, "#") {
			continue
		}
		gk := schema.GroupKind{Group: strings.TrimPrefix(f[0], "-"), Kind: f[2]}
		k := table[gk]
		if k == nil {
			k = &Kind{Resource: f[3], Namespaced: f[4] == "Namespaced"}
			table[gk] = k
		}
		k.Versions = append(k.Versions, f[1])
	}
	return table
}
