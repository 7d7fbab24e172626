// Bench compares Refloat with other tools that apply manifests, on control planes on this machine.
// It prints one figure per line (name, value, unit) and everything else to stderr. Contenders take
// turns, each on a new control plane, and medians are used, so that other load on the machine
// affects all of them equally.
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
	rounds, objects, smallObjects, kubectlObjects, memoryObjects, largeObjects, chainRounds, schedules, idleSchedules, reportObjects int
	finishedRuns, besideRuns, rebuildsAtOnce, chartObjects                                                                           int
	only, fetch, older                                                                                                               string
}

func main() {
	var s settings
	flag.IntVar(&s.rounds, "rounds", 3, "how often each contender has its turn")
	flag.IntVar(&s.objects, "objects", 2000, "objects that each contender applies")
	flag.IntVar(&s.smallObjects, "small-objects", 500, "objects of a small repository")
	flag.IntVar(&s.kubectlObjects, "kubectl-objects", 400, "objects that kubectl applies, which takes long; rates are compared")
	flag.IntVar(&s.memoryObjects, "memory-objects", 10000, "objects while the peak memory is measured")
	flag.IntVar(&s.largeObjects, "large-objects", 10000, "objects of the comparisons with many")
	flag.IntVar(&s.chainRounds, "chain-rounds", 1, "how often kustomize-controller takes its chain, which lasts minutes; 0 leaves out the chain, and Flux with containers")
	flag.IntVar(&s.schedules, "schedules", 1000, "schedules that are due in the same second")
	flag.IntVar(&s.idleSchedules, "idle-schedules", 10000, "schedules that are not due while the use of a core is measured")
	flag.IntVar(&s.reportObjects, "report-objects", 10000, "objects of the report that is rendered")
	flag.IntVar(&s.finishedRuns, "finished-runs", 100_000, "finished runs beside which the controller starts")
	flag.IntVar(&s.besideRuns, "beside-runs", 6000, "finished runs beside which a cluster is rebuilt")
	flag.IntVar(&s.rebuildsAtOnce, "rebuilds-at-once", 100, "rebuilds that are ordered at once")
	flag.IntVar(&s.chartObjects, "chart-objects", 1200, "objects of the chart that they share")
	flag.StringVar(&s.older, "older", "ed788f7", "commit of Refloat that history and atonce are compared with; empty for none")
	flag.StringVar(&s.only, "only", "", "measure only apply, waves, chain, containers, large, plan, loss, schedule, report, overhead, takeover, detect, kubeadm, git, history, atonce or memory")
	flag.StringVar(&s.fetch, "fetch", "", "fetch this repository and say what it took, for the benchmark of sources")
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
	if s.fetch != "" {
		return fetchHere(ctx, out, s.fetch)
	}
	for _, part := range []struct {
		name    string
		measure func(context.Context, io.Writer, settings) error
	}{
		{"apply", benchApply}, {"waves", benchWaves}, {"chain", benchChain}, {"containers", benchContainers}, {"large", benchLarge}, {"plan", benchPlan},
		{"loss", benchLoss}, {"schedule", benchSchedule}, {"report", benchReport}, {"overhead", benchOverhead}, {"takeover", benchTakeover}, {"detect", benchDetect},
		{"kubeadm", benchKubeadm}, {"git", benchGit}, {"history", benchHistory}, {"atonce", benchAtOnce}, {"memory", benchMemory},
	} {
		if s.only != "" && s.only != part.name {
			continue
		}
		if err := part.measure(ctx, out, s); err != nil {
			return err
		}
	}
	return nil
}

// figure prints one result.
func figure(out io.Writer, name string, value float64, unit string) {
	fmt.Fprintf(out, "%s %.2f %s\n", name, value, unit)
}
