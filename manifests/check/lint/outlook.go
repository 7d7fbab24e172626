package lint

import (
	"cmp"
	"slices"
	"strings"

	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/index"
)

// Outlook takes the place of "probably" and "yes" if no error is certain, and a warning rules out both.
type Outlook string

// These are the outlooks.
const (
	// Stuck means that Flux or Argo CD never gets past something that Refloat can apply.
	Stuck Outlook = "not by itself"
	// Unlikely means that something is missing, and that the parts which were not read are for other things.
	Unlikely Outlook = "unlikely"
	// Unknown means that something is missing unless a part that was not read has it.
	Unknown Outlook = "unknown"
)

// Outlook returns the worst one of the findings, and what completes the phrase "because". Both are empty if there is none.
func (r *Report) Outlook() (worst Outlook, reason string) {
	for _, outlook := range []Outlook{Stuck, Unlikely, Unknown} {
		var missing []string
		for _, f := range r.Findings {
			if f.Outlook != outlook {
				continue
			}
			if outlook == Stuck {
				return Stuck, f.Gap
			}
			missing = append(missing, f.lacks())
		}
		if len(missing) > 0 {
			return outlook, "nothing that was read has " + text.List(text.Distinct(missing), 3, ", ")
		}
	}
	return "", ""
}

// lacks names what a finding misses. Unlike Missing, the subject has no private values.
func (f Finding) lacks() string {
	switch {
	case f.Rule == manifests.MissingDefinition:
		return "the CRDs of " + f.Object.Group
	case f.Rule == "missing-namespace":
		return "Namespace " + f.Subject
	case f.Missing.Name != "" && f.Rule != "missing-key":
		return f.Subject
	}
	return "what " + f.Object.String() + " needs"
}

// excuse lowers a finding, because some parts that were not read may have what is missing. What would have decided the
// verdict stays a warning, and has an outlook.
func (f *Finding) excuse(parts []*item) (remark string) {
	likely := where(parts, func(part *item) bool { return likelyHas(part, f.Missing) })
	if len(likely) == 0 {
		if f.Severity == Error {
			f.Severity, f.Excusable, f.Outlook = Warning, true, Unlikely
		}
		return "; it is unlikely to come from " + unreadNames(parts)
	}
	if f.Severity == Error || f.Gap != "" {
		f.Severity, f.Outlook = Warning, Unknown
	} else {
		f.Severity = Note
	}
	f.Excusable = true
	f.Why = "This is a problem only if no chart or source creates it."
	f.Fix = "None if it comes from there. Otherwise: " + f.Fix
	return "; it may come from " + unreadNames(likely)
}

func unreadNames(parts []*item) string {
	if len(parts) == 1 {
		return parts[0].ID.String() + ", which was not rendered"
	}
	return "one of the charts or sources that were not rendered"
}

// providerWords has the cluster-scoped kinds that few charts have, with words in the names of those charts.
var providerWords = map[string][]string{
	"IngressClass":     {"ingress"},
	"PersistentVolume": {"storage", "volume"},
	"StorageClass":     {"storage", "csi", "provisioner"},
}

// likelyHas reports whether a part that was not read is a usual source of an object. A chart or an Application can have
// objects anywhere, but nearly always keeps to its namespace.
func likelyHas(part *item, missing manifests.ID) bool {
	home := homeOf(part)
	switch {
	case home == "":
		return true
	case missing.GroupKind() == index.Namespace:
		return missing.Name == home
	case providerWords[missing.Kind] != nil:
		product, _, _ := strings.Cut(missing.Name, "-")
		return text.ContainsAny(part.ID.Name+" "+home, append(providerWords[missing.Kind], product)...)
	}
	return missing.Namespace == "" || missing.Namespace == home
}

// homeOf returns the namespace that a part is meant for; "" if it can be any, as with an Application that has further ones.
func homeOf(part *item) string {
	if !part.Is(index.Application) {
		return cmp.Or(targetsOf(part)...)
	}
	home := part.Text("spec.destination.namespace")
	if slices.Contains([]string{part.ID.Namespace, "default"}, home) {
		return ""
	}
	return home
}
