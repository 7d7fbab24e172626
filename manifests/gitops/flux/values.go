package flux

import (
	"cmp"
	"errors"
	"fmt"
	"regexp"
	"strings"

	"helm.sh/helm/v4/pkg/strvals"
	"sigs.k8s.io/yaml"

	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/redact"
	"github.com/refloat-dev/refloat/manifests/render/helm"
)

type valuesReference struct {
	Kind       string `json:"kind"`
	Name       string `json:"name"`
	ValuesKey  string `json:"valuesKey"`
	TargetPath string `json:"targetPath"`
	Optional   bool   `json:"optional"`
	Literal    bool   `json:"literal"`
}

const (
	maxValuesBytes = 4 << 20
	maxPath        = 4 << 10
	// maxIndexes limits the list indexes in a path and its value. Each may create a list of 65,536
	// entries.
	maxIndexes = 20
)

// values returns the values of a release. Those of spec.valuesFrom come first, in order, and
// spec.values overrides them. As in Flux, a targetPath still wins where it writes into a mapping or
// list that only spec.values has, because the merged values share those with spec.values.
func (r *reader) values(spec helmReleaseSpec, unknown map[manifests.ID]bool) (map[string]any, error) {
	merged := map[string]any{}
	inline, err := helm.Values{Inline: spec.Values}.Merge() // a copy in which all numbers are float64
	if err != nil {
		return nil, err
	}
	for i, from := range spec.ValuesFrom {
		field := fmt.Sprintf("spec.valuesFrom[%d]", i)
		data, err := r.data(field, from.Kind, from.Name, from.Optional)
		key := cmp.Or(from.ValuesKey, "values.yaml")
		if waiting, ok := errors.AsType[*NotYetError](err); ok && unknown[waiting.Needs] {
			data = map[string][]byte{key: []byte(manifests.Encrypted)}
			if from.TargetPath == "" { // a single value, such as a password, does not decide which objects there are
				r.goesWithout(waiting.Needs, "the chart was rendered without the values in %s")
			}
		} else if err != nil {
			return nil, err
		}
		text, ok := data[key]
		unread := r.closed && string(text) == manifests.Encrypted
		r.incomplete = r.incomplete || unread
		if from.Kind == "Secret" {
			r.redact = append(r.redact, redact.In(text)...)
		}
		switch {
		case !ok && from.Optional, unread && from.TargetPath == "":
			continue
		case !ok:
			return nil, r.faultf(field, "names %s %s, which has no key %q", from.Kind, from.Name, key)
		case len(text) > maxValuesBytes:
			return nil, r.faultf(field, "names %s %s, whose key %q is larger than %d bytes", from.Kind, from.Name, key, maxValuesBytes)
		}
		if from.TargetPath != "" {
			if !r.InlineValuesWin {
				merged = helm.MergeValues(merged, inline)
			}
			if err := setPath(merged, from.TargetPath, string(text), from.Literal); err != nil {
				return nil, r.faultf(field+".targetPath", "%w", err)
			}
			continue
		}
		var values map[string]any
		if err := yaml.Unmarshal(text, &values); err != nil {
			// The message of the parser could contain a secret.
			return nil, r.faultf(field, "names %s %s, whose key %q is not a YAML mapping", from.Kind, from.Name, key)
		}
		merged = helm.MergeValues(merged, values)
	}
	return helm.MergeValues(merged, inline), nil
}

// setPath sets one value as Flux does. The parser of helm --set reads the path and the value: a
// comma starts another value, braces make a list, and a quoted value stays text. A literal value is
// not parsed.
func setPath(values map[string]any, path, text string, literal bool) (err error) {
	// The message of the parser would contain the value.
	fault := errors.New("does not fit the value: write the path as a.b or a[0], or set literal if the value contains , { or =; " +
		"Flux will fail too")
	switch {
	case len(path) > maxPath, strings.Count(path, "[") > maxIndexes, strings.Count(path+text, "[") > maxIndexes && !literal:
		return fmt.Errorf("is longer than %d characters, or sets more than %d list entries", maxPath, maxIndexes)
	case strings.Contains(path, "="), strings.Count(path, "[") != strings.Count(path, "]"): // the parser would ignore it
		return fault
	}
	defer func() {
		if recover() != nil {
			err = fault
		}
	}()
	switch quoted := inQuotes(text); {
	case literal:
		err = strvals.ParseIntoString(path+"="+syntax.ReplaceAllString(text, `\$0`), values)
	case quoted:
		err = strvals.ParseIntoString(path+"="+strings.Trim(text, `'"`), values)
	default:
		err = strvals.ParseInto(path+"="+text, values)
	}
	if err != nil {
		return fault
	}
	return nil
}

// syntax matches the characters that have a meaning in a value of helm --set.
var syntax = regexp.MustCompile(`[\\,{]`)

func inQuotes(text string) bool {
	for _, quote := range []string{"'", `"`} {
		if strings.HasPrefix(text, quote) && strings.HasSuffix(text, quote) {
			return true
		}
	}
	return false
}
