package helm

import (
	"bytes"
	"context"
	"crypto/sha256"
	"encoding/gob"
	"fmt"
	"maps"
	"os"
	"sync"
	"time"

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
}

// outcome is the output of two runs of the templates, at different times.
type outcome struct {
	output
	// later has the templates of the second run; nil if that gave the same text.
	later map[string]string
	err   error

	// job.decode sets these.
	result                             *Result
	definitions, objects, laterObjects []manifests.Object
}

// storedOutput is an entry of the cache.
type storedOutput struct {
	First output
	Later map[string]string
}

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

// run returns the decoded outcome of a task.
func (e *Engine) run(ctx context.Context, j *job, t task) outcome {
	o := e.output(ctx, j, t)
	if o.err == nil {
		o.err = j.decode(ctx, &o)
	}
	o.Templates, o.CRDs = nil, nil // they are large, and Render may take the outcome much later
	return o
}

// output returns the stored output of a task, or runs it twice.
func (e *Engine) output(ctx context.Context, j *job, t task) (o outcome) {
	files := chart.NewCache(e.CacheDir)
	// The function date of templates takes the present time for a missing one, and cannot be watched. So output expires each day.
	key := fmt.Sprint(program(), t.key, j.APIVersions, t.Now.Format(time.DateOnly))
	_, encoded := files.Recall(key, 2*j.limits.OutputBytes)
	var stored storedOutput
	if gob.NewDecoder(bytes.NewReader(encoded)).Decode(&stored) == nil && e.keeps(j.Chart, stored) {
		return outcome{output: stored.First, later: stored.Later}
	}
	if o.output, o.err = j.inChild(ctx, t); o.err != nil {
		return o
	}
	t.Now, t.Second = t.Now.Add(later), true
	second, err := j.inChild(ctx, t)
	if err != nil {
		o.err = fmt.Errorf("%s cannot be rendered a second time: %w", j.Chart, err)
		return o
	}
	if !maps.Equal(o.Templates, second.Templates) {
		o.later = second.Templates
	}
	if stored = (storedOutput{o.output, o.later}); e.keeps(j.Chart, stored) {
		var encoded bytes.Buffer
		if gob.NewEncoder(&encoded).Encode(stored) == nil {
			files.Remember(key, "", encoded.Bytes())
		}
	}
	return o
}

// keeps reports whether an output may be stored, or used again.
func (e *Engine) keeps(c *chart.Chart, s storedOutput) bool {
	byChance := c.Mentions("randInt") || c.Mentions("shuffle") // these have few results, so two runs can agree
	deterministic := s.Later == nil && !s.First.Clock && !byChance
	return e.CacheDir != "" && (deterministic || e.KeepsGenerated)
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
