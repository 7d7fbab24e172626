package verify

import (
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"path"
	"regexp"
	"slices"
	"strings"

	"sigs.k8s.io/yaml"

	"github.com/refloat-dev/refloat/internal/sortedmap"
	"github.com/refloat-dev/refloat/manifests"
)

// Allowance is a difference that a user allows. An unset field matches everything.
type Allowance struct {
	// Reason is shown with each difference that the rule allows.
	Reason string `json:"reason"`
	Group  string `json:"group,omitempty"`
	Kind   string `json:"kind,omitempty"`
	// Namespace and Name can contain * and ?.
	Namespace string `json:"namespace,omitempty"`
	Name      string `json:"name,omitempty"`
	// Fields are paths as Refloat prints them, with [*] for any index. Without fields, the
	// object may differ in any way, or be missing.
	Fields []string `json:"fields,omitempty"`
	// Clusters are the names of the clusters that may differ.
	Clusters []string `json:"clusters,omitempty"`
}

// Allowances are rules in the order of their file.
type Allowances []Allowance

// ParseAllowances reads a YAML list of rules.
func ParseAllowances(text []byte) (Allowances, error) {
	if secondDocument.Match(text) {
		return nil, errors.New(`the file has several YAML documents; remove "---" to make them one list`)
	}
	encoded, err := yaml.YAMLToJSONStrict(text)
	if err != nil {
		return nil, err
	}
	var entries []map[string]json.RawMessage
	if json.Unmarshal(encoded, &entries) != nil {
		return nil, errors.New(`not a list of allowed differences; start each entry with "- reason: TEXT"`)
	}
	all := make(Allowances, len(entries))
	for i, entry := range entries {
		if err := all[i].read(entry); err != nil {
			return nil, fmt.Errorf("entry %d: %w", i+1, err)
		}
	}
	return all, nil
}

// secondDocument matches a separator between two lists. The decoder would read only the
// first document.
var secondDocument = regexp.MustCompile(`(?ms)^[ \t]*- .*^---\s.*^[ \t]*- `)

// read fills in a rule. It refuses empty values, because they would match everything.
func (a *Allowance) read(entry map[string]json.RawMessage) error {
	into := map[string]any{
		"reason": &a.Reason, "group": &a.Group, "kind": &a.Kind, "namespace": &a.Namespace, "name": &a.Name,
		"fields": &a.Fields, "clusters": &a.Clusters,
	}
	for key, raw := range sortedmap.All(entry) {
		_, list := into[key].(*[]string)
		switch value := string(raw); {
		case into[key] == nil:
			return fmt.Errorf("unknown field %q; use %s", key, strings.Join(slices.Sorted(maps.Keys(into)), ", "))
		case key != "reason" && slices.Contains([]string{"null", "[]", `""`}, value):
			return fmt.Errorf("%s is empty; set it, or remove it to match everything", key)
		case json.Unmarshal(raw, into[key]) == nil:
		case list:
			return fmt.Errorf("%s must be a list of strings", key)
		default:
			return fmt.Errorf("%s must be a string; put it in quotes", key)
		}
	}
	return a.check()
}

func (a Allowance) check() error {
	switch {
	case strings.TrimSpace(a.Reason) == "":
		return errors.New("reason is required")
	case a.Group+a.Kind+a.Namespace+a.Name == "" && len(a.Fields) == 0:
		return errors.New("set at least one of group, kind, namespace, name and fields")
	case slices.Contains(a.Fields, ""):
		return errors.New("fields has an empty path")
	case strings.Contains(a.Kind, "."):
		kind, group, _ := strings.Cut(a.Kind, ".")
		return fmt.Errorf("kind %q contains a group; use kind: %s and group: %s", a.Kind, kind, group)
	}
	for _, pattern := range []string{a.Namespace, a.Name} {
		if _, err := path.Match(pattern, ""); err != nil {
			return fmt.Errorf("%q is not a valid pattern", pattern)
		}
	}
	return nil
}

// For returns the rules that apply to a cluster.
func (all Allowances) For(cluster string) Allowances {
	return slices.DeleteFunc(slices.Clone(all), func(a Allowance) bool {
		return len(a.Clusters) > 0 && !slices.Contains(a.Clusters, cluster)
	})
}

// Reason returns why a field of an object may differ, or an empty string if it may not. An empty
// field stands for the whole object.
func (all Allowances) Reason(id manifests.ID, field string) string {
	for _, a := range all {
		selects := manifests.Pattern{Group: a.Group, Kind: a.Kind, Namespace: a.Namespace, Name: a.Name}.Matches(id)
		if selects && (len(a.Fields) == 0 || slices.ContainsFunc(a.Fields, func(f string) bool { return below(field, f) })) {
			return a.Reason
		}
	}
	return ""
}

var listIndex = regexp.MustCompile(`^\[[0-9]+\]`)

// below reports whether a field is at or below a pattern.
func below(field, pattern string) bool {
	for i, part := range strings.Split(pattern, "[*]") {
		if i > 0 {
			index := listIndex.FindString(field)
			if index == "" {
				return false
			}
			field = field[len(index):]
		}
		var ok bool
		if field, ok = strings.CutPrefix(field, part); !ok {
			return false
		}
	}
	return field == "" || field[0] == '.' || field[0] == '['
}
