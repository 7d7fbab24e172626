package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"slices"
	"time"

	"github.com/refloat-dev/refloat/e2e/support/testenv"
	"github.com/refloat-dev/refloat/manifests"
)

// contender applies objects to a new cluster and returns the time until the last one was accepted.
type contender struct {
	name  string
	apply func(ctx context.Context, p *testenv.Plane, objects []manifests.Object) (time.Duration, error)
}

var contenders = []contender{{"roofline", applyBare}, {"refloat", applyRefloat}, {"flux", applyFlux}}

func benchApply(ctx context.Context, out io.Writer, s settings) error {
	rates := map[string][]float64{}
	for round := range s.rounds {
		for _, c := range contenders {
			rate, err := turn(ctx, c, s.objects)
			if err != nil {
				return fmt.Errorf("%s: %w", c.name, err)
			}
			fmt.Fprintf(os.Stderr, "round %d: %s applied %d objects at %.0f objects/s\n", round+1, c.name, s.objects, rate)
			rates[c.name] = append(rates[c.name], rate)
		}
	}
	for _, c := range contenders {
		figure(out, "apply."+c.name+"_rate", median(rates[c.name]), "objects/s")
		if c.name != "refloat" {
			figure(out, "apply."+c.name+"_ratio", median(ratios(rates["refloat"], rates[c.name])), "x")
		}
	}
	return nil
}

// turn runs one contender on a new control plane.
func turn(ctx context.Context, c contender, count int) (rate float64, err error) {
	plane, err := testenv.Start(ctx, testenv.Options{Nodes: 1})
	if err != nil {
		return 0, err
	}
	defer func() { err = errors.Join(err, plane.Stop(context.WithoutCancel(ctx))) }()
	objects := testenv.Mixed(count, "bench")
	took, err := c.apply(ctx, plane, objects)
	if err != nil {
		return 0, err
	}
	return float64(len(objects)) / took.Seconds(), nil
}

// ratios compares the results of the same round, in which the machine was in a similar state.
func ratios(measured, baseline []float64) []float64 {
	out := make([]float64, len(baseline))
	for round, rate := range baseline {
		out[round] = measured[round] / rate
	}
	return out
}

func median(values []float64) float64 {
	sorted := slices.Sorted(slices.Values(values))
	if n := len(sorted); n%2 == 0 {
		return (sorted[n/2-1] + sorted[n/2]) / 2
	}
	return sorted[len(sorted)/2]
}
