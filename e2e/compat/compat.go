// Package compat compares the objects that Refloat renders with those of Flux and Argo CD.
//
// The tests use recorded answers. "make test-real SUITE=compat" asks the tools' own code, which is in one module for
// each tool below peers, so that Refloat does not depend on it.
package compat

import (
	"context"
	"fmt"
	"maps"
	"math/rand/v2"
	"reflect"
	"slices"

	"github.com/google/go-cmp/cmp"
)

// Input is a repository in a directory.
type Input struct {
	Dir string `json:"dir"`
	// Path is the entry point in Dir, and URL the address by which the manifests refer to Dir.
	Path string `json:"path"`
	URL  string `json:"url,omitempty"`
	// Secrets is a file with the Secrets and ConfigMaps that exist on the cluster; it may be empty.
	Secrets string `json:"secrets,omitempty"`
}

// Answer is what a tool makes of an Input.
type Answer struct {
	// Objects has the content of each object by its ID.
	Objects map[string]any
	// Failed has the reason for each unit that the tool cannot render. In Refloat's answer, it also has
	// the units for which Refloat warns that the tool will fail.
	Failed map[string]string
	// Skipped are the units that neither side can render here, such as charts of remote repositories.
	Skipped []string
}

// Files are the files of a case by their paths, in the layout of the recorded cases.
type Files map[string]string

// Tool is Flux or Argo CD.
type Tool struct {
	// Name is that of its directory among the cases and the peers.
	Name string
	// Case returns the input in the directory of a case, and Recorded the tool's recorded answer.
	Case     func(dir string) Input
	Recorded func(dir string) (Answer, error)
	// Start builds and starts the tool's own code, which runs until the context ends.
	Start func(ctx context.Context) (ask func(Input) (Answer, error), err error)
	// Refloat returns Refloat's answer in the same form as the tool's.
	Refloat func(ctx context.Context, in Input, expected Answer) (Answer, error)
	// Deliberate has the reason for each case in which Refloat differs on purpose.
	Deliberate map[string]string
	// Generators return random valid cases, by their kind.
	Generators map[string]func(*rand.Rand) Files
}

// Tools returns the tools that Refloat is compared with.
func Tools() []Tool { return []Tool{flux(), argoCD()} }

// Compare returns the differences between Refloat and the tool's answer.
func (t Tool) Compare(ctx context.Context, in Input, expected Answer) []string {
	actual, err := t.Refloat(ctx, in, expected)
	if err != nil {
		return []string{"Refloat fails: " + err.Error()}
	}
	var differences []string
	for _, unit := range keys(expected.Failed, actual.Failed) {
		if a, b := expected.Failed[unit], actual.Failed[unit]; (a == "") != (b == "") {
			differences = append(differences, fmt.Sprintf("%s: the error of %s is %q, that of Refloat %q", unit, t.Name, a, b))
		}
	}
	for _, id := range keys(expected.Objects, actual.Objects) {
		switch a, b := expected.Objects[id], actual.Objects[id]; {
		case a == nil:
			differences = append(differences, id+": only Refloat renders it")
		case b == nil:
			differences = append(differences, id+": Refloat does not render it")
		case !reflect.DeepEqual(a, b):
			differences = append(differences, fmt.Sprintf("%s (-%s +Refloat):\n%s", id, t.Name, cmp.Diff(a, b)))
		}
	}
	return differences
}

func keys[V any](a, b map[string]V) []string {
	all := slices.AppendSeq(slices.Collect(maps.Keys(a)), maps.Keys(b))
	slices.Sort(all)
	return slices.Compact(all)
}
