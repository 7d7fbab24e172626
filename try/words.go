package try

import (
	"regexp"
	"strings"

	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/check/lint"
)

// flags replace the fields of a plan in advice, which the rules share with runs.
var flags = strings.NewReplacer(
	"--known-kind or spec.knownKinds of the plan", "--known-kind",
	"spec.knownKinds of the plan or --known-kind", "--known-kind",
	" (in a plan: spec.knownKinds)", "",
	"spec.knownKinds of the plan", "assume.kinds in .refloat.yaml",
	"add it to spec.argoCD.clusters of the plan or use --argocd-cluster", "name it with --argocd-cluster",
	"spec.dependencyMirrors of the plan, or --mirror", "--mirror",
	"spec.bootstrapSecrets of the plan", "a --bootstrap-file",
	"spec.bootstrapSecrets", "a --bootstrap-file",
	", the namespace of the path in the plan,", ",",
	", for the path in the plan (spec.state),", ",",
	" (for runs, set it on refloat management controller)", "",
)

var thePlan = regexp.MustCompile(`\b[Tt]he plan\b`)

// withoutPlan rewrites advice for a user who has no plan. What only a plan can do is for a later RecoveryPlan.
func withoutPlan(text string) string {
	return thePlan.ReplaceAllString(flags.Replace(text), "a RecoveryPlan")
}

// reworded returns findings without advice about a plan.
func reworded(findings []lint.Finding) []lint.Finding {
	out := make([]lint.Finding, 0, len(findings))
	for _, f := range findings {
		if name, ok := strings.CutPrefix(f.Subject, "Secret "); ok && f.Rule == "missing-secret" {
			f.Fix = "Add a SealedSecret, ExternalSecret or Certificate that creates it. " +
				"If you create it by hand, add --bootstrap-secret " + name + "."
		}
		if f.Rule == "missing-namespace" {
			f.Fix += " If every cluster has it, add it to assume.namespaces in .refloat.yaml."
		} else if f.Rule == "missing-definition" && f.Object.Group != "" {
			f.Fix = strings.Replace(flags.Replace(f.Fix), "use --known-kind.", "add "+knownKindFlags(f)+".", 1)
		}
		f.Message, f.Why, f.Fix = withoutPlan(f.Message), withoutPlan(f.Why), withoutPlan(f.Fix)
		out = append(out, f)
	}
	return out
}

// knownKindFlags returns the flags for the kinds of the objects of a finding.
func knownKindFlags(f lint.Finding) string {
	var all []string
	for _, id := range append([]manifests.ID{f.Object}, f.Also...) {
		flag := "--known-kind " + id.Group + "/" + id.Kind
		if id.Namespace == "" {
			flag += ":cluster"
		}
		all = append(all, flag)
	}
	return strings.Join(text.Distinct(all), " ")
}
