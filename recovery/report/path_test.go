package report

import (
	"maps"
	"math"
	"math/rand/v2"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/refloat-dev/refloat/api/v1beta1"
)

func sec(s float64) time.Time   { return t0.Add(time.Duration(s * float64(time.Second))) }
func psec(s float64) *time.Time { t := sec(s); return &t }

func phaseOf(name v1beta1.Phase, from, to float64) Phase {
	return Phase{Name: name, StartedAt: sec(from), FinishedAt: psec(to), Seconds: to - from}
}

func lives(id string, start, applied, ready float64) Object {
	return Object{ID: id, Status: StatusHealthy, StartedAt: psec(start), AppliedAt: psec(applied), ReadyAt: psec(ready)}
}

func parts(p *Path) map[Part]float64 {
	out := map[Part]float64{}
	for _, s := range p.Parts {
		out[s.Part] = math.Round(s.Seconds*1000) / 1000
	}
	return out
}

func TestPathOf(t *testing.T) {
	whole := func(change func(*Report)) *Report {
		took := 90.0
		r := &Report{
			RequestedAt: psec(-10), StartedAt: psec(0), FinishedAt: psec(100), RecoveryTimeSeconds: &took,
			Phases: []Phase{
				phaseOf(v1beta1.PhasePreflight, 0, 5), phaseOf(v1beta1.PhaseApproval, 5, 15), phaseOf(v1beta1.PhaseTeardown, 15, 30),
				phaseOf(v1beta1.PhaseProvision, 30, 50), phaseOf(v1beta1.PhaseBootstrap, 50, 55), phaseOf(v1beta1.PhaseSecrets, 55, 56),
				phaseOf(v1beta1.PhaseWaves, 56, 80), phaseOf(v1beta1.PhaseVerify, 80, 90), phaseOf(v1beta1.PhaseCleanup, 90, 99),
			},
			Waves: []Wave{
				{Number: 1, Objects: []Object{lives("quick", 56, 57, 58), lives("slow", 56, 57, 65)}},
				{Number: 2, Objects: []Object{lives("beside", 58, 59, 79), lives("last", 65.5, 66, 79.5)}},
			},
		}
		if change != nil {
			change(r)
		}
		return r
	}
	// Each phase has its own name and time.
	phases := map[Part]float64{PartWaiting: 9, PartOther: 1}
	for _, p := range whole(nil).Phases {
		phases[Part(p.Name)] = p.Seconds
	}
	retried := maps.Clone(phases)
	retried[PartEarlier] = 91
	for name, test := range map[string]struct {
		change func(*Report)
		want   map[Part]float64
	}{
		"all":                 {nil, phases},
		"waited for a budget": {func(r *Report) { r.Phases[2].StoodStillSeconds = 12 }, phases},
		"no waves are known":  {func(r *Report) { r.Waves = nil }, phases},
		"a retry": {func(r *Report) {
			r.Retried = &v1beta1.RetriedRun{Name: "first", StartedAt: metav1.NewMicroTime(sec(-100))}
		}, retried},
		"never started": {func(r *Report) { r.StartedAt, r.Phases, r.Waves = nil, nil, nil }, map[Part]float64{PartWaiting: 109}},
	} {
		t.Run(name, func(t *testing.T) {
			p := PathOf(whole(test.change))
			if diff := cmp.Diff(test.want, parts(p)); diff != "" {
				t.Errorf("parts (-want +got):\n%s", diff)
			}
			addsUp(t, p)
		})
	}
	if p := PathOf(whole(nil)); len(p.Recovery) == 0 || p.Recovery[0].Part != "Preflight" {
		t.Errorf("the recovery time begins with the start: %+v", p.Recovery)
	}
	// Object last has the gate 66-79.5, and object slow 57-65.
	if got := stepsOf(PathOf(whole(nil)), PartGates); got != 21.5 {
		t.Errorf("the gates took %vs", got)
	}
	neverHealthy := whole(func(r *Report) { r.Waves[1].Objects[0].ReadyAt, r.Waves[1].Objects[0].Status = nil, "Failed" })
	if got := stepsOf(PathOf(neverHealthy), PartGates); got != 22 {
		t.Errorf("with an object that never became healthy, the gates took %vs", got)
	}
	if got := stepsOf(PathOf(whole(func(r *Report) { r.Phases[2].StoodStillSeconds = 12 })), PartWaiting); got != 21 {
		t.Errorf("with a budget, the run waited %vs", got)
	}
	if PathOf(&Report{}) != nil {
		t.Error("a run without times has a path")
	}
}

