package main

import (
	"github.com/spf13/pflag"

	"github.com/refloat-dev/refloat/api/v1alpha1"
	"github.com/refloat-dev/refloat/manifests/decay/retired"
	"github.com/refloat-dev/refloat/manifests/gitops"
)

// retiredFlag is the flag --retired-sources. Without it, the table is nil.
type retiredFlag struct{ table *retired.Table }

func (f *retiredFlag) add(flags *pflag.FlagSet) {
	flags.Func("retired-sources", "`FILE` with more rows for the table of images, charts and URLs that are gone", func(file string) (err error) {
		f.table, err = retired.Load(file)
		return err
	})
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
