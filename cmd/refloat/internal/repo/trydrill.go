package repo

import (
	"context"
	"fmt"
	"os"
	"sync"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/cmd/refloat/internal/cli"
	runcmd "github.com/refloat-dev/refloat/cmd/refloat/internal/run"
	sandboxcmd "github.com/refloat-dev/refloat/cmd/refloat/internal/sandbox"
	"github.com/refloat-dev/refloat/fleet/request"
	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/providers/local/assets"
	"github.com/refloat-dev/refloat/providers/local/sandbox"
	"github.com/refloat-dev/refloat/recovery/report"
	"github.com/refloat-dev/refloat/try"
	"github.com/refloat-dev/refloat/try/workdir"
)

// startEarly starts the sandbox in the background, so that lint does not delay it. Call stop before the sandbox is removed.
func (r *tryCall) startEarly(ctx context.Context) (stop func()) {
	ctx, cancel := context.WithCancel(ctx)
	r.started = sync.OnceValue(func() error { return r.startSandbox(ctx) })
	go func() { _ = r.started() }() // Start returns the error
	return func() {
		cancel()
		_ = r.started()
	}
}

func (r *tryCall) startSandbox(ctx context.Context) error {
	o, err := sandboxcmd.Options(r.Env, workdir.Sandbox(r.trial.Work), r.version)
	if err != nil {
		return err
	}
	o.Controller = append(o.Controller, fmt.Sprint("--sandbox-partial=", !r.example),
		fmt.Sprint("--sandbox-offline=", r.example || r.lint.state.offline), fmt.Sprint("--allow-remote-bases=", r.lint.state.remoteBases))
	if r.base != "" {
		for _, source := range append(r.trial.Trusted, "") { // without any flag, all sources are trusted
			o.Controller = append(o.Controller, "--sandbox-trusted="+source)
		}
	}
	o.Untrusted, o.Lean = true, !r.example
	if os.Getenv("GOGC") == "" { // the sandbox inherits it: it lives for a minute, so time matters more than memory
		_ = os.Setenv("GOGC", "400")
	}
	o.Supervisor = append(o.Supervisor, "--temporary")
	if o.Nodes = r.containers; r.lint.state.offline {
		o.From = &assets.Sources{}
	}
	if err := sandbox.Up(ctx, o); err != nil {
		return fmt.Errorf("the sandbox did not start: %w", err)
	}
	return nil
}

// Start implements try.Driller. It gives the sandbox the bootstrap Secrets.
func (r *tryCall) Start(ctx context.Context) (string, error) {
	began, dir := time.Now(), workdir.Sandbox(r.trial.Work)
	secrets, err := try.Secrets(r.trial.BootstrapSecrets())
	if err != nil {
		return "", err
	}
	if r.started == nil {
		r.started = func() error { return r.startSandbox(ctx) }
	}
	if err := r.started(); err != nil {
		return "", err
	}
	settings, err := sandbox.ReadSettings(dir)
	if err != nil {
		return "", err
	}
	r.Access = &cli.Access{Kubeconfig: sandbox.Kubeconfig(dir)}
	if r.client, _, err = r.Connect(); err != nil {
		return "", err
	}
	for _, s := range secrets {
		if err := r.client.Create(ctx, s); err != nil {
			return "", cli.Explain(err, "write bootstrap Secret "+s.Name)
		}
	}
	r.Say("✔ %-10s %7s  Cluster API and Kubernetes %s", "Sandbox", text.Seconds(time.Since(began)), settings.Binaries.Version)
	return settings.Binaries.Version, nil
}

// Drill implements try.Driller. It also writes the report to --report-dir.
func (r *tryCall) Drill(ctx context.Context, plan *v1beta1.RecoveryPlan) (*report.Report, error) {
	if err := request.CreatePlan(ctx, r.client, plan); err != nil {
		return nil, cli.Explain(err, "create the plan")
	}
	run := &v1beta1.RecoveryRun{
		ObjectMeta: metav1.ObjectMeta{Namespace: plan.Namespace, Name: "drill-" + plan.Name},
		Spec: v1beta1.RecoveryRunSpec{
			PlanRef: v1beta1.PlanReference{Name: plan.Name}, Operation: v1beta1.OperationDrill,
			Expect: v1beta1.Expectation{Cluster: plan.Name}, Reason: "refloat try",
		},
	}
	if err := r.client.Create(ctx, run); err != nil {
		return nil, cli.Explain(err, "create the drill")
	}
	run, err := runcmd.WatchInSandbox(ctx, r.Env, r.client, client.ObjectKeyFromObject(run))
	if err != nil {
		return nil, err
	}
	l, err := runcmd.LoadReport(ctx, r.client, run)
	if err != nil {
		return nil, err
	}
	if r.reportDir != "" {
		if _, err := runcmd.WriteForms(l, r.reportDir); err != nil {
			r.Say("the report of the drill could not be written: %v", err)
		}
	}
	return l, nil
}
