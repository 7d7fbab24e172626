package argocd

import (
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/util/sets"

	"github.com/refloat-dev/refloat/internal/nested"
	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/manifests"
)

// withoutEffect are sync options that change nothing on a new cluster. Replace and Force are among
// them: new objects are neither replaced nor forced. Objects that already exist on the new cluster
// get the rendered fields by server-side apply.
var withoutEffect = sets.New(
	"Prune", "Delete", "PruneLast", "PrunePropagationPolicy",
	"Replace", "Force", "SkipDryRunOnMissingResource",
	"ApplyOutOfSyncOnly", "ClientSideApplyMigration", "FailOnSharedResource",
	"RespectIgnoreDifferences", "CreateNamespace", "DisableDefaultKubectlValidate",
)

// syncOptions reads the sync options of one object. An object with ServerSideApply=false or
// Validate=false is only created, because server-side apply could reject it.
func (r *reading) syncOptions() {
	for _, option := range text.SplitList(r.annotations[annotationSyncOptions]) {
		name, value, _ := strings.Cut(option, "=")
		switch {
		case (name == "ServerSideApply" || name == "Validate") && value == "false":
			if r.rules.Write == manifests.WriteApply {
				r.rules.Write = manifests.WriteCreate
			}
		case name == "ServerSideApply", name == "Validate", withoutEffect.Has(name):
		default:
			r.warn("unknown sync option %q is ignored", cut(option))
		}
	}
}

// KeepsLastApplied reports whether Argo CD writes an object of an Application with client-side apply. It then
// learns from the annotation last-applied-configuration which fields a commit has removed.
func KeepsLastApplied(application, o manifests.Object) bool {
	return !syncsWith(application, o, "Replace=true") && !appliesServerSide(application, o)
}

// appliesServerSide reports whether the options of an Application and its object ask for server-side apply.
func appliesServerSide(application, o manifests.Object) bool {
	own := text.SplitList(o.GetAnnotations()[annotationSyncOptions])
	return syncsWith(application, o, "ServerSideApply=true") && !slices.Contains(own, "ServerSideApply=false")
}

// SkipsDryRun reports whether Argo CD starts to sync an Application although the kind of its object is unknown.
func SkipsDryRun(application, o manifests.Object) bool {
	return syncsWith(application, o, "SkipDryRunOnMissingResource=true")
}

// syncsWith reports whether an Application or its object has a sync option.
func syncsWith(application, o manifests.Object, option string) bool {
	ofAll := nested.Strings(application.Object, "spec", "syncPolicy", "syncOptions")
	return slices.Contains(ofAll, option) || slices.Contains(text.SplitList(o.GetAnnotations()[annotationSyncOptions]), option)
}

// SyncsAutomatically reports whether Argo CD syncs an Application without a user.
func SyncsAutomatically(application manifests.Object) bool {
	var app struct {
		Spec struct {
			SyncPolicy syncPolicy `json:"syncPolicy"`
		} `json:"spec"`
	}
	return decode(application, &app) == nil && app.Spec.SyncPolicy.automatic()
}

// createsNamespace reports whether the sync options have CreateNamespace=true. The last occurrence wins.
func createsNamespace(all []string) (creates bool) {
	for _, option := range all {
		if name, value, _ := strings.Cut(strings.TrimSpace(option), "="); name == "CreateNamespace" {
			creates = value == "true"
		}
	}
	return creates
}
