package lint

import (
	"fmt"
	"slices"
	"strings"

	"github.com/refloat-dev/refloat/internal/nested"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/gitops"
	"github.com/refloat-dev/refloat/manifests/index"
	"github.com/refloat-dev/refloat/manifests/render"
	"github.com/refloat-dev/refloat/manifests/render/sops"
)

// decryption reports objects that are encrypted with SOPS if no bootstrap Secret has the key, or looks
// like it. A Flux Kustomization without a key is valid, because its controller may have one.
func decryption(c *checker) {
	encrypted := where(c.Items, func(it *item) bool { return nested.String(it.Raw, "sops", "mac") != "" })
	if len(encrypted) == 0 {
		return
	}
	keys, named, more := gitops.SOPSKeys(c.in.Given), anySOPSKey(c), moreSOPSKeys(c)
	known := len(keys.Names()) > 0
	for _, it := range encrypted {
		groups, threshold := sops.Recipients(nested.Map(it.Raw, "sops"))
		switch missing := keys.Missing(groups, threshold); {
		case known && len(groups) > 0 && decrypted(it):
			if missing == nil {
				continue
			}
			f := finding{
				rule:    "sops-key",
				message: fmt.Sprintf("%s is encrypted with SOPS, and the bootstrap Secrets lack its key (%s)", it.ID, missing.Wanted()),
			}
			if more {
				f.caveat = "it may be in a Secret that lint cannot read"
			}
			c.report(it, f)
		case !named:
			c.report(it, finding{
				rule:    "sops-key",
				message: fmt.Sprintf("%s is encrypted with SOPS, and its key is not among the bootstrap Secrets", it.ID),
			})
		}
	}
}

// decrypted reports whether a run decrypts the object before it applies it.
func decrypted(it *item) bool {
	return render.Sealed(it.Raw) && sops.Encrypted(it.Unstructured) && !it.NeverWritten()
}

// moreSOPSKeys reports whether there may be keys besides those of sopsKeys.
func moreSOPSKeys(c *checker) bool {
	return len(c.in.OpaqueSecrets) > 0 || slices.ContainsFunc(c.OfKind(index.Secret), func(it *item) bool {
		names := dataKeys(it)
		return slices.ContainsFunc(names, func(name string) bool { return strings.HasSuffix(name, ".agekey") || strings.HasSuffix(name, ".asc") })
	})
}

func anySOPSKey(c *checker) bool {
	for secret := range c.bootstrapSecrets {
		if namedLikeSOPSKey(secret) {
			return true
		}
	}
	return false
}

func namedLikeSOPSKey(secret manifests.ID) bool {
	return contains(strings.FieldsFunc(secret.Name, func(r rune) bool { return r == '-' || r == '.' }), "sops", "age", "gpg", "pgp")
}
