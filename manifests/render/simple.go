package render

import (
	"regexp"
	"slices"
	"strconv"
	"strings"

	"go.yaml.in/yaml/v3"
)

// oldBooleans are booleans for kubectl, which reads YAML 1.1, and text for kustomize.
var oldBooleans = []string{"y", "n", "yes", "no", "on", "off"}

// bareTag matches what could be the tag "!". It makes a number text for kubectl, and leaves no trace in a node.
var bareTag = regexp.MustCompile(`!([^\w(=]|$)`)

// simpleDocument converts a mapping that all tools read alike, so that it need not be parsed again.
func simpleDocument(d document) (content map[string]any, ok bool) {
	if d.json || bareTag.Match(d.text) {
		return nil, false
	}
	value, ok := simpleValue(d.root)
	content, isMapping := value.(map[string]any)
	return content, ok && isMapping
}

// simpleValue returns false if a node has anything but text, decimal integers, true, false and null, or a key twice.
func simpleValue(n *yaml.Node) (value any, ok bool) {
	switch {
	case n.Style&yaml.TaggedStyle != 0:
		return nil, false
	case n.Kind == yaml.MappingNode:
		fields := make(map[string]any, len(n.Content)/2)
		for key, child := range pairs(n) {
			name, ok := simpleValue(key)
			if ok {
				fields[key.Value], ok = simpleValue(child)
			}
			if !ok || name != key.Value {
				return nil, false
			}
		}
		return fields, len(fields) == len(n.Content)/2
	case n.Kind == yaml.SequenceNode:
		items := make([]any, len(n.Content))
		for i, child := range n.Content {
			if items[i], ok = simpleValue(child); !ok {
				return nil, false
			}
		}
		return items, true
	case n.Tag == "!!str":
		isWord := n.Style == 0 && len(n.Value) <= len("yes")
		return n.Value, !isWord || !slices.Contains(oldBooleans, strings.ToLower(n.Value))
	case n.Tag == "!!int":
		number, _ := strconv.ParseInt(n.Value, 10, 64)
		return number, strconv.FormatInt(number, 10) == n.Value
	case n.Tag == "!!bool":
		return strings.EqualFold(n.Value, "true"), true
	}
	return nil, n.Tag == "!!null"
}
