package cluster

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"

	"github.com/spf13/cobra"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/cmd/refloat/internal/cli"
	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/manifests/loss"
	"github.com/refloat-dev/refloat/recovery/check"
	"github.com/refloat-dev/refloat/recovery/controller/access"
	"github.com/refloat-dev/refloat/recovery/point"
	"github.com/refloat-dev/refloat/recovery/teardown"
)

// NewLossCommand returns refloat loss.
func NewLossCommand(env cli.Env) *cobra.Command {
	var output cli.Format
	var snapshots snapshotOptions
	cmd := &cobra.Command{
		Use:   "loss PLAN",
		Short: "List live objects and data that are not in Git",
		Long: `List what a rebuild would not restore: objects that are not in Git, manual changes, and the data
of volumes, each with who wrote it last. Refloat checks the same before it deletes a cluster.
-v also says why the other objects and volumes are not lost.

It then stores a snapshot of the cluster's objects. --snapshot prints those that Git lacked, and with
-o yaml they can be committed or applied. Secrets and other objects with credentials need the right
to read the Secrets of the plan's namespace, or the key of the store.

Exit codes: 0 nothing would be lost, or all of it is waived; 1 something would be lost;
2 wrong usage; 3 unknown.`,
		Args: cli.OneArg("the name of a plan. List plans: refloat get plans"),
		RunE: func(cmd *cobra.Command, args []string) error {
			if snapshots.list || snapshots.query != (point.SnapshotQuery{}) {
				return cli.OrUnknown(snapshots.show(cmd.Context(), env, args[0], output))
			}
			c, namespace, err := env.Connect()
			if err == nil {
				err = showLoss(cmd.Context(), env, c, namespace, args[0], output)
			}
			return cli.OrUnknown(err)
		},
	}
	output.AddFlag(cmd.Flags())
	snapshots.addFlags(cmd)
	return cmd
}

func showLoss(ctx context.Context, env cli.Env, c client.Client, namespace, plan string, output cli.Format) error {
	p, err := previewPlan(ctx, c, namespace, plan)
	if errors.Is(err, check.ErrNothingToLose) {
		if output.Structured() {
			return output.Write(env.Out, lossOutput{Plan: plan, Clean: true})
		}
		return env.Result("%v", err)
	}
	if err != nil {
		return err
	}
	if env.Verbose() || !p.Clean() { // a part of the repository that was skipped can explain a loss
		env.Warn(p.Rendered.Warnings)
	}
	if output.Structured() {
		err = output.Write(env.Out, lossOutput{
			Plan: plan, Cluster: p.Plan.Spec.Cluster.Name, Commit: p.Rendered.Commit, Clean: p.Clean(), Preview: p.Preview,
		})
	} else {
		err = printLoss(env, p)
	}
	if err != nil {
		return fmt.Errorf("print the outcome: %w", err)
	}
	if !p.Clean() {
		return cli.ErrFailed
	}
	return nil
}

// lossOutput is the JSON and YAML output of loss.
type lossOutput struct {
	Plan    string `json:"plan"`
	Cluster string `json:"cluster"`
	Commit  string `json:"commit"`
	Clean   bool   `json:"clean"`
	*loss.Preview
}

// previewPlan asks the controller for the list if the user may not read the Secrets of the plan.
func previewPlan(ctx context.Context, c client.Client, namespace, name string) (*check.PlanLoss, error) {
	plan, err := cli.FindPlan(ctx, c, namespace, name)
	if err != nil { // a wrong name is wrong usage, not unknown
		return nil, err
	}
	if ask := askerFor(ctx, c, plan); ask != nil {
		return ask.loss(plan)
	}
	e, err := userEngine()
	if err != nil {
		return nil, err
	}
	return check.PreviewLoss(ctx, access.ForUser(c, ""), e, plan)
}

// printLoss prints what would be lost, and with -v what would not. The last line is the answer.
func printLoss(env cli.Env, p *check.PlanLoss) error {
	var b bytes.Buffer
	cli.Line(&b, "compared %s with commit %.12s", text.Count(p.Live, "live object"), p.Rendered.Commit)
	if env.Verbose() {
		p.WriteGroups(&b)
		p.WriteVolumes(&b)
	} else if len(p.Volumes) > 0 {
		cli.Line(&b, "%s not counted as lost; -v says why", text.Count(len(p.Volumes), "volume"))
	}
	p.WriteText(&b)
	b.WriteString(env.Ownership(p.Plan))
	lost := "nothing"
	if !p.Clean() {
		lost = teardown.Losses(p.Preview)
	}
	cli.Line(&b, "%s would be lost with cluster %s", lost, p.Plan.Spec.Cluster.Name)
	_, err := io.WriteString(env.Out, env.Fit(b.String()))
	return err
}
