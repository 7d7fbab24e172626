package engine

import (
	"cmp"
	"context"
	"time"

	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/verify"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/report"
)

// VerifySettings configures Verify.
type VerifySettings struct {
	// Thorough compares every object with a dry run on the API server. StableFor is how long
	// objects must stay healthy.
	Thorough  bool
	StableFor time.Duration
	// MatchTimeout is as in verify.Options.
	MatchTimeout time.Duration
	// AllChanges lists up to 200 fields of a changed object, not five.
	AllChanges bool
	// Expected objects are not extra.
	Expected []manifests.ID
	// Promoted is true if standby databases may differ from their manifests, because a failover promotes them.
	Promoted bool
	// Inventory is that of the new cluster; nil if there is none.
	Inventory *verify.Inventory
}

// Verified is the result of Verify.
type Verified struct {
	*report.Verification
	// Inventory is what a new cluster would record. It is nil if that of the settings was used.
	Inventory *verify.Inventory
}

// Verify implements Engine.
func (e *engine) Verify(
	ctx context.Context, rendered *Rendered, target Target, settings VerifySettings, onProgress func(recovery.Activity),
) (*Verified, error) {
	if err := target.Guard(ctx); err != nil {
		return nil, err
	}
	plan := e.handover(rendered, target)
	unproven, err := plan.Unproven(ctx, cmp.Or(target.Reads, target.Config))
	if err != nil {
		return nil, err
	}
	objects := plan.ToVerify()
	if settings.Promoted {
		objects = rendered.Data.AfterPromotion(objects)
	}
	r, err := verify.Verify(ctx, objects, verify.Options{
		Config: cmp.Or(target.Reads, target.Config), Ask: target.Config,
		Simulated: target.Simulated, Partial: e.Partial, Log: e.Log, Clock: e.Clock,
		Thorough: settings.Thorough, AllChanges: settings.AllChanges, StableFor: settings.StableFor,
		Expected: settings.Expected, Inventory: settings.Inventory, Confidential: rendered.Confidential, Unproven: unproven.Objects,
		Makers: rendered.Makers, MatchTimeout: settings.MatchTimeout,
		Tell: func(w verify.Wait) { onProgress(recovery.Activity{Waiting: w.For, Since: w.Since, Until: w.Until}) },
	})
	if err != nil {
		return nil, err
	}
	out := &Verified{Verification: verificationOf(r)}
	out.UnprovenHandover = unproven.Reason
	if !r.ByInventory {
		out.Inventory = &r.Inventory
	}
	return out, nil
}

func verificationOf(r *verify.Report) *report.Verification {
	v := &report.Verification{
		Rendered: r.Rendered, Matched: r.Matched, Skipped: r.Skipped, Missing: len(r.Missing), Changed: len(r.Changed),
		Extra: len(r.Extra), Healthy: r.Healthy, Unhealthy: len(r.Unhealthy), NotProvable: len(r.NotProvable), NotReported: len(r.NotReported),
		Weak: len(r.Weak), Exempt: len(r.Exempt), Thorough: r.Thorough, StableSeconds: r.StableFor.Seconds(),
		Details: report.Details{
			Missing: findingsOf(r.Missing), Changed: findingsOf(r.Changed), Extra: findingsOf(r.Extra),
			Unhealthy: findingsOf(r.Unhealthy), NotProvable: findingsOf(r.NotProvable), NotReported: findingsOf(r.NotReported),
			Weak: findingsOf(r.Weak), Exempt: findingsOf(r.Exempt),
		},
	}
	for _, g := range r.Others {
		v.Others = append(v.Others, report.Group{Class: string(g.Class), Reason: g.Reason, Count: g.Count, Example: g.Example.String()})
	}
	return v
}

func findingsOf(list []verify.Finding) []report.Finding {
	var out []report.Finding
	for _, f := range list {
		out = append(out, report.Finding{
			ID: f.ID.String(), Origin: f.Origin.String(), Detail: f.Detail, Progressing: f.Progressing,
			Unpulled: f.Unpulled, Rule: f.Rule, Changes: f.Changes,
		})
	}
	return out
}
