package lint

import (
	"errors"

	"github.com/refloat-dev/refloat/manifests"
)

var pitfallRules = []Rule{
	{manifests.FluxWillFail, Error, "Flux cannot build a directory or install a chart",
		"The running cluster has the objects from before. On a new one Refloat applies them, but Flux never takes over.",
		"Fix the problem in the message."},
	{manifests.MetadataDropped, Warning, "A number or boolean in the metadata makes Flux drop data",
		"Flux reports no error. Selectors and controllers miss the labels, the annotations or the object.",
		"Quote the value. For a variable, put the quotes into its value."},
	{manifests.UnquotedNumber, Warning, "Flux changes an unquoted value in a kustomization",
		"With newTag: 1.30, a new cluster pulls the tag 1.3.",
		"Quote the value."},
	{manifests.DoubleDollar, Warning, "Flux turns $$ into $",
		"Scripts and passwords reach the cluster changed. A script that ran only once fails on a new cluster.",
		"Write $$$$, or annotate the object with kustomize.toolkit.fluxcd.io/substitute: disabled."},
	{manifests.IgnoreListReplaced, Warning, "An ignore pattern turns off the default list of Flux",
		"Flux then reads files such as .sops.yaml as manifests and fails.",
		"Add the file to .sourceignore or spec.ignore."},
	{manifests.ComponentNamespace, Warning, "A component copies a namespace before it is set",
		"The running cluster may have the right names from before. A new one gets the placeholders.",
		"Move the replacement to the kustomization that sets the namespace."},
	{manifests.UpgradeHook, Note, "A hook of a chart runs only on upgrades",
		"Every rebuild is an installation. A new version that the running cluster has not seen starts without its migration.",
		"Add pre-install or post-install to the hook, or let the running cluster upgrade before it is deleted."},
}

// errChartSkipped tells a skipped chart from other parts that were not checked.
var errChartSkipped = errors.New("a chart was skipped")

// Pitfalls splits the warnings of a rendering into those that name a rule and the rest.
// If the rendering was offline, that is why it skipped a chart.
func Pitfalls(warnings []manifests.Problem, offline bool) (faults []manifests.Problem, rest []string) {
	for _, w := range warnings {
		if w.Rule == "" {
			rest = append(rest, w.Message)
			continue
		}
		if w.Err == nil && w.Unchecked() {
			w.Err = errChartSkipped
			if offline {
				w.Err = errors.Join(w.Err, manifests.Offline)
			}
		}
		faults = append(faults, w)
	}
	return faults, rest
}
