package argocd

import (
	"fmt"
	"strconv"
	"strings"
	"text/template"

	"github.com/refloat-dev/refloat/internal/subprocess"
	words "github.com/refloat-dev/refloat/internal/text"
)

// child runs Go templates, which cannot be interrupted and have no limits. The rest of this file
// runs there.
var child subprocess.Function[batch, batchResult]

func init() { child.Register("template", new(executor).run) }

// dialect is the configuration of Go templates.
type dialect struct {
	// MissingKey is the option of text/template for absent keys.
	MissingKey string
	// Left and Right are the delimiters of actions.
	Left, Right string
	// Function is the function through which templates read the values; "" if they read the dot.
	Function string
}

// batch has templates that run in order with the same values. One can change them for the next.
type batch struct {
	Dialect dialect
	Texts   []string
	Values  subprocess.Value
	Output  outputLimit
}

// batchResult has the output of the templates up to the first one that failed, and its error.
type batchResult struct {
	Texts []string
	Error string
	// Written is the new value of outputLimit.Written.
	Written int
}

// mostCached limits the size of the cached templates, in bytes. Each counts at least leastCached,
// because it has its own table of functions.
const mostCached, leastCached = 4 << 20, 16 << 10

// longestError limits an error, whose text a template can choose.
const longestError = 4096

// executor runs batches. It caches templates, because each Application has the same ones.
type executor struct {
	dialect dialect
	funcs   template.FuncMap
	cache   map[string]*template.Template
	cached  int

	// These belong to the current batch.
	values any
	output outputLimit
}

func (e *executor) run(b batch) (result batchResult) {
	if e.funcs == nil || e.dialect != b.Dialect {
		e.reset(b.Dialect)
	}
	e.values, e.output = b.Values.Unpack(), b.Output
	dot := e.values
	if b.Dialect.Function != "" {
		dot = params(nil)
	}
	for _, text := range b.Texts {
		out, err := e.execute(text, dot)
		if err != nil {
			result.Error = words.Shorten(err.Error(), longestError)
			break
		}
		result.Texts = append(result.Texts, out)
	}
	result.Written = e.output.Written
	return result
}

func (e *executor) reset(d dialect) {
	*e = executor{dialect: d, funcs: functions(), cache: map[string]*template.Template{}}
	e.funcs["tpl"] = func(text string, values any) (string, error) {
		out, err := e.execute(text, values)
		return strings.ReplaceAll(out, "<no value>", ""), err
	}
	if d.Function != "" {
		e.funcs[d.Function] = func() any { return e.values }
		e.funcs["bool"] = func(v any) (bool, error) { return strconv.ParseBool(fmt.Sprint(v)) }
	}
}

func (e *executor) execute(text string, dot any) (string, error) {
	parsed, err := e.parsed(text)
	out := &boundedText{limit: &e.output}
	if err == nil {
		err = parsed.Execute(out, dot)
	}
	if err != nil {
		return "", fmt.Errorf("template %q: %w", cut(text), err)
	}
	return out.String(), nil
}

func (e *executor) parsed(text string) (*template.Template, error) {
	if known := e.cache[text]; known != nil {
		return known, nil
	}
	parsed, err := template.New("").Delims(e.dialect.Left, e.dialect.Right).Option(e.dialect.MissingKey).Funcs(e.funcs).Parse(text)
	if err != nil {
		return nil, err
	}
	if e.cached > mostCached {
		clear(e.cache)
		e.cached = 0
	}
	e.cache[text] = parsed
	e.cached += max(len(text), leastCached)
	return parsed, nil
}
