package render

import (
	"bytes"
	"cmp"
	"encoding/json"
	"errors"
	"iter"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"go.yaml.in/yaml/v3"

	"github.com/refloat-dev/refloat/internal/defect"
)

// parse parses and checks the structure of a document before it is decoded. It returns nil for an
// empty document.
func (r *renderer) parse(file string, d document) (*yaml.Node, error) {
	var doc yaml.Node
	if err := yaml.Unmarshal(d.text, &doc); err != nil {
		if d.json && json.Valid(d.text) {
			// The YAML parser rejects some JSON, for example if it is indented with tabs. Depth and
			// keys were checked when the file was split.
			return &yaml.Node{Kind: yaml.MappingNode, Line: 1}, nil
		}
		return nil, syntaxError(file, d, err)
	}
	if len(doc.Content) == 0 {
		return nil, nil
	}
	root := doc.Content[0]
	if root.Kind == yaml.ScalarNode && root.Tag == "!!null" {
		return nil, nil
	}
	c := checker{file: file, doc: d, expanded: map[*yaml.Node]weight{}}
	if r.lastKeyWins {
		c.twice = func(fault error) { r.warnings.addf("%v; the last one is used", fault) }
	}
	if r.flux != nil || r.forKustomize { // kustomize merges some keys, such as annotations
		c.twice = r.suspectedFaults.add
	}
	if _, err := c.check(root, 1); err != nil {
		return nil, err
	}
	return root, nil
}

var errorLine = regexp.MustCompile(`line (\d+):? ?`)

// structural matches the errors for which the parser counts lines from 0. For errors about single
// tokens it counts from 1.
var structural = regexp.MustCompile(
	`^did not find expected (key|node content|'-' indicator|',' or '[}\]]'|<document start>|<stream-start>)`,
)

// syntaxError converts the message of the parser, which counts lines from the start of the
// document.
//
// Foreign text: go-yaml has the line only in its message.
func syntaxError(file string, d document, err error) error {
	message := strings.TrimPrefix(err.Error(), "yaml: ")
	line := 0
	if m := errorLine.FindStringSubmatch(message); m != nil {
		line, _ = strconv.Atoi(m[1])
		message = strings.Replace(message, m[0], "", 1)
		if structural.MatchString(message) {
			line++
		}
	}
	if typeErr, ok := errors.AsType[*yaml.TypeError](err); ok {
		message = strings.Join(typeErr.Errors, "; ")
	}
	lines := bytes.Split(d.text, []byte("\n"))
	for _, near := range []int{line, line + 1, line - 1} {
		if near >= 1 && near <= len(lines) && bytes.HasPrefix(bytes.TrimLeft(lines[near-1], " "), []byte("\t")) {
			line, message = near, "is indented with a tab: YAML allows only spaces there"
			break
		}
	}
	line = cmp.Or(line, 1)
	if strings.Contains(message, "max depth") {
		message = "is nested too deep"
	}
	return inputErrorf(file, d.line+line-1, "is not valid YAML: %s", defect.YAML(message))
}

// weight is the size of a node after its aliases are expanded.
type weight struct {
	nodes, bytes int64
	depth        int  // levels below, including itself
	open         bool // not complete yet: an alias to this node is a cycle
}

type checker struct {
	file     string
	doc      document
	expanded map[*yaml.Node]weight
	// twice is called for duplicate keys. If it is nil, they are an error.
	twice func(fault error)
}

func (c *checker) fault(n *yaml.Node, format string, args ...any) error {
	return inputErrorf(c.file, c.doc.at(n), format, args...)
}

