package handover

import (
	"encoding/json"
	"slices"

	corev1 "k8s.io/api/core/v1"
	apivalidation "k8s.io/apimachinery/pkg/api/validation"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/refloat-dev/refloat/internal/nested"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/gitops/argocd"
)

// withLastApplied returns the objects with the annotation that a sync of Argo CD would have left. It has the object
// of the repository, so that Argo CD does not remove what only this run adds. It contains the values of Secrets, so
// it is in no rendering that Refloat prints or stores.
func (p Plan) withLastApplied() []manifests.Object {
	objects := slices.Clone(p.Objects)
	applications := p.applications()
	if len(applications) == 0 {
		return objects
	}
	inRepository := byID(p.Rendering.Objects)
	for i, o := range objects {
		original, found := inRepository[o.ID()]
		app, ofApplication := applications[original.Origin.Unit]
		if found && ofApplication && argocd.KeepsLastApplied(app, original) {
			objects[i].Unstructured = annotated(o.Unstructured, original.Unstructured)
		}
	}
	return objects
}

// annotated returns an object with the annotation for sent. If that is too large, Argo CD cannot write it either.
func annotated(u, sent *unstructured.Unstructured) *unstructured.Unstructured {
	record := manifests.WithAnnotation(sent.Object, corev1.LastAppliedConfigAnnotation, "")
	delete(nested.Map(record, "metadata", "annotations"), corev1.LastAppliedConfigAnnotation) // kubectl keeps the empty map
	text, err := json.Marshal(record)
	if err != nil {
		return u // the write reports it
	}
	out := &unstructured.Unstructured{Object: manifests.WithAnnotation(u.Object, corev1.LastAppliedConfigAnnotation, string(text)+"\n")}
	if apivalidation.ValidateAnnotationsSize(out.GetAnnotations()) != nil {
		return u
	}
	return out
}
