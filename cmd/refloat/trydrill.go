package main

import (
	"context"
	"errors"
	"fmt"
	"path/filepath"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/v1alpha1"
	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/providers/local/assets"
	"github.com/refloat-dev/refloat/providers/local/controlplane"
	"github.com/refloat-dev/refloat/providers/local/sandbox"
	"github.com/refloat-dev/refloat/recovery/steps"
	"github.com/refloat-dev/refloat/try"
	"github.com/refloat-dev/refloat/try/workdir"
)

// drillAll starts a sandbox and drills the clusters one by one. It returns an error only if it is
// interrupted: the findings of lint are useful without a drill.
func (r *trial) drillAll(ctx context.Context) error {
	management, version, failure := r.up(ctx)
	taken := map[string]int{}
	for _, c := range r.clusters {
		request, ok := r.drills[c]
		if !ok {
			continue
		}
		request.Name = r.name(c.Paths[0])
		if taken[request.Name]++; taken[request.Name] > 1 {
			request.Name += fmt.Sprint("-", taken[request.Name])
		}
		err := failure
		if err == nil {
			err = r.untilDiskIsFull(ctx, func(ctx context.Context) error { return r.drill(ctx, management, c, request, version) })
		}
		if ctx.Err() != nil {
			return ctx.Err()
		}
		if err != nil {
			c.Undrilled(err.Error())
		}
	}
	return nil
}

// untilDiskIsFull ends a drill when its nodes stop for lack of space. The drill would wait for them, and
// then report the workloads as the reason.
func (r *trial) untilDiskIsFull(ctx context.Context, drill func(context.Context) error) error {
	if r.containers == nil {
		return drill(ctx)
	}
	err := controlplane.UntilDiskIsFull(ctx, filepath.Dir(r.work), drill)
	if _, full := errors.AsType[*controlplane.FullDiskError](err); full {
		return fmt.Errorf("%w. Free some space, or set TMPDIR to another disk", err)
	}
	return err
}

// up starts the sandbox and gives it the bootstrap Secrets. It returns the version of Kubernetes.
func (r *trial) up(ctx context.Context) (client.WithWatch, string, error) {
	began := time.Now()
	secrets, err := try.Secrets(r.options.BootstrapSecrets)
	if err != nil {
		return nil, "", err
	}
	o, err := sandboxOptions(r.t, workdir.Sandbox(r.work), r.version)
	if err != nil {
		return nil, "", err
	}
	o.Controller = append(o.Controller, fmt.Sprint("--sandbox-partial=", !r.example),
		fmt.Sprint("--sandbox-offline=", r.example || r.lint.state.offline), fmt.Sprint("--allow-remote-bases=", r.lint.remote))
	if r.base != "" {
		for _, source := range append(r.trusted, "") { // without any flag, all sources are trusted
			o.Controller = append(o.Controller, "--sandbox-trusted="+source)
		}
	}
	o.Untrusted = true
	o.Supervisor = append(o.Supervisor, "--temporary")
	if o.Nodes = r.containers; r.lint.state.offline {
		o.From = &assets.Sources{}
	}
	if err := sandbox.Up(ctx, o); err != nil {
		return nil, "", fmt.Errorf("the sandbox did not start: %w", err)
	}
	binaries, err := sandbox.Binaries(o.Dir)
	if err != nil {
		return nil, "", err
	}
	c, _, err := (&access{kubeconfig: sandbox.Kubeconfig(o.Dir)}).connect()
	if err != nil {
		return nil, "", err
	}
	for _, s := range secrets {
		if err := c.Create(ctx, s); err != nil {
			return nil, "", explain(err, "write bootstrap Secret "+s.Name)
		}
	}
	say(r.t.Err, "✔ %-10s %7s  Cluster API and Kubernetes %s", "Sandbox", text.Seconds(time.Since(began)), binaries.Version)
	return c, binaries.Version, nil
}

// plan returns the plan for a cluster in the sandbox, and the number of objects that its drills leave out.
func (r *trial) plan(request try.Request, version string) (plan *v1alpha1.RecoveryPlan, omitted int) {
	request.URL, request.Options, request.Timeout = "file://"+filepath.Join(r.work, "repository"), r.options, r.timeout
	request.Options.PathNamespaces = r.lint.state.namespaces(request.Paths)
	request.Cluster = v1alpha1.ClusterTemplate{Path: try.ClusterFile, Variables: map[string]string{"KUBERNETES_VERSION": version, "NODE_RUNTIME": string(r.nodes.runtime())}}
	request.Egress = r.nodes.egress
	return try.Plan(request)
}

// watchInSandbox shows the phases of a run, and returns the run when it has finished.
func watchInSandbox(ctx context.Context, t terminal, c client.WithWatch, run client.ObjectKey) (*v1alpha1.RecoveryRun, error) {
	view := newRunView(t.Err, smart(t.Err, t.Getenv))
	defer view.close()
	view.phasesOnly, view.omitted = true, steps.Undrained // a sandbox has no external resources
	return watchRun(ctx, c, run, view)
}

func (r *trial) drill(ctx context.Context, c client.WithWatch, cluster *try.Cluster, request try.Request, version string) error {
	plan, omitted := r.plan(request, version)
	if err := createPlan(ctx, c, plan); err != nil {
		return explain(err, "create the plan")
	}
	run := &v1alpha1.RecoveryRun{
		ObjectMeta: metav1.ObjectMeta{Namespace: plan.Namespace, Name: "drill-" + plan.Name},
		Spec: v1alpha1.RecoveryRunSpec{
			PlanRef: v1alpha1.PlanReference{Name: plan.Name}, Operation: v1alpha1.OperationDrill, Cluster: plan.Name, Reason: "refloat try",
		},
	}
	if err := c.Create(ctx, run); err != nil {
		return explain(err, "create the drill")
	}
	if len(r.clusters) > 1 {
		say(r.t.Err, "drill of %s", cluster.Name())
	}
	run, err := watchInSandbox(ctx, r.t, c, client.ObjectKeyFromObject(run))
	if err != nil {
		return err
	}
	report, err := loadReport(ctx, c, run)
	if err != nil {
		return err
	}
	cluster.Sandbox = try.Sandbox{Containers: r.containers != nil, Egress: r.nodes.egress, Placeholders: len(r.lint.secrets) > 0}
	cluster.Drilled(report.Report, version, omitted)
	if r.reportDir != "" {
		if _, err := writeForms(report, r.reportDir); err != nil {
			say(r.t.Err, "the report of the drill could not be written: %v", err)
		}
	}
	return nil
}
