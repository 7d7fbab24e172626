package report

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"time"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/states"
)

// Past is the summary of a run.
type Past struct {
	Run       string            `json:"run"`
	Operation v1beta1.Operation `json:"operation"`
	Result    v1beta1.Result    `json:"result"`
	// Ending is Interrupted or Refused when a failure does not count against the plan. Then the objective does not
	// count as missed.
	Ending     states.State `json:"ending,omitempty"`
	Simulated  bool         `json:"simulated,omitempty"`
	FinishedAt time.Time    `json:"finishedAt"`
	// RecoveryTimeSeconds and its phases are absent when the cluster was not recovered.
	RecoveryTimeSeconds *float64    `json:"recoveryTimeSeconds,omitempty"`
	Phases              []PhaseTime `json:"phases,omitempty"`
	ObjectiveSeconds    float64     `json:"objectiveSeconds,omitempty"`
	ObjectiveMet        bool        `json:"objectiveMet,omitempty"`
	// LostWrites is the result of recovery.LostWrites. DataTooOld is true if that missed its objective.
	LostWrites string `json:"lostWrites,omitempty"`
	DataTooOld bool   `json:"dataTooOld,omitempty"`
}

// How returns the result of the run in one word.
func (p *Past) How() string { return cmp.Or(string(p.Ending), string(p.Result)) }

// Took returns the recovery time with the lost writes; empty if the cluster was not recovered.
func (p *Past) Took() string {
	if p.RecoveryTimeSeconds == nil {
		return ""
	}
	took := recovery.WithLoss(Seconds(*p.RecoveryTimeSeconds), p.LostWrites)
	if p.DataTooOld {
		took += " (data too old)"
	}
	return took
}

// PhaseTime is the part of a recovery time that was spent in a phase.
type PhaseTime struct {
	Name    v1beta1.Phase `json:"name"`
	Seconds float64       `json:"seconds"`
}

// MaxHistory limits the earlier runs in a report.
const MaxHistory = 20

// Past returns the summary of the report.
func (r *Report) Past() Past {
	p := Past{Run: r.Run, Operation: r.Operation, Result: r.Result, Simulated: r.Simulated, RecoveryTimeSeconds: r.RecoveryTimeSeconds}
	p.LostWrites, p.DataTooOld = recovery.LostWrites(r.Data.Status()), r.DataTooOld()
	if r.FinishedAt != nil {
		p.FinishedAt = *r.FinishedAt
	}
	if f := r.Failure; f != nil && r.Result == v1beta1.ResultFailed {
		if state := states.OfFailure(f.Phase, f.Reason); state != states.Failed {
			p.Ending = state
		}
	}
	if r.Objective != nil && p.Ending == "" {
		p.ObjectiveSeconds, p.ObjectiveMet = r.Objective.RecoveryTimeSeconds, r.Objective.Met
	}
	if r.RecoveryTimeSeconds == nil || r.StartedAt == nil {
		return p
	}
	if r.Retried != nil {
		p.Phases = append(p.Phases, PhaseTime{Name: v1beta1.Phase(PartEarlier), Seconds: max(r.StartedAt.Sub(r.Began()).Seconds(), 0)})
	}
	recovered := r.Recovered()
	for _, phase := range r.Phases {
		end := recovered
		if phase.FinishedAt != nil && phase.FinishedAt.Before(recovered) {
			end = *phase.FinishedAt
		}
		if d := end.Sub(phase.StartedAt); d > 0 {
			p.Phases = append(p.Phases, PhaseTime{Name: phase.Name, Seconds: d.Seconds()})
		}
	}
	return p
}

// HistoryOf returns the latest runs of a plan that finished before a time, the oldest first. A failover
// also counts for the plan that took over.
func HistoryOf(runs []v1beta1.RecoveryRun, plan string, before time.Time, most int) []Past {
	var all []*v1beta1.RecoveryRun
	for i := range runs {
		s := &runs[i].Status
		ofPlan := runs[i].Spec.PlanRef.Name == plan || recovery.IncomingSide(&runs[i]).Plan == plan
		if ofPlan && s.StartedAt != nil && s.FinishedAt != nil && s.FinishedAt.Time.Before(before) {
			all = append(all, &runs[i])
		}
	}
	slices.SortFunc(all, func(a, b *v1beta1.RecoveryRun) int {
		return cmp.Or(a.Status.FinishedAt.Compare(b.Status.FinishedAt.Time), cmp.Compare(a.Name, b.Name))
	})
	var history []Past
	for _, run := range all[max(0, len(all)-most):] {
		history = append(history, Build(run, nil).Past())
	}
	return history
}

