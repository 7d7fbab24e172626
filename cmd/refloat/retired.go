package main

import (
	"time"

	"github.com/spf13/pflag"

	"github.com/refloat-dev/refloat/api/v1alpha1"
	"github.com/refloat-dev/refloat/manifests/decay/retired"
	"github.com/refloat-dev/refloat/manifests/gitops"
	"github.com/refloat-dev/refloat/manifests/lint"
	"github.com/refloat-dev/refloat/manifests/source"
	"github.com/refloat-dev/refloat/providers/capi"
	"github.com/refloat-dev/refloat/recovery/engine"
)

// retiredFlag is the flag --retired-sources. Without it, the table is nil.
type retiredFlag struct{ table *retired.Table }

func (f *retiredFlag) add(flags *pflag.FlagSet) {
	flags.Func("retired-sources", "`FILE` with more rows for the table of images, charts and URLs that are gone", func(file string) (err error) {
		f.table, err = retired.Load(file)
		return err
	})
}

// sources returns what lint needs to find sources that are gone. expanded may be nil.
func (o *lintOptions) sources(snapshot *source.Snapshot, cluster *capi.Manifests, expanded *gitops.Result, options gitops.Options) lint.Sources {
	var planned []v1alpha1.Mirror
	if o.plan != nil {
		planned = o.plan.Spec.Mirrors
	}
	var objects []capi.Source
	if cluster != nil {
		objects = cluster.Sources()
	}
	out := engine.LintSources(o.retired.table, planned, objects, expanded)
	out.Files, out.Today = snapshot.FS, time.Now()
	for _, m := range options.Helm.Mirrors {
		out.Mirrors = append(out.Mirrors, m.From)
	}
	for _, m := range o.imageMirrors {
		out.Mirrors = append(out.Mirrors, "oci://"+m.From)
	}
	return out
}

// publicMirrors returns the mirrors of a plan that need no Secret, because lint cannot read one.
func publicMirrors(plan *v1alpha1.RecoveryPlan) (all []gitops.Mirror) {
	if plan == nil {
		return nil
	}
	for _, m := range plan.Spec.Mirrors {
		if m.SecretRef == nil {
			all = append(all, gitops.Mirror{From: m.From, To: m.To})
		}
	}
	return all
}
