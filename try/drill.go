package try

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"time"

	"k8s.io/client-go/rest"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/gitops"
	"github.com/refloat-dev/refloat/manifests/redact"
	"github.com/refloat-dev/refloat/manifests/render/envsubst"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/engine"
	"github.com/refloat-dev/refloat/recovery/report"
)

// Planes starts empty clusters on this machine.
type Planes interface {
	// Start returns when the cluster and its nodes are ready.
	Start(ctx context.Context, name string, serviceRanges []string) (*rest.Config, error)
	// Remove also succeeds for a cluster that has not started.
	Remove(ctx context.Context, name string) error
}

// drillRun applies a plan to one control plane with the engine of the controller. It needs no management cluster, because
// nothing has to survive this process.
type drillRun struct {
	trial   *Trial
	plan    *v1beta1.RecoveryPlan
	options gitops.Options
	// guessed are the objects with a placeholder for a variable. They may fail, because it can be invalid in its field.
	guessed []manifests.Pattern
	planes  Planes
	// ranges are those for Services.
	ranges []string

	engine   engine.Engine
	secrets  []engine.BootstrapSecret
	rendered *engine.Rendered
	target   engine.Target
	report   *report.Report
	// name is that of the current phase.
	name v1beta1.Phase
}

// run carries out the phases until one fails, and returns the report.
func (d *drillRun) run(ctx context.Context) *report.Report {
	began := time.Now().UTC()
	r := &report.Report{
		Operation: v1beta1.OperationDrill, Result: v1beta1.ResultFailed, Outcome: v1beta1.DrillFailed, Reason: "refloat try",
		Namespace: d.plan.Namespace, Plan: d.plan.Name, Cluster: d.plan.Name, Run: "drill-" + d.plan.Name,
		Simulated: !d.trial.Sandbox.Containers, StartedAt: &began, Waves: []report.Wave{},
	}
	d.report = r
	for _, phase := range recovery.Sequence(&v1beta1.RecoveryRun{Spec: v1beta1.RecoveryRunSpec{Operation: r.Operation}}) {
		if do := d.work(phase); do != nil && r.Failure == nil {
			d.phase(ctx, phase, do)
		}
	}
	r.FinishedAt = new(time.Now().UTC())
	if r.Failure == nil {
		r.Result, r.Outcome = v1beta1.ResultSucceeded, v1beta1.DrillSucceeded
		r.RecoveryTimeSeconds = new(r.FinishedAt.Sub(began).Seconds())
	}
	r.CriticalPath, r.Deviations = report.PathOf(r), report.DeviationsOf(r)
	return r
}

// step does the work of a phase, and returns its message for the report.
type step func(context.Context) (message string, err error)

// work returns nil for a phase that has nothing to do without a management cluster.
func (d *drillRun) work(phase v1beta1.Phase) step {
	switch phase {
	case v1beta1.PhasePreflight:
		return d.render
	case v1beta1.PhaseProvision:
		return d.provision
	case v1beta1.PhaseWaves:
		return d.apply
	case v1beta1.PhaseVerify:
		return d.verify
	default:
		return nil
	}
}

// phase records and shows one phase.
func (d *drillRun) phase(ctx context.Context, name v1beta1.Phase, do step) {
	began := time.Now().UTC()
	d.name = name
	d.showProgress(recovery.Activity{})
	message, err := do(ctx)
	if err != nil {
		message = err.Error()
		d.report.Failure = &v1beta1.Failure{Phase: name, Reason: v1beta1.ReasonFailed, Message: message}
	}
	took := time.Since(began)
	d.report.Phases = append(d.report.Phases,
		report.Phase{Name: name, StartedAt: began, FinishedAt: new(began.Add(took)), Seconds: took.Seconds(), Message: message})
	if err == nil && d.trial.Sandbox.Containers { // with them, a phase can take minutes
		d.trial.done("✔", string(name), began, message)
	}
}

