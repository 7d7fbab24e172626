package releases

import "strings"

// NewestArgoCD is the release that Refloat is compared with.
const NewestArgoCD Version = "3.6.7"

// These are the changes of Argo CD. The sources are files of its repository, at the release and before it.
const (
	// ArgoTracksByAnnotation means that objects are tracked by annotation unless argocd-cm says otherwise.
	// Source: docs/operator-manual/upgrading/2.14-3.0.md.
	ArgoTracksByAnnotation Change = "3.0.0"
	// ArgoChartNamespaces means that kustomize 5.8 passes its namespace to helmCharts and does not move their objects.
	// Source: hack/tool-versions.sh.
	ArgoChartNamespaces Change = "3.3.0"
	// ArgoValueFilesOnce means that a value file that is named twice counts at its first place only.
	// Source: reposerver/repository/repository.go.
	ArgoValueFilesOnce Change = "3.4.0"
	// ArgoOwnValues means that values of a matrix's second generator see its own parameters.
	// Source: applicationset/utils/utils.go.
	ArgoOwnValues Change = "3.4.0"
	// ArgoOuterValues means that these values are first tried with the parameters of the first generator.
	// Source: applicationset/utils/utils.go.
	ArgoOuterValues Change = "3.4.4"
	// ArgoHelm4 means that Helm 4 ignores null in the values.yaml of a chart.
	// Source: hack/tool-versions.sh.
	ArgoHelm4 Change = "3.5.0"
	// ArgoSelectors means that objects that do not match resource.selectors are not applied.
	// Source: controller/state.go.
	ArgoSelectors Change = "3.6.4"

	// argoClaimLabels means that includeTemplates of kustomize does not label claim templates.
	// Source: hack/tool-versions.sh.
	argoClaimLabels Change = "3.5.12"
	// 3.4.14 does not have the backport. The releases between it and 3.4.18 were not read.
	argoClaimLabelsBackport Change = "3.4.18"
)

// ArgoHasNewKustomize reports whether the release bundles a kustomize after 5.8.1.
func ArgoHasNewKustomize(v Version) bool {
	return v.Has(argoClaimLabels) || strings.HasPrefix(string(v), "3.4.") && v.Has(argoClaimLabelsBackport)
}
