// Package repository renders a repository for Flux or Argo CD without a cluster. It is the part of Refloat that is meant
// to be imported, with the types of package manifests that it returns. The other packages can change in any release.
//
// The result depends only on the arguments and on what the sources in the manifests serve. Templates of charts run in a
// copy of the calling program, which this package's initialization takes over before main starts.
package repository

import (
	"context"
	"io/fs"
	"slices"

	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/gitops"
	"github.com/refloat-dev/refloat/manifests/render"
	"github.com/refloat-dev/refloat/manifests/source/git"
)

// Options are optional.
type Options struct {
	// URL is the address by which Flux or Argo CD reads the repository. What they read from there comes from the given
	// files, whichever revision they name.
	URL string
	// KubernetesVersion is what charts see, such as v1.36.3.
	KubernetesVersion string
	// Offline skips charts, artifacts and other repositories, instead of fetching them.
	Offline bool
}

// Result is what a new cluster would get.
type Result struct {
	// Objects are sorted by ID. Those that SOPS has encrypted stay encrypted.
	Objects []manifests.Object
	// Units are the paths, and the definitions that were expanded. Each comes after those that it waits for.
	Units []manifests.Unit
	// Problems are errors for what is invalid, and warnings for the rest, such as a chart that was skipped.
	Problems []manifests.Problem
}

// Render reads directories of a repository, and expands each Kustomization, HelmRelease, Application and ApplicationSet
// that it finds. Without paths, it reads the root. Symbolic links in files must not leave the repository; os.Root ensures that.
//
// A problem in a file is a part of the result. The error is for all else, such as a missing path or the end of ctx.
func Render(ctx context.Context, files fs.FS, paths []string, o Options) (*Result, error) {
	expanded, err := gitops.Expand(ctx, &git.Snapshot{FS: files, Origin: o.URL}, paths, gitops.Options{
		Mode: gitops.Lint, KubeVersion: o.KubernetesVersion, Offline: o.Offline,
	})
	if ctx.Err() != nil {
		return nil, ctx.Err()
	}
	if err != nil {
		expanded = &gitops.Result{Faults: render.Problems(err)}
		if expanded.Faults == nil {
			return nil, err
		}
	}
	result := &Result{Objects: expanded.Objects, Units: expanded.Units}
	for _, p := range expanded.Faults {
		p.Severity = manifests.Error
		if p.Unchecked() {
			p.Severity = manifests.Warning
		}
		result.Problems = append(result.Problems, p)
	}
	for _, p := range slices.Concat(expanded.Skipped, expanded.Warnings) {
		p.Severity = manifests.Warning
		result.Problems = append(result.Problems, p)
	}
	return result, nil
}
