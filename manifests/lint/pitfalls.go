package lint

import "github.com/refloat-dev/refloat/manifests"

var pitfallRules = []Rule{
	{string(manifests.FluxWillFail), Error, "Flux cannot build a directory or install a chart",
		"The running cluster has the objects from before. On a new one Refloat applies them, but Flux never takes over.",
		"Fix the problem in the message."},
	{string(manifests.MetadataDropped), Warning, "A number or boolean in the metadata makes Flux drop data",
		"Flux reports no error. Selectors and controllers miss the labels, the annotations or the object.",
		"Quote the value. For a variable, put the quotes into its value."},
	{string(manifests.UnquotedNumber), Warning, "Flux changes an unquoted value in a kustomization",
		"With newTag: 1.30, a new cluster pulls the tag 1.3.",
		"Quote the value."},
	{string(manifests.DoubleDollar), Warning, "Flux turns $$ into $",
		"Scripts and passwords reach the cluster changed. A script that ran only once fails on a new cluster.",
		"Write $$$$, or annotate the object with kustomize.toolkit.fluxcd.io/substitute: disabled."},
	{string(manifests.IgnoreListReplaced), Warning, "An ignore pattern turns off the default list of Flux",
		"Flux then reads files such as .sops.yaml as manifests and fails.",
		"Add the file to .sourceignore or spec.ignore."},
	{string(manifests.ComponentNamespace), Warning, "A component copies a namespace before it is set",
		"The running cluster may have the right names from before. A new one gets the placeholders.",
		"Move the replacement to the kustomization that sets the namespace."},
	{string(manifests.UpgradeHook), Note, "A hook of a chart runs only on upgrades",
		"Every rebuild is an installation. A new version that the running cluster has not seen starts without its migration.",
		"Add pre-install or post-install to the hook, or let the running cluster upgrade before it is deleted."},
}

// Pitfalls splits the warnings of a rendering into those that name a rule and the rest.
// If the rendering was offline, that is why it skipped a chart.
func Pitfalls(warnings []manifests.Warning, offline bool) (faults []Fault, rest []string) {
	for _, w := range warnings {
		if w.Pitfall == "" {
			rest = append(rest, w.Message)
			continue
		}
		f := Fault{Rule: string(w.Pitfall), File: w.Origin.File, Line: w.Origin.Line, Message: w.Message, Chart: w.Unchecked()}
		if offline && f.Chart {
			f.Obstacle = manifests.Offline
		}
		faults = append(faults, f)
	}
	return faults, rest
}
