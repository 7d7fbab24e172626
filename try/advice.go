package try

import (
	"strings"

	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/check/lint"
)

// withFlags returns the findings with the advice that only refloat try can give: its flags and its .refloat.yaml.
func withFlags(findings []lint.Finding) []lint.Finding {
	out := make([]lint.Finding, 0, len(findings))
	for _, f := range findings {
		switch f.Rule {
		case "missing-secret":
			f.Fix = "Add a SealedSecret, ExternalSecret or Certificate that creates it. " +
				"If you create it by hand, add --bootstrap-secret " + f.Missing.Namespace + "/" + f.Missing.Name + "."
		case "sops-key", "sealed-secrets-key":
			f.Fix = "Pass the Secret with the key in a --bootstrap-file."
		case "missing-namespace":
			f.Fix += " If every cluster has it, add it to assume.namespaces in .refloat.yaml."
		case manifests.MissingDefinition:
			if f.Object.Group != "" {
				f.Fix += " Here, add " + knownKindFlags(f) + "."
			}
		}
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
