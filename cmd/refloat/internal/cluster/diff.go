package cluster

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"strings"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/cmd/refloat/internal/cli"
	"github.com/refloat-dev/refloat/recovery/controller"
	"github.com/refloat-dev/refloat/recovery/controller/access"
	"github.com/refloat-dev/refloat/recovery/planrequest"
	"github.com/refloat-dev/refloat/recovery/report"
)

// difference is the output of verify --latest.
type difference struct {
	Commit  string           `json:"commit"`
	Added   []report.Finding `json:"added,omitempty"`
	Changed []report.Finding `json:"changed,omitempty"`
	Removed []report.Finding `json:"removed,omitempty"`
}

// compareLatest compares the cluster of a plan with its newest commit.
func (o *verifyOptions) compareLatest(ctx context.Context, env cli.Env, names []string) error {
	d, err := diffPlan(ctx, env, names[0])
	if err != nil {
		return err
	}
	if err := o.output.Print(env.Out, d); err != nil || len(d.Added)+len(d.Changed)+len(d.Removed) == 0 {
		return err
	}
	return cli.ErrFailed
}

func diffPlan(ctx context.Context, env cli.Env, name string) (*difference, error) {
	c, e, namespace, err := connectWithEngine(env)
	if err != nil {
		return nil, err
	}
	plan, err := cli.FindPlan(ctx, c, namespace, name)
	if err != nil {
		return nil, err
	}
	if ask := askerFor(ctx, c, plan); ask != nil {
		answer, err := ask(v1beta1.RequestVerifyLatest, planrequest.Options{})
		env.Warn(answer.Warnings)
		return differenceOf(answer.Commit, answer.Verification), err
	}
	rendered, v, err := controller.DiffPlan(ctx, access.ForUser(c, ""), e, plan)
	if err != nil {
		return nil, err
	}
	env.Warn(rendered.Warnings)
	return differenceOf(rendered.Commit, v.Verification), nil
}

// differenceOf returns nil if nothing was compared.
func differenceOf(commit string, v *report.Verification) *difference {
	if v == nil {
		return nil
	}
	return &difference{Commit: commit, Added: v.Details.Missing, Changed: v.Details.Changed, Removed: v.Details.Extra}
}

// WriteText writes the output for people.
func (d *difference) WriteText(w io.Writer) error {
	var b strings.Builder
	for _, f := range d.Added {
		fmt.Fprintf(&b, "+ %s (%s)\n", f.ID, f.Origin)
	}
	for _, f := range d.Changed {
		fmt.Fprintf(&b, "~ %s (%s)\n", f.ID, f.Origin)
		for _, c := range f.Changes {
			if c.Live == "" && c.Rendered == "" { // confidential
				fmt.Fprintf(&b, "    %s\n", c.Path)
			} else {
				fmt.Fprintf(&b, "    %s: %s -> %s\n", c.Path, cmp.Or(c.Live, "(none)"), cmp.Or(c.Rendered, "(none)"))
			}
		}
		if len(f.Changes) == 0 {
			fmt.Fprintf(&b, "    %s\n", f.Detail)
		}
	}
	for _, f := range d.Removed {
		fmt.Fprintf(&b, "- %s\n", f.ID)
	}
	_, err := fmt.Fprintf(w, "%scommit %.12s: %d to add, %d to change, %d to remove\n",
		&b, d.Commit, len(d.Added), len(d.Changed), len(d.Removed))
	return err
}
