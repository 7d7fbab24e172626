package assets

import (
	"cmp"
	"context"
	"fmt"
	"regexp"
	"strconv"
	"strings"
)

// AnyVersion selects the supported version of Kubernetes that is the quickest to get.
const AnyVersion = "any"

// The sandbox runs the minor releases of Kubernetes from oldest to newest.
const oldest, newest = 33, 37

var versionPattern = regexp.MustCompile(`^v?1\.([1-9]\d)(\.\d{1,3})?$`)

// FullVersion returns a patch release that satisfies a value of Options.Version, or an error if the
// sandbox does not support the value.
func FullVersion(wanted string) (string, error) {
	if Fits(KubernetesVersion, wanted) {
		return KubernetesVersion, nil
	}
	if !supported(wanted) {
		return "", fmt.Errorf("the sandbox cannot run Kubernetes %q; use 1.%d to 1.%d", wanted, oldest, newest)
	}
	m := versionPattern.FindStringSubmatch(wanted)
	return "v1." + m[1] + cmp.Or(m[2], ".0"), nil
}

func supported(version string) bool {
	m := versionPattern.FindStringSubmatch(version)
	if m == nil {
		return false
	}
	minor, _ := strconv.Atoi(m[1]) // two digits
	return oldest <= minor && minor <= newest
}

// Fits reports whether a patch release, such as v1.34.3, satisfies a value of Options.Version.
func Fits(version, wanted string) bool {
	return supported(version) && strings.Count(version, ".") == 2 &&
		(wanted == AnyVersion || supported(wanted) && strings.HasPrefix(version+".", "v"+strings.TrimPrefix(wanted, "v")+"."))
}

// kubernetes finds the control plane. r is the pinned recipe, the only one that can be built.
func (f *finder) kubernetes(ctx context.Context, r recipe, b *Binaries) (err error) {
	pinned := Fits(KubernetesVersion, f.Version)
	if f.Dir == "" && f.From != nil && (!pinned || !f.isBuilt(r)) {
		if found, err := f.readyMadePlane(ctx, b); found {
			return err
		}
	}
	if !pinned {
		return cmp.Or(ctx.Err(), fmt.Errorf("Kubernetes %s is not available: "+
			"only %s can be built or taken from %s, and other versions must be downloaded",
			f.Version, KubernetesVersion, EnvDir))
	}
	b.Version = KubernetesVersion
	b.Kubernetes, err = f.find(ctx, r)
	return err
}

// readyMadePlane finds a control plane that need not be built, and an etcd for it. It keeps the etcd
// that earlier calls chose, because another version may not read the data of a sandbox.
func (f finder) readyMadePlane(ctx context.Context, b *Binaries) (found bool, err error) {
	path := f.intact(etcd, condaEtcd)
	if path == "" && !f.isBuilt(etcdRecipe) {
		path = f.fromImage(ctx, etcdRecipe)
		f.needsEtcd = path == ""
	}
	version := f.readyMade(ctx)
	if version == "" {
		return false, nil
	}
	old := f.intact(etcd, condaEtcd)
	if path = cmp.Or(old, path); path == "" {
		path, err = f.built(ctx, etcdRecipe)
	}
	b.Version, b.Components, b.OldEtcd = version, f.components(version), old != ""
	b.Components[etcd] = path
	return true, err
}
