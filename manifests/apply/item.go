package apply

import (
	"time"

	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/resourceversion"

	"github.com/refloat-dev/refloat/manifests/cluster"
	"github.com/refloat-dev/refloat/manifests/health"
	"github.com/refloat-dev/refloat/manifests/health/pods"
)

type phase int

const (
	waiting  phase = iota // for its gates, or in the queue
	inFlight              // a write was sent
	delayed               // until the next attempt
	applied               // the API server accepted it
	ended                 // rejected, failed or timed out
)

// item contains all data about an object during the run. The object itself stays in the graph.
// Its JSON exists only during the request.
type item struct {
	phase    phase
	resource cluster.Resource
	mapped   bool
	// watched objects are assessed from a watch. The others are healthy as soon as they are
	// accepted.
	watched bool
	adopted bool
	// terminating objects were being deleted when they were applied. They are applied again after
	// the deletion.
	terminating bool
	// create is true if server-side apply rejected the object. refusal is the reason.
	create  bool
	refusal string

	attempts                      int
	startedAt, appliedAt, readyAt time.Time
	// due is when a delayed object is sent again. deadline is its timeout. suspectAt is when
	// the pods of a workload are checked if it is not ready.
	due, deadline, suspectAt time.Time

	seen observation
	// served is true for a CustomResourceDefinition if the API server serves all its versions.
	// probing is true while this is being checked.
	served, probing bool
	// failed objects end the run, except given ones, which are optional.
	failed, given bool
	// explaining is true while the pods are checked. pendingFailure is a failure that was found in the
	// meantime.
	explaining     bool
	pendingFailure string
	// pods is the result of the last check of the pods.
	pods pods.Finding
	// crashed is true if the object is a Job that failed because its pods did.
	crashed bool
	// readySince is when the workload last became ready. fell is true if it was ready and then not.
	readySince time.Time
	fell       bool
	// postponed objects wait for all others.
	postponed bool
	// held is true while Options.Hold keeps it from being sent.
	held bool
	// recorded is true if an earlier process recorded the finished work of the object. retired
	// is true if this process has retired the object.
	recorded, retired bool
	// approval is about the last InstallPlan that a Subscription waited for.
	approval approval
	// note is added to the result of a healthy object.
	note string
	// lastError is the error of the last write, without secret values.
	lastError string
	rejection Rejection
}

// observation is the latest known health of an object.
type observation struct {
	version string
	uid     types.UID
	health.Assessment
}

// newer reports whether version b is at least as new as version a. If the versions cannot be
// compared, the later arrival is treated as newer.
func newer(a, b string) bool {
	if a == "" || b == "" {
		return true
	}
	c, err := resourceversion.CompareResourceVersion(a, b)
	return err != nil || c <= 0
}

// done reports whether the object needs nothing more for now.
func (it *item) done() bool {
	return it.given || it.postponed || it.phase == applied && it.seen.Status.Settled()
}

// settled applies a status change that is due after a delay. No watch event announces it.
func (it *item) settled(now time.Time) bool {
	s := it.seen.Settles
	if s == nil || s.At.After(now) {
		return false
	}
	it.seen.Assessment = health.Assessment{Status: s.Status, Message: s.Message}
	return true
}
