package helm

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/refloat-dev/refloat/internal/subprocess"
	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/source/chart"
)

// child runs the engine, which cannot be interrupted and has no limits.
var child subprocess.Function[task, answer]

func init() { child.Register("helm", task.run) }

// task is a job in the form that can be sent to the child process.
type task struct {
	// Request lacks its functions and its values.
	Request Request
	Limits  limits
	Values  subprocess.Value
	Now     time.Time
	// Existing and Second are as in job.
	Existing map[manifests.ID][]byte
	Second   bool

	// key is from keyOf. The child does not get it.
	key string
}

// answer has the output of the engine, and at most one error. After an error, the output has only Missed and Asked.
type answer struct {
	Output output

	Template *TemplateError
	Values   *ValuesError
	Invalid  *chart.InvalidError
	// Limit is true if Template wraps chart.ErrLimit.
	Limit bool
}

// task returns the present input of the templates.
func (j *job) task() (task, error) {
	values, err := subprocess.Pack(j.Values)
	if err != nil {
		return task{}, j.stopped(err)
	}
	r := j.Request
	r.Values, r.Redact = nil, nil
	r.Namespaced, r.PostRender, r.Lookup, r.Now = nil, nil, nil, nil
	t := task{Request: r, Limits: j.limits, Values: values, Now: j.Now(), Existing: j.existing}
	t.key = keyOf(t)
	return t, nil
}

// inChild runs the templates in a child process.
func (j *job) inChild(ctx context.Context, t task) (output, error) {
	// The answer also has the files of the crds directories.
	limits := subprocess.Limits{CPU: j.limits.RenderTime, Memory: j.limits.Memory, Answer: j.limits.OutputBytes + chart.MaxBytes}
	a, _, err := child.Call(ctx, limits, t)
	switch {
	case err != nil:
		return output{Asked: Asked{Given: j.APIVersions, All: j.Chart.Mentions("APIVersions")}}, j.stopped(err)
	case a.Template != nil:
		if a.Limit {
			a.Template.cause = chart.ErrLimit
		}
		return a.Output, a.Template
	case a.Values != nil:
		return a.Output, a.Values
	case a.Invalid != nil:
		return a.Output, a.Invalid
	}
	return a.Output, nil
}

// run is the side of the child process.
func (t task) run() answer {
	j := &job{Request: t.Request, existing: t.Existing, second: t.Second}
	j.limits = t.Limits
	j.Values, _ = t.Values.Unpack().(map[string]any)
	a := answer{Output: output{Asked: Asked{Given: j.APIVersions}}}
	err := j.templates(t.Now, &a.Output)
	if a.Output.Asked.All || errors.As(err, new(*TemplateError)) { // a template may have needed the API versions as a list
		a.Output = output{Asked: Asked{Given: j.APIVersions, All: true}}
		err = j.templates(t.Now, &a.Output)
	}
	if err != nil {
		a.Output = output{Asked: a.Output.Asked, Missed: a.Output.Missed}
	}
	switch {
	case err == nil, errors.As(err, &a.Values):
	case errors.As(err, &a.Template):
		a.Limit = errors.Is(err, chart.ErrLimit)
	default:
		a.Invalid = &chart.InvalidError{Message: err.Error()}
	}
	return a
}

// stopped returns the error for a rendering that did not finish.
func (j *job) stopped(cause error) error {
	exceeded := func(format string, args ...any) error {
		message := fmt.Sprintf(format, args...) + ": " + chart.ErrLimit.Error()
		return &TemplateError{Chart: j.Chart.String(), Message: message, cause: chart.ErrLimit}
	}
	switch {
	case errors.Is(cause, subprocess.ErrCPU):
		return exceeded("was not rendered within %s of CPU time: a template may have an endless loop", text.Duration(j.limits.RenderTime))
	case errors.Is(cause, subprocess.ErrMemory):
		return exceeded("needs more than %d MiB of memory: a template may build a huge text or list", j.limits.Memory>>20)
	case errors.Is(cause, subprocess.ErrStack):
		return exceeded("%s, or a value contains itself", tooDeep)
	case errors.Is(cause, subprocess.ErrAnswer):
		return exceeded("renders more than %d bytes", j.limits.OutputBytes)
	}
	return &TemplateError{Chart: j.Chart.String(), Message: "cannot be rendered: " + printable(cause.Error()), cause: cause}
}

// limits limit the cost of a rendering. Only tests replace the defaults.
type limits struct {
	// RenderTime is CPU time. OutputBytes limits the output of all templates.
	RenderTime          time.Duration
	Memory, OutputBytes int64
}

func (l limits) withDefaults() limits {
	return limits{cmp.Or(l.RenderTime, time.Minute), cmp.Or(l.Memory, 1<<30), cmp.Or(l.OutputBytes, 64<<20)}
}
