package helm

import (
	"context"
	"crypto/sha256"
	"fmt"
	"os"
	"reflect"
	"sync"
	"sync/atomic"
	"time"

	"github.com/fxamacker/cbor/v2"

	"github.com/refloat-dev/refloat/internal/release"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/source/chart"
)

// Engine runs the templates of charts. It can start them before Render needs their output, and keep that on disk.
// The zero value keeps nothing. It is safe for concurrent use.
type Engine struct {
	// CacheDir stores the output of charts that render the same each time; "" disables that. The output contains the
	// values, so leave it empty if those may be secret.
	CacheDir string
	// KeepsGenerated also stores output with generated values, such as passwords and dates. It is for callers that neither
	// apply the objects nor print their content.
	KeepsGenerated bool

	// started has a func() outcome for each task that Start has begun, until Render takes it.
	started sync.Map
	// running counts the tasks whose templates run.
	running atomic.Int32
}

// outcome is the parsed output of two runs of the templates, at different times. Its exported fields are an entry of the cache.
type outcome struct {
	output
	// Differing has the files of the templates for which the second run gave another text, and LaterObjects their objects.
	Differing                          []string
	Definitions, Objects, LaterObjects []manifests.Object
	Problems                           []manifests.Problem
	err                                error
}

// entries decodes entries of the cache into the types of parsed YAML, several times faster than the parser.
var entries, _ = cbor.DecOptions{
	DefaultMapType: reflect.TypeFor[map[string]any](), IntDec: cbor.IntDecConvertSignedOrFail,
	UTF8: cbor.UTF8DecodeInvalid, MaxNestedLevels: 1000,
}.DecMode() // it fails only for invalid options

// Start returns a function that runs the templates of a request, so that a later Render of that request need not.
// It calls none of the functions of the request, so it can run in another goroutine. Render reports its errors.
func (e *Engine) Start(ctx context.Context, req Request) func() {
	j := newJob(req)
	t, err := j.task()
	if err != nil {
		return func() {}
	}
	run := sync.OnceValue(func() outcome { return e.run(ctx, j, t) })
	e.started.Store(t.key, run)
	return func() { run() }
}

// outcomeOf takes the outcome from Start, if the kinds that have become known since then make no difference to it.
func (e *Engine) outcomeOf(ctx context.Context, j *job) outcome {
	t, err := j.task()
	if err != nil {
		return outcome{err: err}
	}
	if run, found := e.started.LoadAndDelete(t.key); found {
		if o := run.(func() outcome)(); o.Asked.Holds(j.APIVersions) {
			return o
		}
	}
	return e.run(ctx, j, t)
}

// later is how far the clock moves for the second run. It changes every part of a date.
const later = (365+31)*24*time.Hour + time.Hour + time.Minute + time.Second

// run returns the stored outcome of a task, or runs it.
func (e *Engine) run(ctx context.Context, j *job, t task) (o outcome) {
	files := chart.NewCache(e.CacheDir)
	// Output expires each day, because with KeepsGenerated it can have dates.
	key := fmt.Sprint(program(), t.key, j.APIVersions, j.PostRender == nil, t.Now.Format(time.DateOnly))
	_, stored := files.Recall(key, 4*j.limits.OutputBytes)
	if entries.Unmarshal(stored, &o) == nil && e.keeps(o) {
		return o
	}
	isAlone := e.running.Add(1) == 1
	defer e.running.Add(-1)
	if o = j.twice(ctx, t, isAlone); o.err == nil && e.keeps(o) {
		if encoded, err := cbor.Marshal(o); err == nil {
			files.Remember(key, "", encoded)
		}
	}
	return o
}

// twice runs the templates twice, and parses their output. Running both at once needs twice the memory for a large chart,
// and saves time only if no other chart uses the cores.
func (j *job) twice(ctx context.Context, t task, atOnce bool) (o outcome) {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	again := t
	again.Now, again.Second = t.Now.Add(later), true
	runAgain := sync.OnceValues(func() (output, error) { return j.inChild(ctx, again) })
	if atOnce {
		go func() { _, _ = runAgain() }() // the call below waits for it
	}
	if o.output, o.err = j.inChild(ctx, t); o.err != nil {
		cancel()
	}
	second, err := runAgain()
	if err != nil && o.err == nil {
		o.err = fmt.Errorf("%s cannot be rendered a second time: %w", j.Chart, err)
	}
	if o.err != nil {
		return o
	}
	o.err = j.decode(ctx, &o, second.Templates)
	o.Templates, o.CRDs = nil, nil // they are large, and Render may take the outcome much later
	return o
}

// keeps reports whether an outcome may be stored, or used again.
func (e *Engine) keeps(o outcome) bool {
	if e.CacheDir == "" || e.KeepsGenerated {
		return e.CacheDir != ""
	}
	return len(o.Differing) == 0 && !o.Clock && !o.Chance // two runs can agree by chance
}

// keyOf identifies all that templates see, apart from the time and Request.APIVersions.
func keyOf(t task) string {
	sum := sha256.New()
	for _, f := range t.Request.Chart.Files {
		fmt.Fprintf(sum, "%q %x\n", f.Name, sha256.Sum256(f.Data))
	}
	fmt.Fprint(sum, t.Request.Chart)
	t.Now, t.Request.Chart, t.Request.APIVersions = time.Time{}, nil, nil
	fmt.Fprintf(sum, "%#v", t)
	return string(sum.Sum(nil))
}

// program identifies the code that runs templates, and their time zone. Two builds from a checkout can have the same version.
func program() string {
	name, _ := os.Executable()
	if file, err := os.Stat(name); err == nil {
		name = fmt.Sprint(file.Size(), file.ModTime().UnixNano())
	}
	return fmt.Sprint(release.Version(), name, os.Getenv("TZ"))
}
