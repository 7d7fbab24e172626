// Bench measures Refloat on control planes on this machine. It prints one figure per line (name,
// value, unit) and everything else to stderr. Contenders take turns, each on a new control plane, and
// medians are used, so that other load on the machine affects all of them equally.
package main

import (
	"context"
	"flag"
	"fmt"
	"io"
	"os"
	"os/signal"
	"syscall"

	"github.com/go-logr/logr"
	"sigs.k8s.io/controller-runtime/pkg/log"
)

type settings struct {
	rounds, objects, finishedRuns, besideRuns, rebuildsAtOnce, chartObjects int
	only, older, olderBuild, olderSource, cases                             string
	snapshotNights                                                          int
	scale                                                                   scaleSettings
}

func main() {
	var s settings
	flag.IntVar(&s.rounds, "rounds", 3, "how often each contender has its turn")
	flag.IntVar(&s.objects, "objects", 2000, "objects that each contender applies")
	flag.IntVar(&s.finishedRuns, "finished-runs", 100_000, "finished runs beside which the controller starts")
	flag.IntVar(&s.besideRuns, "beside-runs", 6000, "finished runs beside which a cluster is rebuilt")
	flag.IntVar(&s.rebuildsAtOnce, "rebuilds-at-once", 100, "rebuilds that are ordered at once")
	flag.IntVar(&s.chartObjects, "chart-objects", 1200, "objects of the chart that they share")
	flag.IntVar(&s.snapshotNights, "snapshot-nights", 6, "clusters of which a snapshot is stored; a year of them takes an hour")
	flag.StringVar(&s.older, "older", "ed788f7", "commit of Refloat that history and atonce are compared with; empty for none")
	flag.StringVar(&s.olderBuild, "older-build", "", "a refloat command to compare with, instead of building the older commit")
	flag.StringVar(&s.olderSource, "older-source", "", "the checkout of that command, for its kinds")
	flag.StringVar(&s.only, "only", "",
		"measure only apply, loss, history, atonce, preflight, points, snapshots, try, charts, page, overlays, "+
			"commands, rebuilds, starved, nights or shards")
	s.scale.add()
	flag.StringVar(&s.cases, "cases", "", "directory with the folders kube-prometheus and charts")
	flag.Parse()
	log.SetLogger(logr.Discard()) // controllers run in this process, too, and their logs are not needed
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	defer stop()
	if err := run(ctx, os.Stdout, s); err != nil {
		fmt.Fprintln(os.Stderr, "bench:", err)
		stop()
		os.Exit(1)
	}
}

func run(ctx context.Context, out io.Writer, s settings) error {
	found := false
	for _, part := range []struct {
		name    string
		measure func(context.Context, io.Writer, settings) error
	}{
		{"apply", benchApply},
		{"loss", benchLoss},
		{"history", benchHistory},
		{"atonce", benchAtOnce},
		{"preflight", benchPreflight},
		{"points", benchPoints},
		{"snapshots", benchSnapshots},
		{"try", benchTry},
		{"charts", benchCharts},
		{"page", benchPage},
		{"commands", benchCommands},
		{"overlays", benchOverlays},
		{"rebuilds", benchRebuilds},
		{"starved", benchStarved},
		{"nights", benchNights},
		{"shards", benchShards},
	} {
		if s.only != "" && s.only != part.name {
			continue
		}
		found = true
		if err := part.measure(ctx, out, s); err != nil {
			return err
		}
	}
	if !found {
		return fmt.Errorf("there is no part %q; -help lists the parts", s.only)
	}
	return nil
}

// figure prints one result.
func figure(out io.Writer, name string, value float64, unit string) {
	fmt.Fprintf(out, "%s %.2f %s\n", name, value, unit)
}
