package main

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"
	"time"
)

// benchKubeadm compares the rebuild of a live cluster on upstream's providers with the same steps by
// hand: delete the Cluster, create it, wait, apply, wait. These send their requests directly, which
// is faster than kubectl.
func benchKubeadm(ctx context.Context, out io.Writer, s settings) (err error) {
	box, err := startSandbox(ctx, "--with", "kubeadm")
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, box.stop(context.WithoutCancel(ctx))) }()
	box.example = "kubeadm"
	objects := overheadObjects(50)
	plan, err := box.plan(ctx, "rebuilt", objects)
	if err != nil {
		return err
	}
	rebuild := []string{"rebuild", "-f", plan, "--confirm", "rebuilt", "--again"}
	if _, err := box.run(ctx, rebuild...); err != nil {
		return err
	}
	var more comparison
	for round := range s.rounds {
		hand, err := box.byHand(ctx, fmt.Sprintf("by-hand-%d", round), objects)
		if err != nil {
			return fmt.Errorf("by hand: %w", err)
		}
		began := time.Now()
		printed, err := box.run(ctx, append(rebuild, "-o", "json")...)
		took := time.Since(began)
		var report drillReport
		if err := cmp.Or(err, json.Unmarshal(printed, &report)); err != nil {
			return err
		}
		fmt.Fprintf(os.Stderr, "round %d: rebuild %.1f s %v, by hand %.1f s %+v\n", round+1, took.Seconds(), report.Phases, hand.total().Seconds(), hand)
		more.add(took, hand.total())
	}
	more.print(out, "kubeadm.by_hand_")
	return nil
}
