package validate

import (
	"cmp"
	_ "embed"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"sync"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/client-go/applyconfigurations"
	"k8s.io/client-go/kubernetes/scheme"
	merge "sigs.k8s.io/structured-merge-diff/v6/schema"
	"sigs.k8s.io/structured-merge-diff/v6/typed"

	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/kinds/builtin"
)

// differences has the fields in which the other releases differ from the schemas of client-go.
//
//go:embed fields.txt
var differences string

// typePrefix stands before the names in differences that start with a dot.
const typePrefix = "io.k8s.api"

// clientTypes are the schemas of builtin.Release. Parsing is slow, so it is done once and only when needed.
var clientTypes = sync.OnceValue(func() []merge.TypeDef {
	// client-go gives its schemas away only with a value.
	sample := &corev1.Namespace{APIVersion: "v1", Kind: "Namespace"}
	value, err := applyconfigurations.NewTypeConverter(scheme.Scheme).ObjectToTyped(sample)
	if err != nil {
		return nil // no kind has a schema then, which the tests notice
	}
	return value.Schema().Types
})

// schemas has the built-in kinds of each supported minor version.
var schemas = func() map[int]func() *merge.Schema {
	all := map[int]func() *merge.Schema{}
	for minor := builtin.Oldest; minor <= builtin.Newest; minor++ {
		all[minor] = sync.OnceValue(func() *merge.Schema { return schemaOf(minor) })
	}
	return all
}()

func schemaOf(minor int) *merge.Schema {
	types := slices.Clone(clientTypes())
	// Removals come first, because a field whose type changed has a row for each type.
	for _, adding := range []bool{false, true} {
		for line := range strings.Lines(differences) {
			f := strings.Fields(line)
			if len(f) != 4 || strings.HasPrefix(line, "#") || adding != slices.Contains(strings.Split(f[3], ","), strconv.Itoa(minor)) {
				continue
			}
			name := *typeRef(f[0]).NamedType
			at := slices.IndexFunc(types, func(t merge.TypeDef) bool { return t.Name == name })
			if at < 0 {
				at, types = len(types), append(types, merge.TypeDef{Name: name, Map: &merge.Map{}})
			}
			old := types[at].Map
			fields := slices.DeleteFunc(slices.Clone(old.Fields), func(field merge.StructField) bool { return field.Name == f[1] })
			if adding {
				fields = append(fields, merge.StructField{Name: f[1], Type: typeRef(f[2])})
			}
			types[at].Map = &merge.Map{Fields: fields, ElementType: old.ElementType, ElementRelationship: old.ElementRelationship}
		}
	}
	return &merge.Schema{Types: types}
}

// typeRef reads a type of differences.
func typeRef(text string) merge.TypeRef {
	var atom merge.Atom
	switch {
	case strings.HasPrefix(text, "[]"):
		atom.List = &merge.List{ElementType: typeRef(text[2:]), ElementRelationship: merge.Atomic}
	case strings.HasPrefix(text, "{}"):
		atom.Map = &merge.Map{ElementType: typeRef(text[2:])}
	case strings.HasPrefix(text, "."):
		return merge.TypeRef{NamedType: new(typePrefix + text)}
	case strings.Contains(text, "."):
		return merge.TypeRef{NamedType: &text}
	default:
		atom.Scalar = new(merge.Scalar(text))
	}
	return merge.TypeRef{Inlined: atom}
}

// checkRelease returns what is wrong with an object of a built-in kind, or an empty string if it is valid.
func checkRelease(o manifests.Object, kind *builtin.Kind, release string) string {
	gvk := o.GroupVersionKind()
	in := func(release string) string {
		_, supported := builtin.Minor(release)
		return check(typeOf(gvk, release), o.Object, supported && slices.Contains(kind.Versions(release), gvk.Version))
	}
	wrong := in(release)
	for minor := builtin.Newest; wrong != "" && minor >= builtin.Oldest; minor-- {
		if other := fmt.Sprint("1.", minor); slices.Contains(kind.Versions(other), gvk.Version) && in(other) == "" {
			return fmt.Sprintf("%s in Kubernetes %s; %s accepts it", wrong, release, other)
		}
	}
	return wrong
}

// typeOf uses the schemas of the nearest supported release, or of builtin.Release if the release is unknown.
func typeOf(gvk schema.GroupVersionKind, release string) typed.ParseableType {
	minor, _ := builtin.Minor(release)
	if minor == 0 {
		minor, _ = builtin.Minor(builtin.Release)
	}
	group, _, _ := strings.Cut(cmp.Or(gvk.Group, "core"), ".")
	return typed.ParseableType{Schema: schemas[minor](), TypeRef: typeRef("." + group + "." + gvk.Version + "." + gvk.Kind)}
}
