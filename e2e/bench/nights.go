package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/e2e/support/lightfleet"
)

// atOnce is the concurrency of the schedule.
const atOnce = 20

// night is what it took to tear a fleet down and to rebuild it.
type night struct {
	clusters int
	// cpu has the seconds of each controller.
	cpu                []float64
	minutes, mib       float64
	verified, repeated int
	gitRequests        int64
}

func (n night) cpuPerCluster() float64 { return n.cpu[0] / float64(n.clusters) }

// benchNights measures the nights of this build and of an older one.
func benchNights(ctx context.Context, out io.Writer, s settings) (err error) {
	s.older = s.scale.olderNights
	compared, clean, err := s.versions(ctx)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, clean()) }()
	for _, v := range compared {
		if err := s.nightsOf(ctx, out, v); err != nil {
			return err
		}
	}
	return nil
}

// nightsOf lets one schedule build fleets of several sizes, tear them down and rebuild them.
func (s settings) nightsOf(ctx context.Context, out io.Writer, v version) error {
	var nights []night
	for size := range strings.SplitSeq(s.scale.fleets, ",") {
		clusters, err := strconv.Atoi(size)
		if err != nil {
			return fmt.Errorf("-fleets: %w", err)
		}
		n, err := s.nightOf(ctx, v, clusters, func(ctx context.Context, v version, f *lightfleet.Fleet) ([]*controller, error) {
			c, err := v.startOn(ctx, f)
			return []*controller{c}, err
		}, nil)
		if err != nil {
			return err
		}
		name := "nights." + v.name + size + "_"
		figure(out, name+"verified", float64(n.verified), "clusters")
		figure(out, name+"done_twice", float64(n.repeated), "clusters")
		figure(out, name+"minutes", n.minutes, "min")
		figure(out, name+"cpu_per_cluster", 1000*n.cpuPerCluster(), "ms")
		figure(out, name+"peak_mib", n.mib, "MiB")
		figure(out, name+"git_requests", float64(n.gitRequests), "requests")
		nights = append(nights, n)
	}
	slices.SortFunc(nights, func(a, b night) int { return a.clusters - b.clusters })
	for i, n := range nights[1:] {
		name := fmt.Sprintf("nights.%s%d_cpu_per_cluster_growth", v.name, n.clusters)
		figure(out, name, n.cpuPerCluster()/nights[i].cpuPerCluster(), "x")
	}
	if s.scale.plot == "" || v.name != "" {
		return nil
	}
	return os.WriteFile(s.scale.plot, plot(nights), 0o644) //nolint:gosec // it is for the docs
}

// nightOf measures one night with the controllers that start returns. then may be nil, and is called after it.
func (s settings) nightOf(
	ctx context.Context,
	v version,
	clusters int,
	start func(context.Context, version, *lightfleet.Fleet) ([]*controller, error),
	then func(context.Context, *lightfleet.Fleet) error,
) (n night, err error) {
	n.clusters = clusters
	err = onFleet(ctx, v, lightfleet.SmallBase(s.scale.baseObjects), clusters, func(ctx context.Context, f *lightfleet.Fleet) error {
		controllers, err := start(ctx, v, f)
		if err == nil {
			err = f.CreatePlans(ctx, clusters, nil)
		}
		if err == nil {
			err = n.measure(ctx, f, controllers)
		}
		if err == nil && then != nil {
			err = then(ctx, f)
		}
		return err
	})
	return n, err
}

func (n *night) measure(ctx context.Context, f *lightfleet.Fleet, controllers []*controller) (err error) {
	if _, err = n.scheduled(ctx, f, v1beta1.OperationRebuild); err != nil {
		return err
	}
	f.Git.Requests.Store(0)
	n.minutes = 0
	var rebuilds []*v1beta1.RecoveryRun
	n.cpu, err = cpuDuring(func() (err error) {
		if _, err = n.scheduled(ctx, f, v1beta1.OperationTeardown); err == nil {
			rebuilds, err = n.scheduled(ctx, f, v1beta1.OperationRebuild)
		}
		return err
	}, controllers...)
	if err != nil {
		return err
	}
	for _, run := range rebuilds {
		if v := run.Status.Verification; v != nil && v.Matched > 0 && v.Matched == run.Status.Pinned.Objects {
			n.verified++
		}
		if f.Created(run.Spec.PlanRef.Name) > 2 {
			n.repeated++
		}
	}
	n.gitRequests = f.Git.Requests.Load()
	n.mib, err = controllers[0].peak()
	return err
}

// scheduled lets the schedule start a run of each plan. It waits for them, and for the evaluations that follow.
func (n *night) scheduled(ctx context.Context, f *lightfleet.Fleet, operation v1beta1.Operation) ([]*v1beta1.RecoveryRun, error) {
	since := time.Now()
	fmt.Fprintf(os.Stderr, "%s: %s of %d clusters\n", since.Format(time.TimeOnly), operation, n.clusters)
	if err := f.Schedule(ctx, operation, atOnce); err != nil {
		return nil, err
	}
	runs, err := f.AwaitRuns(ctx, n.clusters, func(run *v1beta1.RecoveryRun) bool {
		return run.CreationTimestamp.After(since) && finished(run)
	})
	if err != nil {
		return nil, err
	}
	if failed := failures(runs); failed > 0 {
		return nil, fmt.Errorf("%d of %d runs failed", failed, len(runs))
	}
	n.minutes += time.Since(runs[0].Spec.Schedule.Due.Time).Minutes()
	return runs, f.AwaitPlans(ctx, n.clusters, func(plan *v1beta1.RecoveryPlan) bool {
		s := plan.Status
		if s.Check == nil || s.LastRun() == nil {
			return false
		}
		return s.LastRun().FinishedAt.After(since) && !s.Check.CheckedAt.Time.Before(s.LastRun().FinishedAt.Time)
	})
}

// plot draws a bar for each fleet in three panels.
func plot(nights []night) []byte {
	const panel, height, top, bottom = 260, 220, 60.0, 180.0
	svg := fmt.Appendf(nil, `<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 %d %d" `+
		`font-family="sans-serif" font-size="13" text-anchor="middle">`+"\n"+
		`<rect width="100%%" height="100%%" fill="#fff"/>`+"\n", 3*panel, height)
	for p, of := range []struct {
		title string
		value func(night) float64
	}{
		{"CPU for each cluster (ms)", func(n night) float64 { return 1000 * n.cpuPerCluster() }},
		{"Peak memory (MiB)", func(n night) float64 { return n.mib }},
		{"Teardown and rebuild (s)", func(n night) float64 { return 60 * n.minutes }},
	} {
		most, step := 0.0, (panel-40)/len(nights)
		for _, n := range nights {
			most = max(most, of.value(n))
		}
		svg = fmt.Appendf(svg, `<text x="%d" y="24" font-weight="bold">%s</text>`+
			`<text x="%[1]d" y="214" fill="#555">clusters</text>`+"\n", p*panel+panel/2, of.title)
		for i, n := range nights {
			middle, y := p*panel+20+i*step+step/2, bottom-(bottom-top)*of.value(n)/most
			svg = fmt.Appendf(svg, `<rect x="%d" y="%.0f" width="40" height="%.0f" fill="#326ce5"/>`+
				`<text x="%d" y="%.0f">%.0f</text><text x="%[4]d" y="197">%[7]d</text>`+"\n",
				middle-20, y, bottom-y, middle, y-6, of.value(n), n.clusters)
		}
	}
	return append(svg, "</svg>\n"...)
}
