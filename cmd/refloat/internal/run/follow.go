package run

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"time"

	"github.com/spf13/cobra"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/watch"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/keys"
	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/cmd/refloat/internal/cli"
	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/report"
	"github.com/refloat-dev/refloat/recovery/teardown"
)

type followOptions struct {
	timeout   time.Duration
	reportDir string
	output    cli.Format
}

// stillWaiting is how often the reason for a long wait can be printed again.
const stillWaiting = 10 * time.Second

// NewWatchCommand returns refloat run watch.
func NewWatchCommand(env cli.Env) *cobra.Command {
	var o followOptions
	cmd := &cobra.Command{
		Use:   "watch RUN|PLAN",
		Short: "Wait for a run to finish",
		Long:  "Show the progress of a run. The name of a plan stands for its current or last run.\n\n" + waitsForRun,
		Args:  cli.OneArg(whichRunOrPlan),
		RunE: env.OnNamed(func(ctx context.Context, c client.WithWatch, key client.ObjectKey) error {
			run, err := findRun(ctx, env, c, key, false)
			if err != nil {
				return err
			}
			return follow(ctx, env, c, client.ObjectKeyFromObject(run), o)
		}),
	}
	cli.DurationVar(cmd.Flags(), &o.timeout, "timeout", 0, "how long to wait; the run continues (exit code 4)")
	o.output.AddFlag(cmd.Flags())
	return cmd
}

// errDeleted means that the run was deleted while it was watched.
var errDeleted = errors.New("the run was deleted")

// follow prints the progress of a run until it ends, and then its result.
func follow(ctx context.Context, env cli.Env, c client.WithWatch, key client.ObjectKey, o followOptions) error {
	waitCtx := ctx
	if o.timeout > 0 {
		var cancel context.CancelFunc
		waitCtx, cancel = context.WithTimeout(ctx, o.timeout)
		defer cancel()
	}
	view := newRunView(env)
	run, err := watchRun(waitCtx, c, key, view)
	view.erase()
	switch {
	case err == nil:
		err = showReport(ctx, env, c, run, o)
		view.result(run)
		return cmp.Or(err, Outcome(run))
	case ctx.Err() != nil:
		env.Say("stopped waiting; the run continues: refloat run watch %s -n %s", key.Name, key.Namespace)
		return cli.ErrStillRunning
	case errors.Is(waitCtx.Err(), context.DeadlineExceeded):
		env.Say("still running after %s: %s. Continue waiting: refloat run watch %s -n %s",
			text.Duration(o.timeout), view.standing, key.Name, key.Namespace)
		return cli.ErrStillRunning
	default:
		return err
	}
}

// watchRun shows each state of the run and returns the finished run. It restarts the watch when the
// server ends it. If the run is repeated from a recovery point, it continues with that run.
func watchRun(ctx context.Context, c client.WithWatch, key client.ObjectKey, view *runView) (*v1beta1.RecoveryRun, error) {
	for {
		run, err := watchOnce(ctx, c, key, view)
		switch {
		case run != nil && recovery.RepeatedAs(run) != "":
			view.result(run)
			key.Name = recovery.RepeatedAs(run)
			view.continueWith(key.Name)
			continue
		case run != nil:
			if !awaitCleanup(ctx, c, run) {
				if errors.Is(ctx.Err(), context.Canceled) { // the report could not be read
					return nil, ctx.Err()
				}
				view.line("note: plan " + run.Spec.PlanRef.Name + " may not show this result yet")
			}
			return run, nil
		case ctx.Err() != nil:
			return nil, ctx.Err()
		case err == nil:
			continue
		case !view.seen() || !isTransient(err):
			return nil, err // the run exists, so a failed request can be retried
		}
		view.trouble(err)
		select {
		case <-ctx.Done():
			return nil, ctx.Err()
		case <-time.After(tryAgain):
		}
	}
}

// cleanupTimeout limits awaitCleanup. The result of the run does not depend on it.
const cleanupTimeout = 10 * time.Second

// awaitCleanup waits until the controller removes the finalizer of a finished run, and reports whether it did. By then
// the run has updated the status of its plan, which the next command of a script may read.
func awaitCleanup(ctx context.Context, c client.WithWatch, run *v1beta1.RecoveryRun) bool {
	cleanedUp := func(run *v1beta1.RecoveryRun) bool { return !slices.Contains(run.Finalizers, keys.FinalizerRun) }
	if cleanedUp(run) || keepsCopy(run) { // such a drill has its finalizer for as long as the copy exists
		return true
	}
	ctx, cancel := context.WithTimeout(ctx, cleanupTimeout)
	defer cancel()
	w, err := cli.WatchFrom(ctx, c, &v1beta1.RecoveryRunList{}, run)
	if err != nil {
		return false
	}
	defer w.Stop()
	for event := range w.ResultChan() { // ctx or an error closes it
		if now, ok := event.Object.(*v1beta1.RecoveryRun); ok && (event.Type == watch.Deleted || cleanedUp(now)) {
			return true
		}
	}
	return false
}

