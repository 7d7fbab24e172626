package run

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"path/filepath"
	"sync"

	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/cmd/refloat/internal/cli"
	"github.com/refloat-dev/refloat/recovery/queue"
	"github.com/refloat-dev/refloat/recovery/report"
)

// followSeveral prints the progress of runs until all have ended, and then one report.
func followSeveral(ctx context.Context, env cli.Env, c client.WithWatch, runs []*v1beta1.RecoveryRun, o *runOptions) error {
	if len(runs) == 0 {
		return nil
	}
	if o.detach {
		return listRuns(env, runs, o.output)
	}
	waitCtx, cancel := context.WithCancel(ctx)
	if o.timeout > 0 {
		waitCtx, cancel = context.WithTimeout(ctx, o.timeout)
	}
	defer cancel()
	shared, ended, errs := &sharedProgress{env: env, runs: len(runs)}, make([]*v1beta1.RecoveryRun, len(runs)), make([]error, len(runs))
	for _, run := range runs {
		shared.width = max(shared.width, len(planOf(run)))
	}
	var group sync.WaitGroup
	for i, run := range runs {
		group.Go(func() {
			view := newRunView(cli.Env{Access: env.Access, Err: progressOf{shared, planOf(run)}})
			ended[i], errs[i] = watchRun(waitCtx, c, client.ObjectKeyFromObject(run), view)
			if errs[i] == nil {
				view.result(ended[i])
				shared.finish()
			} else {
				errs[i] = fmt.Errorf("run %s: %w", run.Name, errs[i])
			}
		})
	}
	group.Wait()
	switch err := errors.Join(errs...); {
	case err != nil && waitCtx.Err() != nil:
		env.Say("stopped waiting; the runs continue in their order. Their report: refloat report -l '%s' -n %s", o.selector, runs[0].Namespace)
		return cli.ErrStillRunning
	case err != nil:
		return err
	}
	if err := reportSeveral(ctx, env, c, ended, o.output, o.reportDir); err != nil {
		return err
	}
	var worst error
	for _, run := range ended {
		if nameCopy(env, run); worst == nil || cli.ExitCode(Outcome(run)) == cli.ExitFailed {
			worst = Outcome(run)
		}
	}
	return worst
}

// planOf returns the plan that the user selected.
func planOf(run *v1beta1.RecoveryRun) string {
	return cmp.Or(run.Spec.Drill.Rehearses, &run.Spec.PlanRef).Name
}

func listRuns(env cli.Env, runs []*v1beta1.RecoveryRun, output cli.Format) error {
	for _, run := range runs {
		if run.SetGroupVersionKind(v1beta1.GroupVersion.WithKind("RecoveryRun")); !output.Structured() {
			env.Print("recoveryrun/%s", run.Name)
		}
	}
	if output.Structured() {
		return output.Write(env.Out, map[string]any{"apiVersion": "v1", "kind": "List", "items": runs})
	}
	return nil
}

// sharedProgress is one stream for the lines of several runs.
type sharedProgress struct {
	mu                    sync.Mutex
	env                   cli.Env
	width, runs, finished int
}

func (s *sharedProgress) finish() {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.finished++
	s.env.Say("%d of %d finished", s.finished, s.runs)
}

// progressOf puts the name of a plan before each write, which is one line.
type progressOf struct {
	*sharedProgress
	plan string
}

func (p progressOf) Write(line []byte) (int, error) {
	p.mu.Lock()
	defer p.mu.Unlock()
	_, err := io.WriteString(p.env.Err, p.env.Fit(fmt.Sprintf("%-*s  %s", p.width, p.plan, line)))
	return len(line), err
}

// reportSeveral prints one report for finished runs. With a directory, it also writes that and the report of each run.
func reportSeveral(
	ctx context.Context, env cli.Env, c client.Client, runs []*v1beta1.RecoveryRun, format cli.Format, dir string,
) (err error) {
	reports := make([]*report.Report, len(runs))
	for i, run := range runs {
		if reports[i], err = LoadReport(ctx, c, run); err != nil {
			env.Say("the report of run %s has no details: %v", run.Name, err)
			reports[i] = report.Current(run, nil)
		}
	}
	group := report.Combine(reports)
	if dir != "" {
		if err := writeCombined(group, dir); err != nil { // the runs can succeed without a report file
			env.Say("the reports could not be written: %v", err)
		} else {
			env.Say("reports: %s", dir)
		}
	}
	return format.Print(env.Out, group)
}

func writeCombined(group *report.Combined, dir string) error {
	for _, r := range group.Reports {
		if _, err := WriteForms(r, dir); err != nil {
			return err
		}
	}
	var text, json bytes.Buffer
	return cmp.Or(group.WriteText(&text), cli.Format("json").Write(&json, group),
		cli.WriteWhole(filepath.Join(dir, "all-runs.txt"), text.Bytes()), cli.WriteWhole(filepath.Join(dir, "all-runs.json"), json.Bytes()))
}

// reportSelected prints one report for the newest run of each plan with some labels.
func reportSelected(ctx context.Context, env cli.Env, o *reportOptions) error {
	c, namespace, err := env.Connect()
	if err != nil {
		return err
	}
	plans, err := plansInOrder(ctx, c, namespace, o.selector)
	if err != nil {
		return err
	}
	all, newest := &v1beta1.RecoveryRunList{}, map[string]*v1beta1.RecoveryRun{}
	if err := c.List(ctx, all, client.InNamespace(namespace), queue.Present()); err != nil {
		return cli.Explain(err, "list the runs")
	}
	for i := range all.Items {
		if run, other := &all.Items[i], newest[planOf(&all.Items[i])]; other == nil || other.CreationTimestamp.Before(&run.CreationTimestamp) {
			newest[planOf(run)] = withResult(run)
		}
	}
	var runs []*v1beta1.RecoveryRun
	for i := range plans {
		switch run := newest[plans[i].Name]; {
		case run == nil:
			env.Say("plan %s has no run", plans[i].Name)
		case !run.Finished():
			return cli.WithCode(cli.ExitStillRunning,
				fmt.Errorf("run %s has not finished. Wait for it: refloat run watch %[1]s -n %s", run.Name, namespace))
		default:
			runs = append(runs, run)
		}
	}
	if len(runs) == 0 {
		return cli.UsageError("no plan that matches %s has a run", o.selector)
	}
	return reportSeveral(ctx, env, c, runs, o.format, o.dir)
}