func stepsOf(p *Path, part Part) (seconds float64) {
	for _, s := range p.Steps {
		if s.Part == part {
			seconds += s.Seconds
		}
	}
	return seconds
}

// addsUp checks that parts and steps add up to the whole.
func addsUp(t *testing.T, p *Path) {
	t.Helper()
	percent, sum, steps := 0.0, 0.0, p.ShorterSeconds
	for _, s := range p.Parts {
		percent, sum = percent+s.Percent, sum+s.Seconds
	}
	for _, s := range p.Steps {
		steps += s.Seconds
	}
	if math.Abs(percent-100) > 1e-6 || math.Abs(sum-p.Seconds) > 1e-6 || math.Abs(steps-p.Seconds) > 1e-6 {
		t.Errorf("%.3f%%, parts of %.6fs, steps of %.6fs, the whole took %.6fs", percent, sum, steps, p.Seconds)
	}
}

// TestPathAddsUp uses random times for phases and objects, including impossible ones: phases that
// overlap, and objects that end before they start.
func TestPathAddsUp(t *testing.T) {
	random := rand.New(rand.NewPCG(3, 4))
	names := []v1beta1.Phase{v1beta1.PhasePreflight, v1beta1.PhaseWaves, v1beta1.PhaseVerify, "Fence"}
	for range 500 {
		took := 100 * random.Float64()
		r := &Report{RequestedAt: psec(-10 * random.Float64()), StartedAt: psec(10 * random.Float64()), FinishedAt: psec(20 + 100*random.Float64()), RecoveryTimeSeconds: &took}
		for range random.IntN(8) {
			from := 120 * random.Float64()
			p := phaseOf(names[random.IntN(len(names))], from, from+40*random.Float64()-5)
			p.StoodStillSeconds = 30 * random.Float64() * float64(random.IntN(2))
			r.Phases = append(r.Phases, p)
		}
		var objects []Object
		for range random.IntN(30) {
			o := lives("o", 150*random.Float64(), 150*random.Float64(), 150*random.Float64())
			o.Wave = 1 + random.IntN(4)
			objects = append(objects, o)
		}
		r.Waves = WavesOf(objects)
		p := PathOf(r)
		addsUp(t, p)
		sum := 0.0
		for _, s := range p.Recovery {
			sum += s.Percent
		}
		if len(p.Recovery) > 0 && math.Abs(sum-100) > 1e-6 {
			t.Fatalf("%.3f%% of the recovery time", sum)
		}
	}
}

// TestStepsAreBounded uses thousands of objects, one after the other.
func TestStepsAreBounded(t *testing.T) {
	r := &Report{StartedAt: psec(0), FinishedAt: psec(3000), Phases: []Phase{phaseOf(v1beta1.PhaseWaves, 0, 3000)}}
	for i := range 3000 {
		r.Waves = append(r.Waves, Wave{Number: i + 1, Objects: []Object{lives("o", float64(i), float64(i)+0.4, float64(i)+0.9)}})
	}
	p := PathOf(r)
	if len(p.Steps) != maxSteps || p.Shorter < 5000 {
		t.Errorf("%d steps, %d shorter steps", len(p.Steps), p.Shorter)
	}
	addsUp(t, p)
	if got := parts(p); got["Waves"] != 3000 {
		t.Errorf("parts %v", got)
	}
}
