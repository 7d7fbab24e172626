package lint

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/refloat-dev/refloat/internal/nested"
	"github.com/refloat-dev/refloat/manifests/render"
	"github.com/refloat-dev/refloat/manifests/render/sops"
)

// decryption reports objects that are encrypted with SOPS if no bootstrap Secret has the key, or looks
// like it. A Flux Kustomization without a key is valid, because its controller may have one.
func (c *checker) decryption() {
	encrypted := slices.DeleteFunc(slices.Clone(c.items), func(it *item) bool { return nested.String(it.raw, "sops", "mac") == "" })
	if len(encrypted) == 0 {
		return
	}
	keys, named, more := c.sopsKeys(), c.anySOPSKey(), c.moreSOPSKeys()
	known := len(keys.Names()) > 0
	for _, it := range encrypted {
		groups, threshold := sops.Recipients(nested.Map(it.raw, "sops"))
		switch missing := keys.Missing(groups, threshold); {
		case known && len(groups) > 0 && it.decrypted():
			if missing == nil {
				continue
			}
			f := finding{
				rule:    "sops-key",
				message: fmt.Sprintf("%s is encrypted with SOPS, and the bootstrap Secrets lack its key (%s)", it.id, missing.Wanted()),
			}
			if more {
				f.severity, f.message = Warning, f.message+"; it may be in a Secret that lint cannot read"
			}
			c.report(it, f)
		case !named:
			c.report(it, finding{
				rule:    "sops-key",
				message: fmt.Sprintf("%s is encrypted with SOPS, and its key is not in spec.bootstrapSecrets of the plan", it.id),
			})
		}
	}
}

// decrypted reports whether a run decrypts the object before it applies it.
func (it *item) decrypted() bool {
	return render.Sealed(it.raw) && sops.Encrypted(it.Unstructured) && !it.NeverWritten()
}

// sopsKeys returns the valid keys in the bootstrap Secrets.
func (c *checker) sopsKeys() *sops.Keys {
	var all []*sops.Keys
	for _, s := range c.in.Given {
		if keys, err := sops.ReadKeys(s.Data); err == nil && s.Kind == "Secret" {
			all = append(all, keys)
		}
	}
	return sops.Join(all...)
}

// moreSOPSKeys reports whether there may be keys besides those of sopsKeys.
func (c *checker) moreSOPSKeys() bool {
	return len(c.in.OpaqueSecrets) > 0 || slices.ContainsFunc(c.byKind[secretKind], func(it *item) bool {
		names := append(slices.Sorted(maps.Keys(nested.Map(it.raw, "data"))), slices.Sorted(maps.Keys(nested.Map(it.raw, "stringData")))...)
		return slices.ContainsFunc(names, func(name string) bool { return strings.HasSuffix(name, ".agekey") || strings.HasSuffix(name, ".asc") })
	})
}

func (c *checker) anySOPSKey() bool {
	for secret := range c.bootstrapSecrets {
		if contains(strings.FieldsFunc(secret.Name, func(r rune) bool { return r == '-' || r == '.' }), "sops", "age", "gpg", "pgp") {
			return true
		}
	}
	return false
}
