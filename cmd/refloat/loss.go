package main

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/prometheus/common/model"
	"github.com/spf13/cobra"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/v1alpha1"
	"github.com/refloat-dev/refloat/internal/username"
	"github.com/refloat-dev/refloat/manifests/verify/loss"
	"github.com/refloat-dev/refloat/recovery/controller/preflight"
	"github.com/refloat-dev/refloat/recovery/gates"
	"github.com/refloat-dev/refloat/recovery/planrequest"
)

type lossOptions struct {
	accept bool
	reason string
	valid  time.Duration
	output outputFormat
}

func newLossCommand(t terminal, a *access) *cobra.Command {
	o := &lossOptions{}
	cmd := &cobra.Command{
		Use:   "loss PLAN",
		Short: "List live objects and data that are not in Git",
		Long: `List what a rebuild would not restore: objects that are not in Git, manual changes, and the data
of volumes, each with who wrote it last. Refloat checks the same before it deletes a cluster.

--accept stores the list. A plan with spec.teardown.loss.policy: RefuseIfNew then refuses a
deletion only because of new losses.

Exit codes: 0 nothing would be lost, or all of it is accepted; 1 something would be lost;
2 wrong usage; 3 unknown.`,
		Args: oneArg("the name of a plan. List plans: refloat get plans"),
		RunE: func(cmd *cobra.Command, args []string) error {
			if err := o.check(); err != nil {
				return err
			}
			return orUnknown(o.run(cmd.Context(), t, a, args[0]))
		},
	}
	flags := cmd.Flags()
	flags.BoolVar(&o.accept, "accept", false, "accept the listed losses, for plans with policy RefuseIfNew")
	flags.StringVar(&o.reason, "reason", "", "reason for --accept")
	durationVar(flags, &o.valid, "for", 7*24*time.Hour, "how long --accept is valid; at most 90d")
	o.output.addFlag(flags)
	return cmd
}

func (o *lossOptions) check() error {
	switch {
	case o.accept && o.reason == "":
		return usageError("--accept requires --reason")
	case !o.accept && o.reason != "":
		return usageError("--reason requires --accept")
	case o.valid <= 0 || o.valid > loss.LongestAcceptance:
		return usageError("--for must be longer than 0s and at most %s", model.Duration(loss.LongestAcceptance))
	}
	return nil
}

func (o *lossOptions) run(ctx context.Context, t terminal, a *access, plan string) error {
	c, namespace, err := a.connect()
	if err != nil {
		return err
	}
	return o.show(ctx, t, c, namespace, plan)
}

func (o *lossOptions) show(ctx context.Context, t terminal, c client.Client, namespace, plan string) error {
	var accept *planrequest.Options
	if o.accept {
		accept = &planrequest.Options{Reason: o.reason, Until: time.Now().Add(o.valid)}
	}
	p, ask, err := previewPlan(ctx, c, namespace, plan, accept)
	if errors.Is(err, preflight.ErrNothingToLose) && !o.accept {
		if o.output.structured() {
			return o.output.write(t.Out, lossOutput{Plan: plan, Clean: true})
		}
		_, err := fmt.Fprintln(t.Out, err)
		return err
	}
	if err != nil {
		return err
	}
	for _, warning := range p.Rendered.Warnings {
		say(t.Err, "warning: %s", warning)
	}
	if o.output.structured() {
		err = o.output.write(t.Out, lossOutput{Plan: plan, Cluster: p.Plan.Spec.Cluster.Name, Commit: p.Rendered.Commit, Clean: p.Clean(), Preview: p.Preview})
	} else {
		err = printLoss(t, p)
	}
	if err != nil {
		return fmt.Errorf("print the outcome: %w", err)
	}
	if o.accept {
		return o.keep(ctx, t, c, p, accept.Until, ask != nil)
	}
	if !p.Clean() {
		return &exitError{code: exitFailed}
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

// previewPlan also returns the asker if the controller made the list. It has then accepted it, too, unless accept is nil.
func previewPlan(ctx context.Context, c client.Client, namespace, name string, accept *planrequest.Options) (p *preflight.PlanLoss, ask asker, err error) {
	plan, err := findPlan(ctx, c, namespace, name)
	if err != nil { // a wrong name is wrong usage, not unknown
		return nil, nil, err
	}
	if ask = askerFor(ctx, c, plan); ask != nil {
		if accept != nil {
			p, err = ask.loss(plan, v1alpha1.RequestAcceptLoss, *accept)
		} else {
			p, err = ask.loss(plan, v1alpha1.RequestLoss, planrequest.Options{})
		}
		return p, ask, err
	}
	e, err := userEngine()
	if err == nil {
		p, err = preflight.PreviewPlan(ctx, c, preflight.LossOptions{Engine: e, Namespace: namespace, Plan: name})
	}
	return p, nil, err
}

func printLoss(t terminal, p *preflight.PlanLoss) error {
	var b bytes.Buffer
	cluster := p.Plan.Spec.Cluster.Name
	if p.Clean() {
		fmt.Fprintf(&b, "nothing would be lost with cluster %s: compared %d live objects with commit %.12s\n", cluster, p.Live, p.Rendered.Commit)
	} else {
		fmt.Fprintf(&b, "%s would be lost with cluster %s: compared %d live objects with commit %.12s\n", gates.Losses(p.Preview), cluster, p.Live, p.Rendered.Commit)
	}
	p.WriteText(&b)
	b.WriteString(ownership(p.Plan))
	_, err := t.Out.Write(b.Bytes())
	return err
}

// keep stores the list as accepted losses, unless the controller has stored it.
func (o *lossOptions) keep(ctx context.Context, t terminal, c client.Client, p *preflight.PlanLoss, until time.Time, stored bool) error {
	if p.LeftOut > 0 {
		return &exitError{code: exitFailed, err: fmt.Errorf("the list is too long to be accepted: %d losses are missing from it. Move some objects to Git first", p.LeftOut)}
	}
	who, err := username.Ask(ctx, c)
	if err != nil {
		return explain(err, "ask the management cluster for your user name")
	}
	if !stored {
		_, err = preflight.AcceptLoss(ctx, c, p.Plan, loss.Accept(p.Preview, who, o.reason, until))
	}
	if err != nil {
		return &exitError{code: exitFailed, err: err}
	}
	say(t.Err, "%s accepted the loss of %d items until %s (ConfigMap %s)", who, len(p.Lost), localTime(until), gates.AcceptedLossName(p.Plan.Name))
	if p.Plan.Spec.Teardown.Loss.Policy != v1alpha1.LossRefuseIfNew {
		say(t.Err, "note: the list has no effect yet, because spec.teardown.loss.policy of plan %s is not RefuseIfNew", p.Plan.Name)
	}
	return nil
}
