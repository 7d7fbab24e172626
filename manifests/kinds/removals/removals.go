// Package removals contains what releases of Kubernetes remove or change.
// Each row of its tables names its source.
//
// hack/removals writes generated.tsv from the source of Kubernetes. curated.tsv is written by hand.
package removals

import (
	_ "embed"
	"strconv"
	"strings"
	"sync"
)

// Kind is the kind of a change. It sets the meaning of the other fields of a Row.
type Kind string

// The kinds of changes.
const (
	// API is a version of a kind. Scope is its apiVersion, Name the kind, and Detail the new apiVersion.
	API Kind = "api"
	// Gate is a feature gate. Scope is "kubeadm", or empty for all other components.
	Gate Kind = "gate"
	// Locked is a feature gate that accepts only the value in Detail.
	Locked Kind = "locked"
	// Flag is a flag of the component in Scope.
	Flag Kind = "flag"
	// Value is a flag of the component in Scope that accepts only the value in Detail.
	Value Kind = "value"
	// Admission is an admission plugin of the component in Scope.
	Admission Kind = "admission"
	// Volume is a type of volume. Detail is the fix.
	Volume Kind = "volume"
	// Annotation is an annotation of pods, or a prefix if it ends with a slash. Detail is the new field.
	Annotation Kind = "annotation"

	newest Kind = "newest"
)

// Row is one change of Kubernetes.
type Row struct {
	Kind Kind
	// In is the minor version that makes the change, for example 36 for 1.36.
	In                  int
	Scope, Name, Detail string
	// Source is a URL, or a file of a Go module as module@version/path.
	Source string
}

var (
	//go:embed generated.tsv
	generated string
	//go:embed curated.tsv
	curated string
)

type key struct {
	kind        Kind
	scope, name string
}

type table struct {
	byKind map[Kind][]Row
	byKey  map[key]Row
}

var kubernetes = sync.OnceValue(func() table {
	t := table{byKind: map[Kind][]Row{}, byKey: map[key]Row{}}
	for _, f := range append(records(generated), records(curated)...) {
		in, _ := strconv.Atoi(strings.TrimPrefix(f[1], "1.")) // a test checks the form
		r := Row{Kind: Kind(f[0]), In: in, Scope: f[2], Name: f[3], Detail: f[4], Source: f[5]}
		t.byKind[r.Kind] = append(t.byKind[r.Kind], r)
		t.byKey[key{r.Kind, r.Scope, r.Name}] = r
	}
	return t
})

// records returns the lines with six fields. A dash is an empty field.
func records(text string) (out [][]string) {
	const fields = 6
	for line := range strings.Lines(text) {
		f := strings.Split(strings.TrimSpace(line), "\t")
		if len(f) != fields || strings.HasPrefix(line, "#") {
			continue
		}
		for i := range f {
			if f[i] == "-" {
				f[i] = ""
			}
		}
		out = append(out, f)
	}
	return out
}

// Find returns a change, and reports whether the tables have it.
func Find(kind Kind, scope, name string) (Row, bool) {
	r, ok := kubernetes().byKey[key{kind, scope, name}]
	return r, ok
}

// All returns the changes of one kind. Do not modify them.
func All(kind Kind) []Row { return kubernetes().byKind[kind] }

// Newest returns the last minor version that was released when the tables were made. Later changes
// come from a prerelease or an announcement, so they are not final.
func Newest() int {
	r, _ := Find(newest, "", "Kubernetes")
	return r.In
}