// Trend shows the recovery times of a plan.
type Trend struct {
	// Runs has the oldest first.
	Runs []Past
	// Measured is the number of recovery times of successful runs. P50Seconds and P90Seconds are
	// their percentiles.
	Measured               int
	P50Seconds, P90Seconds *float64
	// Change compares the last measured run with an earlier one.
	Change *Shift
}

// Shift compares a run with the last one before it that has the same operation and is also
// simulated, or also real.
type Shift struct {
	Run     string
	Against string
	Seconds float64
	Percent float64
	// Phase is the phase that contributed most to the difference, and PhaseSeconds by how much.
	Phase        v1beta1.Phase
	PhaseSeconds float64
}

// TrendOf expects the oldest run first.
func TrendOf(runs []Past) *Trend {
	t := &Trend{Runs: runs}
	var times []float64
	for _, p := range runs {
		if p.measured() {
			times = append(times, *p.RecoveryTimeSeconds)
		}
	}
	t.Measured = len(times)
	if len(times) > 0 {
		slices.Sort(times)
		t.P50Seconds, t.P90Seconds = nearest(times, 50), nearest(times, 90)
	}
	for i, p := range slices.Backward(runs) {
		if p.measured() {
			t.Change = changeOf(p, runs[:i])
			break
		}
	}
	return t
}

// Sentence says how long recoveries take, and how that changed; empty if none was measured.
func (t *Trend) Sentence() string {
	if t.Measured == 0 {
		return ""
	}
	s := fmt.Sprintf("Median %s, p90 %s.", Seconds(*t.P50Seconds), Seconds(*t.P90Seconds))
	change := t.Change
	if change == nil || math.Abs(change.Percent) < 1 {
		return s
	}
	direction := "faster"
	if change.Seconds > 0 {
		direction = "slower"
	}
	s += fmt.Sprintf(" The last run was %s %s than the one before", Seconds(math.Abs(change.Seconds)), direction)
	if change.Phase != "" {
		s += ", mostly in phase " + string(change.Phase)
	}
	return s + "."
}

func (p *Past) measured() bool {
	return p.RecoveryTimeSeconds != nil && p.Result == v1beta1.ResultSucceeded
}

// nearest returns the percentile by the nearest-rank method.
func nearest(sorted []float64, percent int) *float64 {
	return &sorted[(len(sorted)*percent+99)/100-1]
}

// Changed compares the run with the last comparable run in the report's history; nil without one.
func (r *Report) Changed() *Shift {
	p := r.Past()
	if !p.measured() {
		return nil
	}
	return changeOf(p, r.History)
}

func changeOf(last Past, before []Past) *Shift {
	for _, p := range slices.Backward(before) {
		if !p.measured() || p.Operation != last.Operation || p.Simulated != last.Simulated {
			continue
		}
		c := &Shift{Run: last.Run, Against: p.Run, Seconds: *last.RecoveryTimeSeconds - *p.RecoveryTimeSeconds}
		if *p.RecoveryTimeSeconds > 0 {
			c.Percent = 100 * c.Seconds / *p.RecoveryTimeSeconds
		}
		c.Phase, c.PhaseSeconds = blame(last, p, c.Seconds)
		return c
	}
	return nil
}

// blame returns the phase that changed most in the direction of the total change.
func blame(last, before Past, whole float64) (v1beta1.Phase, float64) {
	var order []v1beta1.Phase
	diff := map[v1beta1.Phase]float64{}
	for _, side := range []struct {
		phases []PhaseTime
		sign   float64
	}{{last.Phases, 1}, {before.Phases, -1}} {
		for _, p := range side.phases {
			if _, known := diff[p.Name]; !known {
				order = append(order, p.Name)
			}
			diff[p.Name] += side.sign * p.Seconds
		}
	}
	var most v1beta1.Phase
	for _, name := range order {
		if diff[name]*whole > 0 && (most == "" || diff[name]*whole > diff[most]*whole) {
			most = name
		}
	}
	return most, diff[most]
}
