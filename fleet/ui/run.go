package ui

import (
	"bytes"
	"net/http"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/fleet/request"
	"github.com/refloat-dev/refloat/fleet/status"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/report"
	"github.com/refloat-dev/refloat/recovery/report/html"
	"github.com/refloat-dev/refloat/recovery/report/why"
)

// maxWaves limits the waves that a run shows one by one.
const maxWaves = 200

// progress is how far a phase or a wave is.
type progress string

const (
	pending progress = "pending"
	running progress = "running"
	done    progress = "done"
	failed  progress = "failed"
)

type runDetails struct {
	Run                *v1beta1.RecoveryRun
	Path, PlanPath, By string
	Answer             why.Answer
	RecoveryTime       time.Duration
	Phases             []phase
	// Asked is the approval that the run waits for, and Outgoing the cluster that it is about.
	Asked    *v1beta1.ApprovalRecord
	Outgoing string
	// ToConfirm is the name that the approver has to type; empty if the run deletes no cluster.
	ToConfirm string
	Remedies  *remedies
	Tree      []branch
	// MoreWaves is the number of waves that the tree leaves out.
	MoreWaves int
	// Health is the word for the objects without a problem.
	Health string
	// Truncated says what the report of the run leaves out.
	Truncated string
}

type phase struct {
	Name     v1beta1.Phase
	Progress progress
	Took     time.Duration
	Message  string
	// Waves, MoreWaves and Objects are only set for the phase Waves.
	Waves     []wave
	MoreWaves int
	Objects   *v1beta1.Progress
}

type wave struct {
	Number   int32
	Progress progress
}

func runView(v *visit) error {
	run := &v1beta1.RecoveryRun{}
	if err := v.get(run); err != nil {
		return err
	}
	details := runDetails{
		Run: run, Path: runPath(run), PlanPath: planPath(run.Namespace, run.Spec.PlanRef.Name), By: requester(run),
		Answer: why.Explain(run, v.now, ""), RecoveryTime: recovery.RecoveryTime(run), Phases: phasesOf(run, v.now),
	}
	o, err := v.overview(run.Namespace)
	if err != nil { // the run is worth showing without the other clusters
		o = &status.Overview{Warnings: []string{"outages are not shown: " + err.Error()}}
	}
	if run.Status.Failure != nil {
		if err := v.addRemedies(&details, o); err != nil {
			return err
		}
	}
	p := page{Title: run.Name, Tab: "clusters", Refresh: 1, Overview: o}
	if waves := recovery.Entered(run, v1beta1.PhaseWaves); waves != nil && waves.FinishedAt != nil {
		p.Refresh = refreshEvery                 // a report can be large
		if r, err := v.report(run); err == nil { // its own page shows the error
			details.Tree, details.Truncated = treeOf(r), r.Truncated
			details.MoreWaves, details.Health = len(r.Waves)-len(details.Tree), report.HealthWord(r.Simulated)
		}
	}
	if run.Finished() {
		p.Refresh = 6 * refreshEvery // for the outages
	} else {
		if a := run.Status.Approval; a != nil && a.ApprovedAt == nil {
			details.Asked, details.Outgoing = a, recovery.OutgoingSide(run).Cluster
			details.ToConfirm = request.ToConfirm(run)
		}
	}
	p.Body = details
	return v.show(http.StatusOK, "run", p)
}

// phasesOf returns the phases that a run has entered and, unless it has failed, those ahead.
func phasesOf(run *v1beta1.RecoveryRun, now time.Time) []phase {
	var phases []phase
	for _, record := range run.Status.Phases {
		p := phase{
			Name:     record.Name,
			Progress: running,
			Took:     max(now.Sub(record.StartedAt.Time), 0).Truncate(time.Second),
			Message:  record.Message,
		}
		if record.FinishedAt != nil {
			p.Progress, p.Took = done, record.FinishedAt.Sub(record.StartedAt.Time)
		}
		if f := run.Status.Failure; f != nil && f.Phase == record.Name {
			p.Progress = failed
		}
		phases = append(phases, p)
	}
	if !run.Finished() && run.Status.Failure == nil {
		for _, name := range recovery.Sequence(run) {
			if recovery.Entered(run, name) == nil {
				phases = append(phases, phase{Name: name, Progress: pending})
			}
		}
	}
	if i := slices.IndexFunc(phases, func(p phase) bool { return p.Name == v1beta1.PhaseWaves }); i >= 0 {
		phases[i].addWaves(&run.Status)
	}
	return phases
}

func (p *phase) addWaves(s *v1beta1.RecoveryRunStatus) {
	if s.Pinned == nil || p.Progress == failed { // only the report has the wave that failed
		return
	}
	current := int32(1)
	if p.Progress == running && s.Progress != nil {
		p.Objects, current = s.Progress, s.Progress.Wave
	}
	p.MoreWaves = max(int(s.Pinned.Waves)-maxWaves, 0)
	for n := int32(1); n <= min(s.Pinned.Waves, maxWaves); n++ {
		w := wave{Number: n, Progress: p.Progress}
		switch {
		case p.Progress != running:
		case n < current || current == 0: // 0: no wave is incomplete
			w.Progress = done
		case n > current:
			w.Progress = pending
		}
		p.Waves = append(p.Waves, w)
	}
}

func (v *visit) report(run *v1beta1.RecoveryRun) (*report.Report, error) {
	stored := &corev1.ConfigMap{}
	if err := v.viewer.client.Get(v.ctx, client.ObjectKey{Namespace: run.Namespace, Name: recovery.ReportName(run)}, stored); err != nil {
		return nil, err
	}
	return report.FromConfigMap(stored)
}

// reportView shows the same page as `refloat report -o html`.
func reportView(v *visit) error {
	run := &v1beta1.RecoveryRun{}
	if err := v.get(run); err != nil {
		return err
	}
	parsed, err := v.report(run)
	if err != nil {
		return err
	}
	var b bytes.Buffer
	if err := html.Write(&b, report.Current(run, parsed)); err != nil {
		return err
	}
	v.w.Header().Set("Content-Security-Policy", "default-src 'none'; style-src 'unsafe-inline'; frame-ancestors 'none'; sandbox")
	v.w.Header().Set("Content-Type", "text/html; charset=utf-8")
	_, _ = b.WriteTo(v.w) // only fails if the browser is gone
	return nil
}