// tryAgain is the wait before the next request to a management cluster that does not answer.
const tryAgain = 2 * time.Second

// isTransient reports whether the same request can succeed later.
func isTransient(err error) bool {
	return !cli.HasCode(err) && !errors.Is(err, errDeleted) && !apierrors.IsForbidden(err) && !apierrors.IsUnauthorized(err)
}

// watchOnce shows the run until it has finished, and then returns it, or until the watch ends.
func watchOnce(ctx context.Context, c client.WithWatch, key client.ObjectKey, view *runView) (*v1beta1.RecoveryRun, error) {
	ticker := time.NewTicker(stillWaiting)
	defer ticker.Stop()
	run, err := readRun(ctx, c, key)
	if err != nil {
		return nil, err
	}
	if run = withResult(run); view.show(run) {
		return run, nil
	}
	w, err := cli.WatchFrom(ctx, c, &v1beta1.RecoveryRunList{}, run)
	if err != nil {
		return nil, cli.Explain(err, "watch the run")
	}
	defer w.Stop()
	for {
		select {
		case <-ctx.Done():
			return nil, ctx.Err()
		case <-ticker.C:
			view.beat()
		case event := <-w.ResultChan():
			run, ok := event.Object.(*v1beta1.RecoveryRun)
			if !ok { // the watch has ended or failed
				return nil, nil
			}
			if run = withResult(run); view.show(run) {
				return run, nil
			}
			if event.Type == watch.Deleted {
				return nil, errDeleted
			}
		}
	}
}

// showReport writes the report of a finished run as the flags ask, or prints what its user has to know.
func showReport(ctx context.Context, env cli.Env, c client.Client, run *v1beta1.RecoveryRun, o followOptions) error {
	if o.reportDir != "" {
		files, err := WriteReport(ctx, c, run, o.reportDir)
		if err != nil { // the run can succeed without a report file
			env.Say("the report could not be written: %v", err)
		}
		env.SayEach("report: %s", files)
	}
	nameCopy(env, run)
	if o.output.Structured() {
		r, err := LoadReport(ctx, c, run)
		if err != nil {
			return err
		}
		return printReport(env.Out, o.output, r)
	}
	if run.Status.ReportBytes == 0 {
		return nil
	}
	r, err := LoadReport(ctx, c, run)
	if err != nil {
		env.Say("the report could not be read: %v", err)
		return nil
	}
	nameUnproven(env, r.Verification)
	nameNotes(env, run, r.Notes)
	nameExposure(env, r.Exposure)
	return nil
}

// nameNotes shows the first notes of the report, or all with -v: a successful run may have skipped parts of the
// repository.
func nameNotes(env cli.Env, run *v1beta1.RecoveryRun, notes []string) {
	few, shown := 2, len(notes)
	if p := run.Status.Pinned; p != nil && p.Suspension != nil { // the first notes are about the recovery point, and the user must act
		few = 5
	}
	if shown > few+1 && !env.Verbose() {
		shown = few
	}
	for _, note := range notes[:shown] {
		env.Say("note: %s", report.Printable([]byte(note)))
	}
	if more := len(notes) - shown; more > 0 {
		env.Say("%d more notes: refloat report %s -n %s -v", more, run.Name, run.Namespace)
	}
}

// nameUnproven lists with -v the objects whose health is unknown, because a simulated cluster cannot show
// it or no controller reported it. The line of the phase Verify counts them.
func nameUnproven(env cli.Env, v *report.Verification) {
	if v == nil || !env.Verbose() {
		return
	}
	for _, f := range v.Details.NotProvable {
		env.Say("not provable: %s", f.ID)
	}
	for _, f := range v.Details.NotReported {
		env.Say("not confirmed by any controller: %s", f.ID)
	}
}

// Outcome returns the exit code for a finished run. The result was already printed.
func Outcome(run *v1beta1.RecoveryRun) error {
	switch {
	case !meta.IsStatusConditionTrue(run.Status.Conditions, v1beta1.ConditionSucceeded):
		return cli.ErrFailed
	case meta.IsStatusConditionFalse(run.Status.Conditions, v1beta1.ConditionObjectiveMet), recovery.FellBack(run):
		return cli.WithCode(cli.ExitObjectiveMissed, nil)
	default:
		return nil
	}
}

// WatchInSandbox shows the phases of a run, and returns the run when it has finished.
func WatchInSandbox(ctx context.Context, env cli.Env, c client.WithWatch, run client.ObjectKey) (*v1beta1.RecoveryRun, error) {
	view := newRunView(env)
	defer view.erase()
	view.phasesOnly, view.omitted = true, teardown.Undrained // a sandbox has no external resources
	return watchRun(ctx, c, run, view)
}
