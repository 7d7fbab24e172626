package argocd

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"
	"text/template"
	"text/template/parse"
)

const (
	// mostTemplateText limits the size of a template.
	mostTemplateText = 256 << 10
	// mostCached limits the number of cached templates.
	mostCached = 2_000
	// mostTpl limits the recursion of the function tpl.
	mostTpl = 10
	// tick is called at the start of every loop iteration and named template.
	tick = "refloatTick"
)

// errOutput stops a template that writes too much.
var errOutput = errors.New("the output is too large: shorten the loops")

// templater fills in templates and enforces the limits of one ApplicationSet.
//
// Go templates have no limits. The templater therefore adds a call to each loop that counts the
// iterations. Every function checks the size of its arguments and its result, and the output is
// counted.
type templater struct {
	ctx     context.Context
	limits  Limits
	goMode  bool
	options []string
	// left and right are the delimiters of actions; "" means the default.
	left, right string
	funcs       template.FuncMap
	cache       map[string]*template.Template
	strictCache map[string]*template.Template // for ifKnown
	steps       int
	written     int
	nested      int
}

func newTemplater(ctx context.Context, goMode bool, options []string, limits Limits) (*templater, error) {
	for _, o := range options {
		if !slices.Contains([]string{"missingkey=default", "missingkey=invalid", "missingkey=zero", "missingkey=error"}, o) {
			return nil, fmt.Errorf("spec.goTemplateOptions: unknown option %q; use missingkey=error, default, invalid or zero", cut(o))
		}
	}
	t := &templater{ctx: ctx, limits: limits, goMode: goMode, options: options, cache: map[string]*template.Template{}}
	if goMode {
		t.funcs, t.strictCache = t.functions(), map[string]*template.Template{}
	}
	return t, nil
}

// tree fills parameters into all texts of a tree, including keys. Like Argo CD, it drops keys
// whose value is null.
func (t *templater) tree(value any, p params) (any, error) {
	switch v := value.(type) {
	case string:
		return t.text(v, p)
	case []any:
		out := make([]any, len(v))
		for i := range v {
			var err error
			if out[i], err = t.tree(v[i], p); err != nil {
				return nil, fmt.Errorf("[%d]: %w", i, err)
			}
		}
		return out, nil
	case map[string]any:
		out := make(map[string]any, len(v))
		for _, key := range slices.Sorted(maps.Keys(v)) {
			if v[key] == nil {
				continue
			}
			name, err := t.text(key, p)
			if err != nil {
				return nil, err
			}
			if out[name], err = t.tree(v[key], p); err != nil {
				return nil, fmt.Errorf("%s: %w", cut(key), err)
			}
		}
		return out, nil
	}
	return value, nil
}

// text fills parameters into one text.
func (t *templater) text(text string, p params) (string, error) {
	if err := t.step(1); err != nil {
		return "", err
	}
	if !strings.Contains(text, "{{") {
		return text, nil
	}
	out := &boundedText{most: t.limits.TemplateBytes, total: &t.written, mostTotal: t.limits.OutputBytes}
	if !t.goMode {
		return simple(text, p, out)
	}
	return t.execute(text, p, out)
}

// ifKnown fills parameters into a text, but keeps the whole text if a Go template needs other ones.
func (t *templater) ifKnown(text string, p params) (string, error) {
	options, cache := t.options, t.cache
	t.options, t.cache = []string{"missingkey=error"}, t.strictCache
	defer func() { t.options, t.cache = options, cache }()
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
			_, err := out.WriteString(text)
			return out.String(), err
		}
		value, ok := p[strings.TrimSpace(tag)].(string)
		if !ok {
			value = "{{" + tag + "}}"
		}
		if _, err := out.WriteString(before + value); err != nil {
			return "", err
		}
		text = after
	}
}

func (t *templater) execute(text string, p params, out *boundedText) (result string, err error) {
	defer func() {
		if r := recover(); r != nil {
			err = fmt.Errorf("template %q cannot be executed", cut(text))
		}
	}()
	parsed, err := t.parsed(text)
	if err != nil {
		return "", err
	}
	if err := parsed.Execute(out, p); err != nil {
		if t.ctx.Err() != nil {
			return "", context.Cause(t.ctx)
		}
		return "", fmt.Errorf("template %q: %w", cut(text), err)
	}
	return out.String(), nil
}

