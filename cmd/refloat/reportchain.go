package main

import (
	"context"

	"github.com/refloat-dev/refloat/recovery/report"
)

// reportChain verifies the chain of the reports of a plan.
func reportChain(ctx context.Context, t terminal, a *access, o *reportOptions, name string) error {
	verdict, err := o.checkChain(ctx, a, name)
	if err != nil {
		return orUnknown(err)
	}
	if o.format != "" {
		err = outputFormat(o.format).write(t.Out, verdict)
	} else {
		err = verdict.WriteText(t.Out)
	}
	switch {
	case err != nil:
		return &exitError{code: exitUnknown, err: err}
	case verdict.State == report.Broken:
		return &exitError{code: exitFailed}
	case verdict.State == report.Unknown:
		return &exitError{code: exitUnknown}
	}
	return nil
}

func (o *reportOptions) checkChain(ctx context.Context, a *access, name string) (*report.Verdict, error) {
	var copies []report.Held
	for _, file := range o.files {
		raw, err := readReport(file)
		if err != nil {
			return nil, usageError("--filename: %w", err)
		}
		copies = append(copies, report.Held{Name: file, Raw: raw})
	}
	if name == "" {
		return report.CheckChain(nil, copies, nil), nil
	}
	c, namespace, err := a.connect()
	if err != nil {
		return nil, err
	}
	plan, err := findPlan(ctx, c, namespace, name)
	if err != nil {
		return nil, err
	}
	verdict, err := report.CheckStoredChain(ctx, c, plan, copies)
	return verdict, explain(err, "check the reports")
}
