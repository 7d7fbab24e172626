//go:build e2e

package stories

import (
	"context"
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/util/wait"

	"github.com/refloat-dev/refloat/e2e/support/testenv"
)

// story is a cluster that the steps of one test share, because starting a cluster costs more than most steps.
type story struct {
	// name is that of the plan and of its cluster.
	name string
	repo *repository
	// first is the output of the rebuild that created the cluster.
	first result
}

// newStory creates a cluster from the files in the folder state. extra is a part of the plan's spec.
func newStory(t *testing.T, name string, files map[string]string, extra string) *story {
	t.Helper()
	s := &story{name: name, repo: newRepository(t, files)}
	s.first = box.must(t, "rebuild", "-f", s.repo.plan(t, name, extra, "state"), "--confirm", name, "-o", "json")
	assertVerified(t, parseReport(t, s.first.stdout))
	return s
}

// step runs a subtest. Each step builds on those before it, so the story ends at the first that fails.
func (s *story) step(t *testing.T, name string, do func(*testing.T, *story)) {
	t.Helper()
	if !t.Run(name, func(t *testing.T) { do(t, s) }) {
		t.FailNow()
	}
}

// stepWithoutDeletion runs a step that must leave the cluster in place.
func (s *story) stepWithoutDeletion(t *testing.T, name string, do func(*testing.T, *story)) {
	t.Helper()
	s.step(t, name, func(t *testing.T, s *story) {
		before := clusterUID(t, s.name)
		do(t, s)
		if after := clusterUID(t, s.name); after != before {
			t.Errorf("the cluster was replaced: its UID is %s, and was %s", after, before)
		}
	})
}

// rebuild replaces the cluster, or creates it. The new one must be verified.
func (s *story) rebuild(t *testing.T, flags ...string) result {
	t.Helper()
	before := managed(t, clusterAPI, "Cluster", s.name).GetUID()
	r := box.must(t, append([]string{"rebuild", s.name, "--confirm", s.name, "-o", "json"}, flags...)...)
	assertVerified(t, parseReport(t, r.stdout))
	if clusterUID(t, s.name) == string(before) {
		t.Errorf("the cluster still has the UID %s", before)
	}
	return r
}

// teardown deletes the cluster. Nothing of it may be left.
func (s *story) teardown(t *testing.T) result {
	t.Helper()
	r := box.must(t, "teardown", s.name, "--confirm", s.name)
	assertGone(t, s.name)
	return r
}

// tryTeardown runs a teardown that may be refused.
func (s *story) tryTeardown(t *testing.T) result {
	t.Helper()
	return box.run(t, "teardown", s.name, "--confirm", s.name)
}

func check(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// pollInterval is for waits without events, such as those for the answers of a workload cluster.
const pollInterval = 100 * time.Millisecond

// eventually polls until done returns true, because there are no events.
func eventually(t *testing.T, what string, done func(context.Context) (bool, error)) {
	t.Helper()
	ctx, cancel := context.WithTimeout(t.Context(), testenv.Timeout)
	defer cancel()
	if err := wait.PollUntilContextCancel(ctx, pollInterval, true, done); err != nil {
		t.Fatalf("waited in vain for %s: %v", what, err)
	}
}
