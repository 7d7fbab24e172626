package verify

import (
	"slices"
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"

	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/cluster"
)

// Listing requests all live objects in addition to the report.
type Listing struct {
	// Whole selects the kinds whose objects are returned with all fields. Nil means none.
	Whole func(gk schema.GroupKind, categories []string) bool
	// Keep selects the objects of these kinds whose fields are kept in memory until the end.
	// Nil means all.
	Keep func(*unstructured.Unstructured) bool
	// Each is called for each live object, one after another, when all objects are known.
	Each func(Live)
	// Read is called concurrently for each live object, and must not change it. It may be nil. The last argument is nil if
	// only metadata was read, which does not happen with All or for the kinds of Whole.
	Read func(cluster.Resource, *metav1.PartialObjectMetadata, *unstructured.Unstructured)
	All  bool
	// Unanswered is called for each aggregated API that does not answer. If it is nil, such an API is an error.
	Unanswered func(schema.GroupVersion)
}

// Live is a live object and the reason why it exists.
type Live struct {
	ID  manifests.ID
	UID types.UID
	// Deleting is true if the object is being deleted.
	Deleting bool
	Class    Class
	// Reason explains the class.
	Reason string
	// AppliedBy is the Flux or Argo CD object that the marks of the object name; zero if there is none.
	AppliedBy manifests.ID
	// Maker is what the commit says about the Flux or Argo CD object that applied the object.
	Maker               manifests.Maker
	Labels, Annotations map[string]string
	// Owners also has the object from which an operator has created it without an owner reference.
	Owners []metav1.OwnerReference
	// Categories are the categories of the kind in the API server's discovery.
	Categories []string
	// Writers are the entries in managedFields, except those for the status.
	Writers []Writer
	// Object contains all fields if Listing.Whole selects the kind. Otherwise, it is nil.
	Object *unstructured.Unstructured

	manualManagers []metav1.ManagedFieldsEntry
}

// Writer is an entry in managedFields.
type Writer struct {
	Manager   string
	Operation string
	Time      time.Time
}

// ByHand reports whether a user made the change with a tool for manual changes.
func (w Writer) ByHand() bool { return ByHand(w.Manager) }

// Program reports whether a program made the change on its own, unlike a user or a tool that applies manifests.
func (w Writer) Program() bool { return !deployed(w.Manager) }

// Kubernetes reports whether a Kubernetes component made the change.
func (w Writer) Kubernetes() bool { return components.Has(w.Manager) }

// ManualField is a field that a user set.
type ManualField struct {
	// Path is the path of the field. List elements are identified by their keys.
	Path string
	By   Writer
}

// maxManualFields limits the fields that are listed for one object.
const maxManualFields = 50

// ManualFields returns the fields that users own according to managedFields, without values.
func (l Live) ManualFields() []ManualField {
	var out []ManualField
	own := append(ownFields(l.ID), ignore{path: []string{"status"}})
	for _, m := range l.manualManagers {
		fields, ok := fieldsOf(m)
		if !ok {
			continue
		}
		eachLeaf(nil, fields, func(path []string) bool {
			// The record of a map stays when its last key is removed.
			if !slices.ContainsFunc(own, func(f ignore) bool { return difference{path: f.path}.overlaps(difference{path: path}) }) {
				out = append(out, ManualField{Path: pathOf(path), By: writerOf(m)})
			}
			return len(out) < maxManualFields
		})
	}
	slices.SortFunc(out, func(a, b ManualField) int { return strings.Compare(a.Path, b.Path) })
	return out
}

// eachLeaf calls visit for each leaf of the recorded paths until visit returns false.
func eachLeaf(path []string, fields map[string]any, visit func([]string) bool) bool {
	for key, below := range fields {
		name, isField := strings.CutPrefix(key, "f:")
		switch {
		case key == "." || name == lastAppliedAnnotation:
			continue
		case !isField:
			_, rest, _ := strings.Cut(key, ":")
			name = "[" + rest + "]"
		}
		at := append(slices.Clone(path), name)
		deeper, _ := below.(map[string]any)
		if !granular(deeper) {
			if !visit(at) {
				return false
			}
		} else if !eachLeaf(at, deeper, visit) {
			return false
		}
	}
	return true
}

func writerOf(m metav1.ManagedFieldsEntry) Writer {
	w := Writer{Manager: m.Manager, Operation: string(m.Operation)}
	if m.Time != nil {
		w.Time = m.Time.Time
	}
	return w
}

// Classify classifies live objects that the caller has read. It does not compare rendered
// objects, and uses only Expected, Makers and Listing of the options.
func Classify(live []*unstructured.Unstructured, objects []manifests.Object, o Options) {
	c := newClassifier(newTarget(objects, o, nil))
	for i, object := range objects {
		c.index[object.ID()] = i
	}
	for _, u := range live {
		gvk := u.GroupVersionKind()
		c.stray(cluster.Resource{GroupVersionResource: gvk.GroupVersion().WithResource(""), Kind: gvk.Kind}, metadataOf(u), u)
	}
	c.sortOut()
	c.tellListing()
}
