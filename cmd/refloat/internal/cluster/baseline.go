package cluster

import (
	"context"
	"time"

	"k8s.io/apimachinery/pkg/labels"

	"github.com/refloat-dev/refloat/cmd/refloat/internal/cli"
	"github.com/refloat-dev/refloat/fleet/baseline"
	"github.com/refloat-dev/refloat/manifests/verify"
)

// compareBaseline compares the clusters of the namespace with the manifests that they share.
func (o *verifyOptions) compareBaseline(ctx context.Context, env cli.Env, names []string) error {
	allowed, err := o.allowed()
	if err != nil {
		return err
	}
	c, e, namespace, err := connectWithEngine(env)
	if err != nil {
		return err
	}
	selector, err := labels.Parse(o.selector)
	if err != nil {
		return cli.UsageError("--selector: %w", err)
	}
	plans, err := cli.SelectPlans(ctx, c, namespace, selector)
	if err != nil {
		return err
	}
	from, err := baseline.Choose(plans, o.target.Paths, append(names, "")[0])
	if err != nil {
		return cli.UsageError("%w", err)
	}
	r, err := (&baseline.Survey{Client: c, Engine: e, Allowed: allowed, AllowExtra: o.allowExtra}).Report(ctx, plans, from)
	if err != nil {
		return err
	}
	switch o.output {
	case "":
		err = baseline.WriteText(env.Out, r)
	case "html":
		err = baseline.WriteHTML(env.Out, r, time.Now())
	default:
		err = o.output.Write(env.Out, r)
	}
	switch {
	case err != nil || r.Result == baseline.Matches:
		return err
	case r.Result == baseline.Differs:
		return cli.ErrFailed
	}
	return cli.ErrUnknown
}

// allowed returns the allowed differences.
func (o *verifyOptions) allowed() (verify.Allowances, error) {
	if o.allowedFile == "" {
		return nil, nil
	}
	return cli.ParseFile("--allowed", o.allowedFile, cli.MaxSmallFile, verify.ParseAllowances)
}
