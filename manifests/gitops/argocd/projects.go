package argocd

import (
	"cmp"
	"slices"

	"github.com/refloat-dev/refloat/internal/text"
)

// project contains the fields of an AppProject that matter for a rebuild. Argo CD enforces the others itself.
type project struct {
	Metadata struct {
		Name string `json:"name"`
	} `json:"metadata"`
	Spec struct {
		// SignatureKeys are the keys that must have signed the synced commits.
		SignatureKeys []any `json:"signatureKeys"`
		// SourceIntegrity replaces them in newer releases.
		SourceIntegrity map[string]any `json:"sourceIntegrity"`
		SyncWindows     []syncWindow   `json:"syncWindows"`
	} `json:"spec"`
}

type syncWindow struct {
	Applications []string `json:"applications"`
	Namespaces   []string `json:"namespaces"`
	Clusters     []string `json:"clusters"`
}

// checkProject warns if the project is missing or requires signatures, and notes whether a sync window can
// delay the hand-over.
func (x *expansion) checkProject() {
	name := cmp.Or(x.app.Spec.Project, "default")
	p := x.settings.project(name)
	if p == nil {
		if name != "default" {
			x.warn("AppProject %s is not in the repository: Argo CD will refuse the Application", name)
		}
		return
	}
	sources, err := x.listed()
	if err != nil {
		return
	}
	needsSignatures := len(p.Spec.SignatureKeys) > 0 || len(p.Spec.SourceIntegrity) > 0
	fromGit := slices.ContainsFunc(sources, func(s source) bool { return s.Chart == "" })
	if needsSignatures && fromGit {
		x.warn("AppProject %s requires commits that are signed with its signatureKeys or the keys in its sourceIntegrity; "+
			"Refloat only checks the signatures in spec.source.verify of a RecoveryPlan", name)
	}
	x.hasWindow = slices.ContainsFunc(p.Spec.SyncWindows, func(w syncWindow) bool { return w.appliesTo(x.app) })
}

func (w syncWindow) appliesTo(app application) bool {
	d := app.Spec.Destination
	selects := func(patterns []string, texts ...string) bool { return anyGlob(patterns, text.Without(texts, "")...) }
	return selects(w.Applications, app.Metadata.Name) || selects(w.Namespaces, d.Namespace) || selects(w.Clusters, d.Name, d.Server)
}

// anyGlob reports whether one of the patterns matches one of the texts. Invalid patterns match
// nothing.
func anyGlob(patterns []string, texts ...string) bool {
	for _, p := range patterns {
		match, err := compileGlob(p, globOptions{braces: true})
		if err == nil && slices.ContainsFunc(texts, match) {
			return true
		}
	}
	return false
}
