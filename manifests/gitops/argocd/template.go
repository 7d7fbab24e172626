package argocd

import (
	"context"
	"errors"
	"fmt"
	"io"
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/refloat-dev/refloat/internal/sortedmap"
	"github.com/refloat-dev/refloat/internal/subprocess"
	words "github.com/refloat-dev/refloat/internal/text"
)

// mostTexts limits the texts that one ApplicationSet fills in, with or without parameters. Each
// Application has its own copy of the template, which takes memory in this process.
const mostTexts = 2_000_000

// missingKeyError is the option that makes an absent key an error.
const missingKeyError = "missingkey=error"

// templater fills in templates and enforces the limits of one ApplicationSet. Go templates run in a
// child process.
type templater struct {
	ctx     context.Context
	limits  limits
	goMode  bool
	dialect dialect
	// deadline is paused while the child process works; nil if there is none.
	deadline *deadline

	texts  int
	cpu    time.Duration
	output outputLimit
}

func newTemplater(ctx context.Context, goMode bool, d dialect, limits limits) *templater {
	return &templater{
		ctx:     ctx,
		limits:  limits,
		goMode:  goMode,
		dialect: d,
		output:  outputLimit{Each: limits.TemplateBytes, Total: maxOutputBytes},
	}
}

// dialectOf returns the dialect for spec.goTemplateOptions. The last option wins.
func dialectOf(options []string) (dialect, error) {
	d := dialect{MissingKey: "missingkey=default", Left: "{{", Right: "}}"}
	for _, o := range options {
		if !slices.Contains([]string{"missingkey=default", "missingkey=invalid", "missingkey=zero", missingKeyError}, o) {
			return d, fmt.Errorf("spec.goTemplateOptions: unknown option %q; use missingkey=error, default, invalid or zero", cut(o))
		}
		d.MissingKey = o
	}
	return d, nil
}

// filler returns a text with its parameters filled in.
type filler func(text string) (string, error)

// mapTexts replaces all texts of a tree, including keys, in a fixed order. Like Argo CD, it drops keys
// whose value is null.
func mapTexts(value any, fill filler) (any, error) {
	switch v := value.(type) {
	case string:
		return fill(v)
	case []any:
		out := make([]any, len(v))
		for i := range v {
			var err error
			if out[i], err = mapTexts(v[i], fill); err != nil {
				return nil, fmt.Errorf("[%d]: %w", i, err)
			}
		}
		return out, nil
	case map[string]any:
		out := make(map[string]any, len(v))
		for key, field := range sortedmap.All(v) {
			if field == nil {
				continue
			}
			name, err := fill(key)
			if err != nil {
				return nil, err
			}
			if out[name], err = mapTexts(field, fill); err != nil {
				return nil, fmt.Errorf("%s: %w", cut(key), err)
			}
		}
		return out, nil
	}
	return value, nil
}

// tree fills parameters into all texts of a tree.
func (t *templater) tree(value any, p params) (any, error) {
	fill, err := t.prepare(p, value)
	if err != nil {
		return nil, err
	}
	return mapTexts(value, fill)
}

// text fills parameters into one text.
func (t *templater) text(text string, p params) (string, error) {
	fill, err := t.prepare(p, text)
	if err != nil {
		return "", err
	}
	return fill(text)
}

// prepare runs the Go templates of the trees with one call of the child process. The filler must get
// the texts of these trees in the order of mapTexts, up to its first error.
func (t *templater) prepare(p params, trees ...any) (filler, error) {
	var templates []string
	_, _ = mapTexts(trees, func(text string) (string, error) {
		if t.texts++; t.goMode && strings.Contains(text, t.dialect.Left) {
			templates = append(templates, text)
		}
		return text, nil
	})
	result, err := t.execute(templates, p)
	if err != nil {
		return nil, err
	}
	return func(text string) (string, error) {
		switch {
		case !strings.Contains(text, t.dialect.Left):
			return text, nil
		case !t.goMode:
			return simple(text, p, &boundedText{limit: &t.output})
		case len(result.Texts) == 0:
			return "", errors.New(result.Error)
		}
		text, result.Texts = result.Texts[0], result.Texts[1:]
		return text, nil
	}, nil
}

