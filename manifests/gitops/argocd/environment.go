package argocd

import (
	"cmp"
	"os"
	"strings"
)

// environment substitutes variables such as $ARGOCD_APP_NAME. As in Argo CD, unknown names become
// empty and $$ becomes a dollar sign. It does not read the environment of the process.
func (j *sourceJob) environment(text string) string {
	return os.Expand(text, func(name string) string {
		if strings.HasPrefix(name, "ARGOCD_APP_REVISION") && j.tree.UsesCommit != nil {
			j.tree.UsesCommit()
		}
		switch name {
		case "$":
			return "$"
		case "ARGOCD_APP_NAME":
			return j.instance()
		case "ARGOCD_APP_NAMESPACE":
			return j.app.Spec.Destination.Namespace
		case "ARGOCD_APP_PROJECT_NAME":
			return cmp.Or(j.app.Spec.Project, "default")
		case "ARGOCD_APP_REVISION":
			return j.revision
		case "ARGOCD_APP_REVISION_SHORT":
			return short(j.revision, 7)
		case "ARGOCD_APP_REVISION_SHORT_8":
			return short(j.revision, 8)
		case "ARGOCD_APP_SOURCE_REPO_URL":
			return j.source.RepoURL
		case "ARGOCD_APP_SOURCE_PATH":
			return j.source.Path
		case "ARGOCD_APP_SOURCE_TARGET_REVISION":
			return j.source.TargetRevision
		}
		return ""
	})
}
