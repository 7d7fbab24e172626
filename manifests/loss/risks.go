package loss

import (
	"fmt"
	"slices"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/refloat-dev/refloat/internal/nested"
	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/index"
	"github.com/refloat-dev/refloat/manifests/kinds/workload"
	"github.com/refloat-dev/refloat/manifests/redact"
)

const (
	replicaSet = "ReplicaSet.apps"
	// mostNamed limits the objects in one warning.
	mostNamed = 5
)

// unanswered returns an item for each aggregated API whose objects are unknown.
func (j *judge) unanswered() (out []Item) {
	for _, gv := range j.Unanswered {
		out = append(out, Item{
			What: Object, ID: manifests.NewID(index.APIService, "", gv.Version+"."+gv.Group), Class: Lost,
			Reason: "it does not answer, so its objects are unknown and in no snapshot",
		})
	}
	return out
}

// nodeLabels returns an item for each node with labels that a user has set and a manifest selects. They are also a risk,
// because the pods then find no node, whatever the plan allows to lose.
func (j *judge) nodeLabels() (out []Item) {
	var selected []string
	for i := range j.Live {
		l := &j.Live[i]
		if l.ID.GroupKind().String() != "Node" {
			continue
		}
		var fields []Field
		for _, f := range l.ManualFields() {
			key, isLabel := strings.CutPrefix(f.Path, "metadata.labels")
			if !isLabel {
				continue
			}
			key = strings.Trim(key, `.["]`)
			selects := func(o manifests.Object) bool { return selectsNodes(o.Object, key) }
			if by := slices.IndexFunc(j.Manifests, selects); by >= 0 {
				fields = append(fields, Field{Path: f.Path, By: writer(f.By)})
				selected = append(selected, fmt.Sprintf("%s (%s)", key, j.Manifests[by].ID()))
			}
		}
		if len(fields) > 0 {
			out = append(out, Item{
				What: Fields, ID: l.ID, Class: Lost, By: lastOf(fields), Fields: fields,
				Reason: "a manifest selects these labels, and new nodes do not get them",
			})
		}
	}
	if len(selected) > 0 {
		j.preview.Risks = append(j.preview.Risks, "manifests select labels that a user has set on nodes, and new nodes do not get them: "+
			text.List(text.Distinct(selected), mostNamed, ", ")+"; set them in the cluster path")
	}
	return out
}

// selectsNodes reports whether a part of a manifest selects nodes by a label. Operators and charts use the names of a pod's fields.
func selectsNodes(part any, key string) bool {
	return slices.ContainsFunc(nested.AllMaps(part), func(fields map[string]any) bool {
		return nested.Field(fields, "nodeSelector", key) != nil || slices.Contains(redact.Leaves(fields["nodeAffinity"]), key)
	})
}

// unhealthy warns about the objects of the repository that are unhealthy. A release that was aborted or is stuck still
// serves with its old images, and the next cluster has only the new ones.
func (j *judge) unhealthy() []string {
	var names []string
	for _, f := range j.Unhealthy {
		name := fmt.Sprintf("%s (%s)", f.ID, bounded(f.Detail))
		if old := j.otherImages(f.ID); len(old) > 0 {
			name += ", which still runs " + strings.Join(old, " and ")
		}
		names = append(names, name)
	}
	if len(names) == 0 {
		return nil
	}
	return []string{"the next cluster gets these as Git has them, and they are unhealthy now: " + text.List(names, mostNamed, "; ")}
}

// otherImages returns the images of an object's ready pods that its manifest does not have.
func (j *judge) otherImages(id manifests.ID) (images []string) {
	owner := j.byID[id]
	manifest, rendered := j.inCommit[id]
	if owner == nil || !rendered {
		return nil
	}
	for _, l := range j.Live {
		owned := slices.ContainsFunc(l.Owners, func(o metav1.OwnerReference) bool { return o.UID == owner.UID })
		if owned && l.Object != nil && l.ID.GroupKind().String() == replicaSet {
			images = append(images, imagesOf(l.Object)...)
		}
	}
	inGit := imagesOf(manifest.Unstructured)
	return slices.DeleteFunc(text.Distinct(images), func(image string) bool { return slices.Contains(inGit, image) })
}

func imagesOf(u *unstructured.Unstructured) (images []string) {
	for _, template := range workload.Templates(u) {
		for _, container := range nested.Maps(template, "spec", "containers") {
			images = append(images, nested.String(container, "image"))
		}
	}
	return images
}
