package releases

import "strings"

// NewestArgoCD is the release that Refloat is compared with.
const NewestArgoCD Version = "3.6.7"

// These are the changes of Argo CD. The sources are files of its repository, at the release and before it.
var (
	ArgoTracksByAnnotation = Change{
		"3.0.0",
		"objects are tracked by annotation unless argocd-cm says otherwise",
		"docs/operator-manual/upgrading/2.14-3.0.md",
	}
	ArgoChartNamespaces = Change{"3.3.0", "kustomize 5.8 passes its namespace to helmCharts and does not move their objects", argoTools}
	ArgoValueFilesOnce  = Change{
		"3.4.0",
		"a value file that is named twice counts at its first place only",
		"reposerver/repository/repository.go",
	}
	ArgoOwnValues   = Change{"3.4.0", "values of a matrix's second generator see its own parameters", "applicationset/utils/utils.go"}
	ArgoOuterValues = Change{
		"3.4.4",
		"these values are first tried with the parameters of the first generator",
		"applicationset/utils/utils.go",
	}
	ArgoHelm4     = Change{"3.5.0", "Helm 4 ignores null in the values.yaml of a chart", argoTools}
	ArgoSelectors = Change{"3.6.4", "objects that do not match resource.selectors are not applied", "controller/state.go"}

	// 3.4.14 does not have the backport. The releases between it and 3.4.18 were not read.
	argoClaimLabels         = Change{"3.5.12", "includeTemplates of kustomize does not label claim templates", argoTools}
	argoClaimLabelsBackport = Change{"3.4.18", argoClaimLabels.What, argoTools}
)

const argoTools = "hack/tool-versions.sh"

// ArgoHasNewKustomize reports whether the release bundles a kustomize after 5.8.1.
func ArgoHasNewKustomize(v Version) bool {
	return v.Has(argoClaimLabels) || strings.HasPrefix(string(v), "3.4.") && v.Has(argoClaimLabelsBackport)
}
