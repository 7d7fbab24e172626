package helm

import (
	"bytes"
	"fmt"
	"strings"

	helmloader "helm.sh/helm/v4/pkg/chart/v2/loader"
	"helm.sh/helm/v4/pkg/strvals"

	"github.com/refloat-dev/refloat/internal/defect"
	"github.com/refloat-dev/refloat/internal/nested"
	"github.com/refloat-dev/refloat/manifests/source/chart"
)

// mostValues limits the size of a values file.
const mostValues = 10 << 20

// Values are the values of a release in Helm's order. Each step overrides those before it. The
// chart's own values.yaml comes first.
type Values struct {
	// Files are applied in order.
	Files []ValuesFile
	// Inline is applied after the files.
	Inline map[string]any
	// Parameters are applied next, one by one. Those with ForceString come last.
	Parameters []Parameter
	// FileParameters set a value to the content of a file. They are applied last.
	FileParameters []FileParameter
}

// ValuesFile is a values file.
type ValuesFile struct {
	Name string // for messages
	Data []byte
}

// Parameter sets one value by its path, like helm --set: a.b, a[0], a\.b.
type Parameter struct {
	Name, Value string
	// ForceString prevents the conversion of values such as 1 and true to a number or a boolean.
	ForceString bool
}

// FileParameter sets one value to a text.
type FileParameter struct {
	Name    string
	Content []byte
}

// Merge combines all values into one map. It does not change its inputs.
func (v Values) Merge() (map[string]any, error) {
	merged := map[string]any{}
	for _, f := range v.Files {
		values, err := ParseValues(f.Name, f.Data)
		if err != nil {
			return nil, err
		}
		merged = MergeValues(merged, values)
	}
	merged = MergeValues(merged, copied(v.Inline))
	for _, strings := range []bool{false, true} {
		for _, p := range v.Parameters {
			if p.ForceString != strings {
				continue
			}
			if err := p.into(merged); err != nil {
				return nil, err
			}
		}
	}
	for _, p := range v.FileParameters {
		read := func([]rune) (any, error) { return string(p.Content), nil }
		if err := guarded(p.Name, func() error { return strvals.ParseIntoFile(p.Name+"=file", merged, read) }); err != nil {
			return nil, err
		}
	}
	return merged, nil
}

// ParseValues parses a values file. Several documents are merged in order.
func ParseValues(name string, data []byte) (values map[string]any, err error) {
	if len(data) > mostValues {
		return nil, fmt.Errorf("%s: values are larger than %d bytes: %w", name, mostValues, chart.ErrLimit)
	}
	defer func() {
		if p := recover(); p != nil {
			values, err = nil, &chart.InvalidError{Message: name + ": cannot be parsed"}
		}
	}()
	values, err = helmloader.LoadValues(bytes.NewReader(data))
	if err != nil {
		return nil, chart.Invalidf("%s is not a valid values file: %s", name, yamlReason(err))
	}
	return values, nil
}

// yamlReason keeps the location in an error and removes the quoted content, which may be secret.
//
// Foreign text: the errors of go-yaml have no types.
func yamlReason(err error) string {
	text := err.Error()
	if i := strings.Index(text, "yaml: "); i >= 0 && !strings.Contains(text, "`") {
		return printable(defect.YAML(text[i:]))
	}
	return "it must contain one YAML mapping"
}

// MergeValues merges maps key by key. Later ones win. Lists are replaced as a whole.
func MergeValues(layers ...map[string]any) map[string]any {
	merged := map[string]any{}
	for _, l := range layers {
		merged = helmloader.MergeMaps(merged, l)
	}
	return merged
}

func (p Parameter) into(values map[string]any) error {
	return guarded(p.Name, func() error {
		if p.ForceString {
			return strvals.ParseIntoString(p.Name+"="+listSafe(p.Value), values)
		}
		return strvals.ParseInto(p.Name+"="+listSafe(p.Value), values)
	})
}

// listSafe escapes commas, which would start another parameter, unless the value is a list in
// braces. Escaped commas stay unchanged.
func listSafe(value string) string {
	if strings.HasPrefix(value, "{") && strings.HasSuffix(value, "}") {
		return value
	}
	return commaEscapes.Replace(value)
}

var commaEscapes = strings.NewReplacer(`\,`, `\,`, `,`, `\,`)

// guarded calls a parser of parameters. It drops the parser's error, because it contains the value.
func guarded(name string, parse func() error) (err error) {
	fault := chart.Invalidf("parameter %s cannot be set: "+
		"its name must be a path such as a.b or a[0], and must fit the type of the other values",
		printable(name))
	defer func() {
		if p := recover(); p != nil {
			err = fault
		}
	}()
	if name == "" || parse() != nil {
		return fault
	}
	return nil
}

// copied returns a deep copy with the number types that a values file would produce: integers
// become floating-point numbers, which templates print differently. Flux and Argo CD pass values in
// this form.
func copied(values map[string]any) map[string]any {
	return nested.ConvertLeaves(values, integerAsFloat).(map[string]any)
}

func integerAsFloat(v any) any {
	switch v := v.(type) {
	case int64:
		return float64(v)
	case int:
		return float64(v)
	}
	return v
}
