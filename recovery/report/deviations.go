package report

import (
	"cmp"
	"fmt"
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/internal/text"
)

// Deviation is something unusual about a run that a reader should know. The run may still have
// succeeded.
type Deviation struct {
	// Kind is one CamelCase word for scripts.
	Kind string `json:"kind"`
	What string `json:"what"`
	// Count is the number of objects or cases, and Examples are the first of them.
	Count    int      `json:"count,omitempty"`
	Examples []string `json:"examples,omitempty"`
}

// String returns what happened, and the count if there is one.
func (d Deviation) String() string {
	if d.Count == 0 {
		return d.What
	}
	return fmt.Sprintf("%s: %d", d.What, d.Count)
}

// First returns the first examples, at most limit, and then a line that counts the other cases.
func (d Deviation) First(limit int) []string {
	first := slices.Clone(d.Examples[:min(limit, len(d.Examples))])
	if more := d.Count - len(first); more > 0 && len(first) > 0 {
		first = append(first, fmt.Sprintf("and %d more", more))
	}
	return first
}

const maxExamples = 20

// Notable returns the stored deviations, or computes them for a report without any.
func (r *Report) Notable() []Deviation {
	if r.Deviations != nil {
		return r.Deviations
	}
	return DeviationsOf(r)
}

// DeviationsOf returns the deviations, the most serious first.
func DeviationsOf(r *Report) []Deviation {
	d := &deviations{}
	d.outcome(r)
	d.hubs(r)
	d.requests(r)
	d.objects(r)
	d.verification(r.Verification)
	if r.LossUnknown != "" {
		d.add("LossUnknown", "data loss unknown: "+r.LossUnknown)
	}
	if r.Loss != nil && r.Loss.Count() > 0 {
		d.add("Lost", fmt.Sprintf("%d objects, fields or volumes of the previous cluster may be lost", r.Loss.Count()))
	}
	if r.Truncated != "" {
		d.add("Truncated", r.Truncated)
	}
	return d.all
}

type deviations struct{ all []Deviation }

func (d *deviations) add(kind, what string) {
	d.all = append(d.all, Deviation{Kind: kind, What: what})
}

// count adds a deviation about a number of objects, unless it is zero.
func (d *deviations) count(kind, what string, examples []string, count int) {
	if count == 0 {
		return
	}
	d.all = append(d.all, Deviation{Kind: kind, What: what, Count: count, Examples: examples[:min(maxExamples, len(examples))]})
}

func (d *deviations) outcome(r *Report) {
	if c := r.AsBefore; c != nil && c.Status == metav1.ConditionFalse {
		d.add("NotAsBefore", c.Message)
	}
	if r.CleanedUp != nil && !*r.CleanedUp {
		d.add("NotCleanedUp", "cleanup is incomplete: some resources may still exist")
	}
	if o := r.Objective; o != nil && !o.Met && r.RecoveryTimeSeconds != nil {
		excess := *r.RecoveryTimeSeconds - o.RecoveryTimeSeconds
		d.add("ObjectiveMissed", fmt.Sprintf("recovery took %s, %s more than the objective", Seconds(*r.RecoveryTimeSeconds), Seconds(excess)))
	}
	if r.DataTooOld() {
		d.add(v1beta1.ReasonDataTooOld, r.DataObjective.Message)
	}
	left := notRestored(r)
	d.count("NotRestored", "volumes were not restored", left, len(left))
	if r.Simulated {
		d.add("Simulated", "no container ran in the simulated cluster, so the health of workloads is unknown")
	}
	if first := r.Retried; first != nil {
		d.add("Retry", fmt.Sprintf("the run followed run %s, which failed; the recovery time includes both", first.Name))
	}
}

func (d *deviations) hubs(r *Report) {
	for _, h := range r.Calls {
		if !h.Step.OnHub() {
			continue
		}
		if h.Outcome != v1beta1.CallDone {
			d.add("HubFailed", fmt.Sprintf("%s on hub %s did not succeed: %s", h.Step, h.Name, cmp.Or(h.Message, "the run ended first")))
		}
		if h.Warning != "" {
			d.add("HubWarning", fmt.Sprintf("hub %s: %s", h.Name, h.Warning))
		}
	}
}

