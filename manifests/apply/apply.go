package apply

import (
	"context"
	"errors"
	"math/rand/v2"
	"strings"
	"time"

	"github.com/go-logr/logr"
	"k8s.io/client-go/rest"
	"k8s.io/utils/clock"

	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/cluster"
	"github.com/refloat-dev/refloat/manifests/health"
	"github.com/refloat-dev/refloat/manifests/health/pods"
	"github.com/refloat-dev/refloat/manifests/order"
	"github.com/refloat-dev/refloat/manifests/redact"
)

// DefaultTimeout limits how long the API server can take to accept an object. The same limit
// then applies until the object is healthy.
const DefaultTimeout = 10 * time.Minute

// Options of Run.
type Options struct {
	Config *rest.Config
	// Concurrency limits the writes in flight. The actual number adapts to the server and stays
	// at or below this limit. 0 means 32.
	Concurrency int
	// Timeout applies to each object: from the first attempt until it is accepted, and again
	// from then until it is healthy. 0 means DefaultTimeout.
	Timeout time.Duration
	// Simulated is true if the cluster runs no containers.
	Simulated bool
	// Partial makes a workload not provable if its image cannot be pulled here, and also the objects
	// that need it. It is only for the temporary cluster of refloat try.
	Partial bool
	// Settle is how long an operator can take to report on a new object. It is also how long a
	// health check of the repository can take to withdraw a failure. 0 means
	// health.DefaultSettle.
	Settle time.Duration
	// Hold is optional.
	Hold *Hold
	// Inherited is true if another run may have applied to the cluster before, perhaps from
	// another commit. Existing objects are then adopted only if applying them would change
	// nothing.
	Inherited bool
	// Confidential texts and values of Secrets do not appear in messages. Nil means no texts.
	Confidential *redact.Texts
	// Clock is used for timeouts and delays. Nil means real time.
	Clock clock.WithTicker
	Log   logr.Logger
	// Progress is optional. It is called from one goroutine, at most four times a second and
	// once at the end. It must return quickly, because nothing is sent in the meantime.
	Progress func(Progress)
	// Guard is optional. It runs before the first write and checks that this is the right
	// cluster. If it returns an error, the run ends without writing anything.
	Guard func(context.Context) error
	// Before is optional. It runs before each attempt to send an object, for requests that must come first.
	// Its error counts as that of the attempt. See also Final and keys.AnnotationUnfinished.
	Before func(context.Context, *cluster.Client, manifests.Object, cluster.Resource) error
	// Random returns a number in [0,1) that spreads retries. Nil means math/rand.
	Random func() float64
}

// Progress describes a run in progress. The counts are numbers of objects.
type Progress struct {
	Total, Applied, Healthy, NotProvable, NotReported int
	// GivenUp counts optional objects that failed.
	GivenUp int
	// Wave is the first incomplete wave, starting at 1. 0 means that all are complete.
	Wave int
	// Waiting describes what the first incomplete wave waits for. It is empty if there is
	// nothing to wait for.
	Waiting string
	// Since and Until are the start of the wait and its timeout.
	Since, Until time.Time
}

// ObjectResult is the result for one object.
type ObjectResult struct {
	ID     manifests.ID
	Origin manifests.Origin
	// Wave is the level of the object in the graph.
	Wave int
	// Status is Missing if the object was not accepted.
	Status health.Status
	// Message explains a status other than Healthy, or adds details.
	Message string
	// Cause classifies the problem of its pods, if it is not ready.
	Cause pods.Cause
	// OutputShown is true if Message has the output of the container that failed.
	OutputShown bool
	// Unpulled are the images without which the object is not provable.
	Unpulled []string
	// Rejection classifies the last answer of the API server, if it did not accept the object.
	Rejection Rejection
	// Failed is true if the object was rejected, failed or timed out. This ended the run unless
	// the object is Optional.
	Failed bool
	// Optional objects can fail without ending the run.
	Optional bool
	// StartedAt is the first attempt.
	// AppliedAt is the response of the API server. ReadyAt is when the object was first
	// healthy, or known to be not provable.
	StartedAt, AppliedAt, ReadyAt time.Time
	// Attempts counts the writes.
	Attempts int
	// Adopted is true if an earlier process of the run, or an earlier run with the same
	// content, applied the object. Nothing was sent.
	Adopted bool
	// Created is true if server-side apply rejected the object and it was created with a create
	// request. Message contains the reason.
	Created bool
}

// Result is the result of a complete or incomplete run, in the order of the graph.
type Result struct {
	Objects []ObjectResult
}

// Error contains the objects that ended a run.
type Error struct {
	Failed []ObjectResult
	// Skipped counts the objects that were never sent.
	Skipped int
}

// maxNamed limits the objects that an error message lists.
const maxNamed = 10

func (e *Error) Error() string {
	var parts []string
	for _, f := range e.Failed {
		parts = append(parts, f.Origin.Describe(f.ID.String())+": "+f.Message)
	}
	message := strings.Join(text.First(parts, maxNamed), "; ")
	if e.Skipped > 0 {
		message += "; not applied: " + text.Count(e.Skipped, "other object")
	}
	return message
}

// Run applies all objects of the graph. It returns when each object is healthy, not provable on
// a simulated cluster, or optional and failed.
//
// If another object is rejected, fails or times out, Run stops sending, waits for the requests
// in flight and returns all results with an *Error. When ctx ends, Run immediately returns the
// partial result.
//
// A second Run of the same graph continues the first one. Set Inherited if another graph was
// applied before.
func Run(ctx context.Context, g *order.Graph, o Options) (result *Result, err error) {
	if g == nil || g.Len() == 0 {
		return &Result{}, errors.New("no objects to apply")
	}
	o = o.withDefaults()
	client, err := cluster.New(o.Config)
	if err != nil {
		return &Result{}, err
	}
	defer client.Close()
	e, err := newEngine(g, o, client)
	if err != nil {
		return &Result{}, err
	}
	defer func() {
		if p := recover(); p != nil {
			result, err = e.reporter.result(), e.fault(p)
		}
	}()
	err = e.run(ctx)
	return e.reporter.result(), err
}

func (o Options) withDefaults() Options {
	if o.Timeout <= 0 {
		o.Timeout = DefaultTimeout
	}
	if o.Clock == nil {
		o.Clock = clock.RealClock{}
	}
	if o.Random == nil {
		o.Random = rand.Float64
	}
	return o
}
