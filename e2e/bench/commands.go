package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"slices"
	"time"

	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	"github.com/refloat-dev/refloat/e2e/support/scheduleload"
)

// benchCommands measures the commands that developers wait for, beside kubectl get for the objects that they read.
// It needs kubectl in PATH. The first turn fills kubectl's discovery cache, and does not count.
func benchCommands(ctx context.Context, out io.Writer, s settings) (err error) {
	const plans, turnsPerRound = 12, 7
	refloat, err := built()
	if err != nil {
		return err
	}
	f, err := startFleet(ctx, version{refloat: refloat})
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, f.stop(context.WithoutCancel(ctx))) }()
	if err := clusterv1.AddToScheme(f.Client.Scheme()); err != nil {
		return err
	}
	for i := range plans {
		if err := f.evaluatedPlan(ctx, i); err != nil {
			return err
		}
	}
	const (
		running  = "dev-0001"
		overview = "recoveryplans,clusters,recoveryruns,recoveryschedules,clusterrecords,holds,failoverpolicies"
	)
	for _, pair := range [][2][]string{
		{{refloat, "wake", running}, {"kubectl", "get", "recoveryplan/" + running, "cluster/" + running}},
		{{refloat, "status"}, {"kubectl", "get", overview}},
	} {
		var times [2][]float64
		for n := range 2 * (1 + turnsPerRound*s.rounds) {
			took, err := f.timeCommand(ctx, pair[n%2])
			if err != nil {
				return err
			}
			times[n%2] = append(times[n%2], took.Seconds()*1000)
		}
		middle, name := turnsPerRound*s.rounds/2, "commands."+pair[0][1]
		ours, kubectl := slices.Sorted(slices.Values(times[0][1:]))[middle], slices.Sorted(slices.Values(times[1][1:]))[middle]
		figure(out, name+"_ms", ours, "ms")
		figure(out, name+"_kubectl_ms", kubectl, "ms")
		figure(out, name+"_ratio", ours/kubectl, "x")
	}
	return nil
}

func (f *fleet) timeCommand(ctx context.Context, line []string) (time.Duration, error) {
	cmd := exec.CommandContext(ctx, line[0], append(line[1:], "-n", scheduleload.Namespace)...)
	cmd.Env = []string{"PATH=" + os.Getenv("PATH"), "HOME=" + f.work, "KUBECONFIG=" + f.kubeconfig()}
	began := time.Now()
	if output, err := cmd.CombinedOutput(); err != nil {
		return 0, fmt.Errorf("%s: %w: %s", cmd, err, output)
	}
	return time.Since(began), nil
}