func (d *deviations) requests(r *Report) {
	switch {
	case len(r.HoldsOverridden) > 0:
		var names []string
		for _, h := range r.HoldsOverridden {
			names = append(names, holdLine(h))
		}
		d.count("HoldsOverridden", "holds were ignored", names, len(names))
	case slices.Contains(r.Overrides, v1beta1.OverrideHolds):
		d.add("HoldsOverridden", "the run was allowed to ignore holds; there were none")
	}
	d.blockers(r)
	if slices.Contains(r.Overrides, v1beta1.OverrideLoss) {
		d.add("LossOverridden", "the run was allowed to ignore losses; it deletes data outside of the cluster only with a waiver")
	}
	still := 0.0
	for _, p := range r.Phases {
		still += p.StoodStillSeconds
	}
	if still >= 1 {
		d.add("Paused", "the run waited "+Seconds(still)+" for the controller or for a slot of a TeardownBudget")
	}
}

// blockers adds the blockers that did not stop the run.
func (d *deviations) blockers(r *Report) {
	var found []string
	for _, b := range r.Blockers {
		found = append(found, b.Check+": "+b.Message)
	}
	switch forced := slices.Contains(r.Overrides, v1beta1.OverrideUnrecoverable); {
	case len(found) > 0 && forced:
		d.count("BlockersOverridden", "blockers were ignored", found, len(found))
	case len(found) > 0:
		d.count("BlockersFound", "blockers did not stop the run: there was no working cluster to protect", found, len(found))
	case forced:
		d.add("BlockersOverridden", "the run was allowed to ignore blockers; there were none")
	}
}

// objects adds optional objects that failed, objects that needed several attempts, and objects that
// were already applied.
func (d *deviations) objects(r *Report) {
	var failed, adopted []string
	var again []Object
	for _, w := range r.Waves {
		for _, o := range w.Objects {
			switch {
			case o.Optional && !o.Settled():
				failed = append(failed, o.ID+": "+text.Shorten(o.Message, maxWhat))
			case o.Attempts > 1:
				again = append(again, o)
			}
			if o.Adopted {
				adopted = append(adopted, o.ID)
			}
		}
	}
	slices.SortStableFunc(again, func(a, b Object) int { return cmp.Compare(b.Attempts, a.Attempts) })
	var retried []string
	for _, o := range again[:min(maxExamples, len(again))] {
		retried = append(retried, fmt.Sprintf("%s: %d attempts", o.ID, o.Attempts))
	}
	d.count("OptionalFailed", "optional objects failed", failed, len(failed))
	d.count("Retried", "objects needed more than one attempt", retried, len(again))
	when := foundApplied(r, "before a restart of the controller")
	d.count("Adopted", "objects were already applied "+when+"; their times are unknown", adopted, len(adopted))
}

func (d *deviations) verification(v *Verification) {
	if v == nil {
		return
	}
	if v.UnprovenHandover != "" {
		d.add("UnprovenHandover", "the hand-over is not proven: "+v.UnprovenHandover)
	}
	for _, list := range []struct {
		kind, what string
		findings   []Finding
		count      int
	}{
		{"Missing", "objects are missing", v.Details.Missing, v.Missing},
		{"Changed", "objects differ from the repository", v.Details.Changed, v.Changed},
		{"Unhealthy", "objects are not healthy", v.Details.Unhealthy, v.Unhealthy},
		{"Exempt", "exemptions used", v.Details.Exempt, v.Exempt},
		{"Extra", "objects are not in the repository", v.Details.Extra, v.Extra},
		{"NotProvable", "objects could not be proven healthy", v.Details.NotProvable, v.NotProvable},
		{"NotReported", "objects have no status from a controller, so their health is unknown", v.Details.NotReported, v.NotReported},
		{"Weak", "objects were compared by their rendered fields only", v.Details.Weak, v.Weak},
	} {
		var names []string
		for _, f := range list.findings[:min(maxExamples, len(list.findings))] {
			name := f.ID
			if why := f.Explained(); why != "" {
				name += ": " + text.Shorten(why, maxWhat)
			}
			names = append(names, name)
		}
		d.count(list.kind, list.what, names, list.count)
	}
}