// parsed returns the parsed template with a tick in each loop.
func (t *templater) parsed(text string) (*template.Template, error) {
	if known := t.cache[text]; known != nil {
		return known, nil
	}
	if len(text) > mostTemplateText {
		return nil, fmt.Errorf("a template is larger than %d bytes", mostTemplateText)
	}
	parsed, err := template.New("").Delims(t.left, t.right).Option(t.options...).Funcs(t.funcs).Parse(text)
	if err != nil {
		return nil, fmt.Errorf("template %q: %w", cut(text), err)
	}
	calls := map[string][]string{}
	for _, named := range parsed.Templates() {
		if named.Tree == nil || named.Root == nil {
			continue
		}
		named.Root.Nodes = slices.Insert(named.Root.Nodes, 0, ticking())
		instrument(named.Root, func(name string) { calls[named.Name()] = append(calls[named.Name()], name) })
	}
	if recursive(calls) {
		return nil, fmt.Errorf("template %q includes itself", cut(text))
	}
	if len(t.cache) < mostCached {
		t.cache[text] = parsed
	}
	return parsed, nil
}

// ticking returns a template action that calls tick.
func ticking() parse.Node {
	tree, err := parse.Parse("", "{{"+tick+"}}", "", "", map[string]any{tick: func() string { return "" }})
	if err != nil || len(tree[""].Root.Nodes) != 1 {
		return &parse.TextNode{NodeType: parse.NodeText}
	}
	return tree[""].Root.Nodes[0]
}

// instrument adds a tick to each loop below a node and reports the templates that the node calls.
func instrument(node parse.Node, called func(string)) {
	branch := func(b *parse.BranchNode) {
		instrument(b.List, called)
		if b.ElseList != nil {
			instrument(b.ElseList, called)
		}
	}
	switch n := node.(type) {
	case *parse.ListNode:
		if n != nil {
			for _, below := range n.Nodes {
				instrument(below, called)
			}
		}
	case *parse.IfNode:
		branch(&n.BranchNode)
	case *parse.WithNode:
		branch(&n.BranchNode)
	case *parse.RangeNode:
		branch(&n.BranchNode)
		n.List.Nodes = slices.Insert(n.List.Nodes, 0, ticking())
	case *parse.TemplateNode:
		called(n.Name)
	}
}

// recursive reports whether a template can call itself, directly or through others.
func recursive(calls map[string][]string) bool {
	const open, done = 1, 2
	state := map[string]int{}
	var visit func(string) bool
	visit = func(name string) bool {
		if state[name] != 0 {
			return state[name] == open
		}
		state[name] = open
		for _, next := range calls[name] {
			if visit(next) {
				return true
			}
		}
		state[name] = done
		return false
	}
	for name := range calls {
		if visit(name) {
			return true
		}
	}
	return false
}

// step counts work and returns an error when the limit is exceeded.
func (t *templater) step(n int) error {
	if t.steps += n; t.steps > t.limits.Steps {
		return fmt.Errorf("its templates take more than %d steps: shorten their loops", t.limits.Steps)
	}
	if t.ctx.Err() != nil {
		return context.Cause(t.ctx)
	}
	return nil
}

// boundedText collects the output of a template up to a limit.
type boundedText struct {
	strings.Builder
	most      int
	total     *int
	mostTotal int
}

func (b *boundedText) count(n int) error {
	*b.total += n
	if b.Len()+n > b.most || *b.total > b.mostTotal {
		return errOutput
	}
	return nil
}

// Write implements io.Writer.
func (b *boundedText) Write(p []byte) (int, error) {
	if err := b.count(len(p)); err != nil {
		return 0, err
	}
	return b.Builder.Write(p)
}

// WriteString implements io.StringWriter.
func (b *boundedText) WriteString(s string) (int, error) {
	if err := b.count(len(s)); err != nil {
		return 0, err
	}
	return b.Builder.WriteString(s)
}
