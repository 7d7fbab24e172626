package lint

import (
	"slices"

	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/index"
	"github.com/refloat-dev/refloat/manifests/render"
)

// encryptedData is the kind of an opaque part that can only be a Secret or a ConfigMap.
const encryptedData = "Encrypted file"

// explaining returns those of some opaque parts that can have a missing object.
func explaining(parts []*item, missing manifests.ID) []*item {
	isData := missing.GroupKind() == index.Secret || missing.GroupKind() == index.ConfigMap
	return where(parts, func(it *item) bool { return isData || it.ID.Kind != encryptedData })
}

// noteSecretValues turns the findings about values that are secret by design into notes, which are no gaps: encrypted data,
// and variables that an object of the repository provides. It reports whether there is encrypted data.
func noteSecretValues(c *checker) (needsKey bool) {
	// The placeholder of a variable may be the reason that something seems to be missing.
	doubtful := slices.ContainsFunc(c.found, func(f Finding) bool { return f.Excusable && f.Severity.AtLeast(Warning) })
	for i, f := range c.found {
		_, provided := c.produced.Maker(f.Missing)
		forChart := func(p manifests.Problem) bool {
			return p.Missing == f.Missing && p.Object.GroupKind() == index.HelmRelease
		}
		switch {
		case !f.Unchecked():
		case f.Subject == render.EncryptedData:
			c.found[i].Severity, needsKey = Note, true
		case provided && !doubtful && !slices.ContainsFunc(c.in.Faults, forChart):
			c.found[i].Severity, c.found[i].Fix = Note, "None. To check the real values, pass them with --bootstrap-file."
		}
	}
	return needsKey
}
