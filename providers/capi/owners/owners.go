// Package owners finds, suspends and resumes the Flux or Argo CD object that applies the manifests of
// a cluster to the management cluster. It would recreate the cluster while Refloat deletes it.
//
// A suspended owner lists its clusters in an annotation, which is written in the same request. So any
// later run can resume it, also after a crash, and several clusters can share one owner.
package owners

import (
	"cmp"
	"fmt"
	"path"
	"slices"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/refloat-dev/refloat/api/keys"
	"github.com/refloat-dev/refloat/internal/text"
)

// Kinds of owners.
const (
	Kustomization = "Kustomization"
	HelmRelease   = "HelmRelease"
	Application   = "Application"
)

// FluxManager is the field manager of Flux's Kustomizations.
const FluxManager = "kustomize-controller"

const (
	argoTracking = "argocd.argoproj.io/tracking-id"
	argoSkip     = "argocd.argoproj.io/skip-reconcile"
	fluxRequest  = "reconcile.fluxcd.io/requestedAt"
)

var versions = map[string]schema.GroupVersion{
	Kustomization: {Group: "kustomize.toolkit.fluxcd.io", Version: "v1"},
	HelmRelease:   {Group: "helm.toolkit.fluxcd.io", Version: "v2"},
	Application:   {Group: "argoproj.io", Version: "v1alpha1"},
}

// Ref names an owner. The namespace of an Application can be unknown.
type Ref struct{ Kind, Namespace, Name string }

// String returns the owner for messages.
func (r Ref) String() string { return r.Kind + " " + path.Join(r.Namespace, r.Name) }

// Of returns the owner that the labels or annotations of an object name; the zero Ref if there is none.
func Of(o metav1.Object) Ref {
	labels := o.GetLabels()
	for _, kind := range []string{Kustomization, HelmRelease} {
		if group := versions[kind].Group; labels[group+"/name"] != "" {
			return Ref{kind, labels[group+"/namespace"], labels[group+"/name"]}
		}
	}
	name, _, _ := strings.Cut(o.GetAnnotations()[argoTracking], ":")
	name = cmp.Or(name, labels["argocd.argoproj.io/instance"])
	if name == "" && strings.HasPrefix(Manager(o), "argocd") { // most charts set this label, too
		name = labels["app.kubernetes.io/instance"]
	}
	if name = cmp.Or(name, o.GetAnnotations()[keys.AnnotationApplication]); name == "" {
		return Ref{}
	}
	if namespace, rest, qualified := strings.Cut(name, "_"); qualified {
		return Ref{Application, namespace, rest}
	}
	return Ref{Kind: Application, Name: name}
}

// Protected reports whether a user told Flux, Argo CD or Helm never to delete an object.
func Protected(o metav1.Object) bool {
	const fluxPrune = "kustomize.toolkit.fluxcd.io/prune"
	annotations := o.GetAnnotations()
	options := annotations["argocd.argoproj.io/sync-options"]
	return strings.EqualFold(cmp.Or(annotations[fluxPrune], o.GetLabels()[fluxPrune]), "disabled") ||
		annotations["helm.sh/resource-policy"] == "keep" ||
		text.ContainsAny(options, "Prune=false", "Delete=false")
}

// Manager returns the field manager of Flux or Argo CD that wrote an object, or "".
func Manager(o metav1.Object) string {
	for _, entry := range o.GetManagedFields() {
		if isTool(entry.Manager) {
			return entry.Manager
		}
	}
	return ""
}

func isTool(manager string) bool {
	return slices.Contains([]string{FluxManager, "helm-controller", "argocd-controller", "argocd-application-controller"}, manager)
}

// Mark sets the labels or the annotation by which Of finds the owner.
func (r Ref) Mark(o *metav1.PartialObjectMetadata) {
	if r.Kind == Application {
		metav1.SetMetaDataAnnotation(&o.ObjectMeta, keys.AnnotationApplication, r.Name)
		return
	}
	metav1.SetMetaDataLabel(&o.ObjectMeta, versions[r.Kind].Group+"/name", r.Name)
	metav1.SetMetaDataLabel(&o.ObjectMeta, versions[r.Kind].Group+"/namespace", r.Namespace)
}

// UnmarkCommand returns the command after which Of no longer finds the owner.
func (r Ref) UnmarkCommand(o *metav1.PartialObjectMetadata) string {
	object := fmt.Sprintf("%s %s -n %s", strings.ToLower(o.GroupVersionKind().GroupKind().String()), o.Name, o.Namespace)
	switch {
	case r.Kind != Application:
		return fmt.Sprintf("kubectl label %s %s/name-", object, versions[r.Kind].Group)
	case o.Annotations[argoTracking] != "" || o.Annotations[keys.AnnotationApplication] != "":
		return fmt.Sprintf("kubectl annotate %s %s- %s-", object, argoTracking, keys.AnnotationApplication)
	}
	return fmt.Sprintf("kubectl label %s argocd.argoproj.io/instance- app.kubernetes.io/instance-", object)
}

// SuspendCommand returns the command with which a user suspends the owner.
func (r Ref) SuspendCommand() string { return r.command("suspend", argoSkip+"=true") }

// ResumeCommand returns the command with which a user resumes the owner.
func (r Ref) ResumeCommand() string {
	return r.command("resume", argoSkip+"- "+keys.AnnotationSuspendedFor+"-")
}

func (r Ref) command(verb, annotations string) string {
	if r.Kind == Application {
		return fmt.Sprintf("kubectl annotate application.argoproj.io %s -n %s --overwrite %s", r.Name, cmp.Or(r.Namespace, "argocd"), annotations)
	}
	return fmt.Sprintf("flux %s %s %s -n %s", verb, strings.ToLower(r.Kind), r.Name, r.Namespace)
}