// execute checks the limits and runs Go templates in the child process.
func (t *templater) execute(templates []string, p params) (result batchResult, err error) {
	switch {
	case t.ctx.Err() != nil:
		return result, context.Cause(t.ctx)
	case t.texts > mostTexts:
		return result, fmt.Errorf("its templates have more than %d keys and values in all: generate fewer Applications", mostTexts)
	case len(templates) == 0:
		return result, nil
	}
	values, err := subprocess.Pack(p)
	if err != nil {
		return result, err
	}
	if t.deadline != nil {
		defer t.deadline.pause()()
	}
	// The answer also has the lengths of the texts, and an error.
	limits := subprocess.Limits{
		CPU:    t.limits.Time - t.cpu,
		Memory: t.limits.Memory,
		Answer: int64(maxOutputBytes + t.limits.TemplateBytes),
	}
	result, cpu, err := child.Call(t.ctx, limits, batch{Dialect: t.dialect, Texts: templates, Values: values, Output: t.output})
	switch t.cpu += cpu; {
	case errors.Is(err, subprocess.ErrCPU), t.cpu > t.limits.Time:
		return result, fmt.Errorf("its templates need more than %s of CPU time: shorten their loops", words.Duration(t.limits.Time))
	case errors.Is(err, subprocess.ErrMemory):
		return result, fmt.Errorf("its templates need more than %d MiB of memory: build smaller texts and lists", t.limits.Memory>>20)
	case errors.Is(err, subprocess.ErrStack):
		return result, errors.New("its templates call each other too deeply, or a value contains itself")
	case err != nil:
		return result, fmt.Errorf("its templates cannot be run: %w", err)
	}
	t.output.Written = result.Written
	return result, nil
}

// ifKnown fills parameters into a text, but keeps the whole text if a Go template needs other ones.
//
// Foreign text: text/template has no type for a missing key.
func (t *templater) ifKnown(text string, p params) (string, error) {
	usual := t.dialect.MissingKey
	t.dialect.MissingKey = missingKeyError
	defer func() { t.dialect.MissingKey = usual }()
	out, err := t.text(text, p)
	if err != nil && unknownParameter.MatchString(err.Error()) {
		return text, nil
	}
	return out, err
}

// unknownParameter matches errors of text/template, which have no types.
var unknownParameter = regexp.MustCompile(`no entry for key|can't evaluate field`)

// simple replaces {{name}} by the parameter with that name. It keeps unknown names.
func simple(text string, p params, out *boundedText) (string, error) {
	for {
		before, rest, open := strings.Cut(text, "{{")
		tag, after, closed := strings.Cut(rest, "}}")
		if !open || !closed {
			_, err := io.WriteString(out, text)
			return out.String(), err
		}
		value, ok := p[strings.TrimSpace(tag)].(string)
		if !ok {
			value = "{{" + tag + "}}"
		}
		if _, err := io.WriteString(out, before+value); err != nil {
			return "", err
		}
		text = after
	}
}

// deadline calls a function after a wall-clock time. Unlike the timeout of a context, it can be paused.
type deadline struct {
	timer *time.Timer
	at    time.Time
}

func newDeadline(after time.Duration, expired func()) *deadline {
	return &deadline{timer: time.AfterFunc(after, expired), at: time.Now().Add(after)}
}

func (d *deadline) pause() (resume func()) {
	d.timer.Stop()
	left := time.Until(d.at)
	return func() {
		d.at = time.Now().Add(left)
		d.timer.Reset(left)
	}
}

// errOutput stops a template that writes too much.
var errOutput = errors.New("the output is too large: shorten the loops")

// outputLimit limits the bytes that each template writes, and that all write together.
type outputLimit struct{ Each, Total, Written int }

// boundedText collects the output of a template up to a limit.
type boundedText struct {
	text  strings.Builder
	limit *outputLimit
}

// Write implements io.Writer.
func (b *boundedText) Write(p []byte) (int, error) {
	if b.limit.Written += len(p); b.text.Len()+len(p) > b.limit.Each || b.limit.Written > b.limit.Total {
		return 0, errOutput
	}
	return b.text.Write(p)
}

func (b *boundedText) String() string { return b.text.String() }
