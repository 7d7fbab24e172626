package main

import (
	"context"
	"fmt"
	"strings"
	"time"

	"golang.org/x/sync/errgroup"

	"github.com/refloat-dev/refloat/fleet/baseline"
	"github.com/refloat-dev/refloat/manifests/verify"
	"github.com/refloat-dev/refloat/recovery/controller"
)

// allowed returns the allowed differences.
func (o *verifyOptions) allowed() (verify.Allowances, error) {
	if o.allowedFile == "" {
		return nil, nil
	}
	content, err := readSmall(o.allowedFile)
	if err != nil {
		return nil, usageError("--allowed: %w", err)
	}
	allowed, err := verify.ParseAllowances(content)
	if err != nil {
		return nil, usageError("--allowed %s: %w", o.allowedFile, err)
	}
	return allowed, nil
}

// pageFormat is an outputFormat that can also be html.
type pageFormat struct{ outputFormat }

// Set implements pflag.Value.
func (o *pageFormat) Set(s string) error {
	if s == "html" {
		o.outputFormat = "html"
	} else if o.outputFormat.Set(s) != nil {
		return usageError("unknown output format %q; use text, json, yaml or html", s)
	}
	return nil
}

// comparePair compares two live clusters.
func (o *verifyOptions) comparePair(ctx context.Context, t terminal, a *access, names []string) error {
	if names[0] == names[1] || names[0] == "" || names[1] == "" {
		return usageError("give the names of two different plans. List plans: refloat get plans")
	}
	allowed, err := o.allowed()
	if err != nil {
		return err
	}
	ctx, cancel := context.WithTimeout(ctx, baseline.Timeout)
	defer cancel()
	sides, err := planSides(ctx, a, names)
	if err != nil {
		return err
	}
	pair, err := verify.Compare(ctx, sides[0], sides[1], allowed)
	if err != nil {
		return err
	}
	return o.tellPair(t, pair)
}

// comparePoints compares the manifests of two recovery points.
func (o *verifyOptions) comparePoints(ctx context.Context, t terminal, a *access, names []string) error {
	allowed, err := o.allowed()
	if err != nil {
		return err
	}
	points, err := o.store.open(a)
	if err != nil {
		return err
	}
	c, e, namespace, err := connectWithEngine(a)
	if err != nil {
		return err
	}
	var sides [2]verify.Side
	for i, arg := range names {
		name, point, _ := strings.Cut(arg, "@")
		if !pointName.MatchString(point) {
			return usageError("%q must be PLAN@POINT, with the full name of a point. List the points: refloat get points PLAN", arg)
		}
		plan, err := findPlan(ctx, c, namespace, name)
		if err != nil {
			return err
		}
		if sides[i], err = controller.SideOfPoint(ctx, c, e, points, plan, point); err != nil {
			return fmt.Errorf("%s: %w", arg, err)
		}
	}
	return o.tellPair(t, verify.CompareRendered(sides[0], sides[1], allowed))
}

// tellPair prints the result and returns the exit code.
func (o *verifyOptions) tellPair(t terminal, pair *verify.Pair) (err error) {
	switch o.output.outputFormat {
	case "":
		err = baseline.WritePairText(t.Out, pair)
	case "html":
		err = baseline.WritePairHTML(t.Out, pair, time.Now())
	default:
		err = o.output.write(t.Out, pair)
	}
	if err == nil && !pair.Identical {
		return &exitError{code: exitFailed}
	}
	return err
}

func planSides(ctx context.Context, a *access, names []string) ([]verify.Side, error) {
	c, e, namespace, err := connectWithEngine(a)
	if err != nil {
		return nil, err
	}
	sides := make([]verify.Side, len(names))
	group, ctx := errgroup.WithContext(ctx)
	for i, name := range names {
		group.Go(func() error {
			plan, err := findPlan(ctx, c, namespace, name)
			if err != nil {
				return err
			}
			if sides[i], err = baseline.SideOf(ctx, c, e, plan); err != nil {
				return fmt.Errorf("plan %s: %w", name, err)
			}
			return nil
		})
	}
	err = group.Wait()
	return sides, err
}
