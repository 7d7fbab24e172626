package main

import (
	"cmp"
	"context"
	"crypto/rand"
	"strings"

	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/v1alpha1"
	"github.com/refloat-dev/refloat/recovery"
)

// drillTwice runs two drills whose copies have the same name, as the clusters of two mornings do. The second one starts
// only if the first one has deleted a verified copy.
func drillTwice(ctx context.Context, t terminal, c client.WithWatch, plan *v1alpha1.RecoveryPlan, o runOptions) (result error) {
	op, pair := drillCommand, strings.ToLower(rand.Text())
	op.customize, o.twice = func(s *v1alpha1.RecoveryRunSpec) { s.Pair = pair }, false
	var runs []*v1alpha1.RecoveryRun
	for i := range 2 {
		if o.output == "yaml" && i > 0 {
			say(t.Out, "---")
		}
		err := startPlan(ctx, t, c, plan.DeepCopy(), op, &o)
		if code := exitCode(err); code != exitDone && code != exitObjectiveMissed && (i == 0 || code != exitFailed || o.started == runs[0]) {
			say(t.Err, "the two copies were not compared")
			return err
		}
		if failed := c.Get(ctx, client.ObjectKeyFromObject(o.started), o.started); failed != nil {
			return explain(failed, "read the drill")
		}
		runs, result = append(runs, o.started), cmp.Or(err, result)
	}
	for _, line := range describePair(runs[0], runs[1]) {
		say(t.Err, "%s", line)
	}
	return result
}

// describePair says what the first drill left behind, and how the second copy differs.
func describePair(first, second *v1alpha1.RecoveryRun) (lines []string) {
	if cleanup := recovery.Entered(first, v1alpha1.PhaseCleanup); cleanup != nil {
		lines = append(lines, "first copy: "+cleanup.Message)
	}
	differences := second.Status.Differences
	switch {
	case second.Status.RecoveredAt == nil:
		return append(lines, "second copy: its drill failed, although the first one passed")
	case second.Status.ComparedWith != first.Name:
		return append(lines, "second copy: not compared, because the record of the first one was deleted")
	case len(differences) == 0:
		lines = append(lines, "second copy: the same as the first one")
	default:
		lines = append(lines, "second copy: not the same as the first one")
	}
	for _, difference := range differences {
		lines = append(lines, "  "+difference)
	}
	if first.Status.Pinned.Commit != second.Status.Pinned.Commit {
		lines = append(lines, "note: the repository got a new commit between the two drills")
	}
	return lines
}