// check computes the size of a node as if its aliases were expanded. It computes the size of each
// anchor only once.
func (c *checker) check(n *yaml.Node, depth int) (weight, error) {
	if depth > maxDepth {
		return weight{}, c.fault(n, "is nested deeper than %d levels", maxDepth)
	}
	if n.Kind == yaml.AliasNode {
		return c.alias(n, depth)
	}
	if n.Anchor != "" {
		c.expanded[n] = weight{open: true}
	}
	if n.Kind == yaml.ScalarNode && n.Style&yaml.TaggedStyle != 0 && n.Decode(new(any)) != nil {
		return weight{}, c.fault(n, "has a value that does not match its tag %s", short(n.Tag))
	}
	sum := weight{nodes: 1, bytes: int64(len(n.Value)), depth: 1}
	if n.Kind == yaml.MappingNode {
		if err := c.keys(n); err != nil {
			return weight{}, err
		}
	}
	for _, child := range n.Content {
		w, err := c.check(child, depth+1)
		if err != nil {
			return weight{}, err
		}
		sum.nodes += w.nodes
		sum.bytes += w.bytes
		sum.depth = max(sum.depth, 1+w.depth)
		if sum.nodes > maxNodes || sum.bytes > 2*maxFileBytes {
			return weight{}, c.fault(child, "has more than %d values or %d bytes after its aliases are expanded",
				maxNodes, 2*maxFileBytes)
		}
	}
	if n.Anchor != "" {
		c.expanded[n] = sum
	}
	return sum, nil
}

func (c *checker) alias(n *yaml.Node, depth int) (weight, error) {
	w, known := c.expanded[n.Alias]
	switch {
	case !known:
		return c.check(n.Alias, depth+1)
	case w.open:
		return weight{}, c.fault(n, "alias *%s contains itself", n.Value)
	case depth+w.depth > maxDepth:
		return weight{}, c.fault(n, "is nested deeper than %d levels", maxDepth)
	}
	return w, nil
}

// keys returns an error for duplicate keys, because parsers silently use the last one.
func (c *checker) keys(n *yaml.Node) error {
	seen := make(map[string]int, len(n.Content)/2)
	for key, value := range pairs(n) {
		if to := resolved(key); to != key && to.Kind == yaml.ScalarNode {
			*key = yaml.Node{Kind: to.Kind, Tag: to.Tag, Style: to.Style, Value: to.Value, Line: key.Line}
		}
		if key.Kind == yaml.MappingNode && n.Style&yaml.FlowStyle != 0 {
			return c.fault(key, "has a key that is not a plain value: if {{ … }} is a Helm template, use the directory of its chart")
		}
		if key.Kind != yaml.ScalarNode {
			return c.fault(key, "has a key that is not a plain value")
		}
		if key.ShortTag() == "!!null" {
			return c.fault(key, "has an empty key, or null or ~ as a key: write a name before the colon, and quote null and ~")
		}
		if key.ShortTag() == "!!merge" && !mergeable(value) {
			return c.fault(key, "merges (<<) a value that is not a mapping")
		}
		if first, twice := seen[key.Value]; twice {
			fix := "remove one"
			if key.Value == "apiVersion" && key.Column == 1 {
				fix = "if another object begins here, put a line with --- before it"
			}
			fault := c.fault(key, "has the key %q twice, first on line %d: %s", key.Value, c.doc.line+first-1, fix)
			if c.twice == nil {
				return fault
			}
			c.twice(fault)
		}
		seen[key.Value] = key.Line
	}
	return nil
}

// mergeable reports whether a node is a mapping or a list of mappings.
func mergeable(n *yaml.Node) bool {
	n = resolved(n)
	if n.Kind == yaml.SequenceNode {
		return !slices.ContainsFunc(n.Content, func(child *yaml.Node) bool { return resolved(child).Kind != yaml.MappingNode })
	}
	return n.Kind == yaml.MappingNode
}

// field returns the value of a key in a mapping, or nil.
func field(n *yaml.Node, name string) *yaml.Node {
	if n == nil || n.Kind != yaml.MappingNode {
		return nil
	}
	for key, value := range pairs(n) {
		if key.Value == name {
			return resolved(value)
		}
	}
	return nil
}

// scalar returns the text of a key in a mapping; "" if it is missing.
func scalar(n *yaml.Node, name string) string {
	if value := field(n, name); value != nil {
		return value.Value
	}
	return ""
}

// resolved follows an alias.
func resolved(n *yaml.Node) *yaml.Node {
	if n != nil && n.Kind == yaml.AliasNode {
		return n.Alias
	}
	return n
}

// pairs yields the keys and values of a mapping, including those that are added meanwhile.
func pairs(n *yaml.Node) iter.Seq2[*yaml.Node, *yaml.Node] {
	return func(yield func(key, value *yaml.Node) bool) {
		for i := 1; i < len(n.Content); i += 2 {
			if !yield(n.Content[i-1], n.Content[i]) {
				return
			}
		}
	}
}