// render uses the options of lint, also those that a plan cannot have, so that the drill applies what lint has checked.
func (d *drillRun) render(ctx context.Context) (message string, err error) {
	o := engine.Options{
		Partial: true, Offline: d.options.Offline, AllowRemoteBases: d.options.AllowRemoteBases,
		ChartCacheDir: d.options.Sources.ChartCacheDir, Assume: true,
	}
	if d.trial.base != nil {
		o.Trusted = append([]string{}, d.trial.Trusted...) // nil would trust every source
	}
	d.engine = engine.New(o)
	request := engine.RequestFor(d.plan.Spec, d.plan.Namespace, d.plan.Name, "", engine.Access{})
	request.Mirrors, request.ArgoCD, request.Optional = d.options.Sources.Mirrors, d.options.ArgoCD, d.guessed
	request.BootstrapSecrets = append(request.BootstrapSecrets, d.options.BootstrapSecrets...)
	for _, s := range d.options.BootstrapSecrets {
		if s.Kind == "Secret" { // a ConfigMap is only for the rendering
			d.secrets = append(d.secrets, engine.BootstrapSecret{Namespace: s.Namespace, Secret: secretOf(s)})
		}
	}
	if request.Drill, err = engine.DrillOptions(d.plan.Spec.Drill); err != nil {
		return "", err
	}
	if d.rendered, err = d.engine.Render(ctx, request); err != nil {
		return "", err
	}
	r := d.rendered
	d.report.RenderDigest, d.report.Drilled, d.report.Unread, d.report.Notes = r.Digest, r.Drilled, r.Unread, r.Warnings
	d.report.Volumes = r.Volumes
	return text.Count(len(r.State), "object") + " in " + text.Count(r.Waves, "wave"), r.Stuck
}

func (d *drillRun) provision(ctx context.Context) (string, error) {
	config, err := d.planes.Start(ctx, d.plan.Name, d.ranges)
	if err != nil {
		return "", err
	}
	ours := func(context.Context) error { return nil } // only this process has the keys of the cluster
	d.target = engine.Target{Config: config, Guard: ours, Simulated: d.report.Simulated}
	version := d.plan.Spec.Cluster.Variables["KUBERNETES_VERSION"]
	message := "Kubernetes " + version + ", Services in " + strings.Join(d.ranges, " and ")
	return message, d.engine.WriteBootstrapSecrets(ctx, d.target, d.secrets)
}

func (d *drillRun) apply(ctx context.Context) (string, error) {
	limits := engine.ApplyLimits{Timeout: recovery.WaveTimeout(d.plan.Spec)}
	objects, err := d.engine.Apply(ctx, d.rendered, d.target, limits, d.showProgress)
	d.report.Waves = report.WavesOf(objects)
	return text.Count(len(objects), "object") + " applied", err
}

// verify compares until the cluster matches, because controllers can still write after the objects are healthy.
func (d *drillRun) verify(ctx context.Context) (string, error) {
	settings := engine.VerifySettings{
		Expected:     gitops.IDs(d.options.BootstrapSecrets),
		MatchTimeout: max(recovery.WaveTimeout(d.plan.Spec), time.Minute),
	}
	v, err := d.engine.Verify(ctx, d.rendered, d.target, settings, d.showProgress)
	if err != nil {
		return "", err
	}
	d.report.Verification = v.Verification
	if !v.Matches() {
		return "", errors.New(report.Mismatch(v.Verification, len(d.rendered.State)))
	}
	return v.Verdict(), nil
}

func (d *drillRun) showProgress(p recovery.Activity) {
	line := fmt.Sprintf("Drill of %s: %s", d.plan.Name, d.name)
	if p.Waiting != "" {
		line += ", waiting for " + p.Waiting
	}
	d.trial.Progress(redact.Printable(line))
}

// withPlaceholders selects the objects that have the placeholder of an unknown variable.
func withPlaceholders(objects []manifests.Object) (all []manifests.Pattern) {
	for _, o := range objects {
		if id := o.ID(); envsubst.HasPlaceholder(o.Object) {
			all = append(all, manifests.Pattern(id))
		}
	}
	return all
}
