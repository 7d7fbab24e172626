package helm

import (
	"bytes"
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"github.com/santhosh-tekuri/jsonschema/v6"
	"github.com/santhosh-tekuri/jsonschema/v6/kind"
	helmchart "helm.sh/helm/v4/pkg/chart/v2"

	"github.com/refloat-dev/refloat/internal/defect"
	"github.com/refloat-dev/refloat/internal/text"
)

// shownFaults limits how many faults of values are listed.
const shownFaults = 10

// checkValues checks values against the schemas of a chart and its subcharts. Helm's own check
// would follow references in a schema to local files and to the network. Here such a reference
// allows everything and causes a warning.
func checkValues(c *helmchart.Chart, values map[string]any, warn func(string)) []string {
	var faults []string
	if c.Schema != nil {
		for _, f := range validate(c, values, warn) {
			faults = append(faults, c.Name()+": "+f)
		}
	}
	for _, sub := range c.Dependencies() {
		switch v := values[sub.Name()].(type) {
		case nil:
		case map[string]any:
			faults = append(faults, checkValues(sub, v, warn)...)
		default:
			faults = append(faults, fmt.Sprintf("%s: %s must be a mapping: it contains the values of that subchart", c.Name(), sub.Name()))
		}
	}
	return faults
}

func validate(c *helmchart.Chart, values map[string]any, warn func(string)) (faults []string) {
	broken := func(what any) []string {
		return []string{"its values.schema.json is not valid: " + printable(fmt.Sprint(what))}
	}
	defer func() {
		if p := recover(); p != nil {
			faults = broken(defect.Words(p))
		}
	}()
	document, err := jsonschema.UnmarshalJSON(bytes.NewReader(c.Schema))
	if err != nil {
		return broken(err)
	}
	compiler := jsonschema.NewCompiler()
	partial := false
	compiler.UseLoader(elsewhere(func(address string) {
		partial = true
		if file, relative := strings.CutPrefix(address, "chart:///"); relative {
			warn(fmt.Sprintf("chart %s: Helm cannot load the relative reference %s in values.schema.json, so Flux and Argo CD fail; "+
				"inline it", c.Name(), printable(file)))
		}
		warn(fmt.Sprintf("chart %s: its values.schema.json refers to %s, which is not read: "+
			"some values are not checked, and Helm 4.3.3 or later refuses the chart", c.Name(), printable(address)))
	}))
	const here = "chart:///values.schema.json"
	if err := compiler.AddResource(here, document); err != nil {
		return broken(err)
	}
	schema, err := compiler.Compile(here)
	if partial && (err != nil || negations.Match(c.Schema)) {
		return nil // a reference points into the other file, or what it allows may be refused
	}
	if err != nil {
		return broken(err)
	}
	var invalid *jsonschema.ValidationError
	if err = schema.Validate(values); errors.As(err, &invalid) {
		return listed(invalid)
	}
	return nil
}

// negations matches the keywords with which a schema that allows more can refuse more.
var negations = regexp.MustCompile(`"(oneOf|not|if|unevaluatedProperties)"`)

// elsewhere replaces every external reference by a schema that allows everything.
type elsewhere func(address string)

// Load implements jsonschema.URLLoader.
func (e elsewhere) Load(address string) (any, error) {
	e(address)
	return true, nil
}

// listed converts the tree of causes to sentences. They contain no values.
func listed(e *jsonschema.ValidationError) []string {
	var faults []string
	var visit func(e *jsonschema.ValidationError)
	visit = func(e *jsonschema.ValidationError) {
		if len(e.Causes) == 0 {
			faults = append(faults, strings.Join(slices.Insert(slices.Clone(e.InstanceLocation), 0, "values"), ".")+" "+fault(e.ErrorKind))
		}
		for _, cause := range e.Causes {
			visit(cause)
		}
	}
	visit(e)
	faults = text.Distinct(faults)
	return text.First(faults, shownFaults)
}

// article adds the article to JSON types.
func article(types ...string) string {
	named := make([]string, len(types))
	for i, name := range types {
		named[i] = "a " + name
		if text.HasAnyPrefix(name, "integer", "array", "object") {
			named[i] = "an " + name
		}
	}
	return strings.Join(named, " or ")
}

func fault(k jsonschema.ErrorKind) string {
	switch k := k.(type) {
	case *kind.Type:
		return "is " + article(k.Got) + ", not " + article(k.Want...)
	case *kind.Required:
		return "requires " + strings.Join(k.Missing, ", ")
	case *kind.AdditionalProperties:
		return "has unknown fields: " + printable(strings.Join(k.Properties, ", "))
	case *kind.Enum:
		return printable(fmt.Sprintf("must be one of %v", k.Want))
	case *kind.Pattern:
		return "does not match the pattern " + printable(k.Want)
	case *kind.Format:
		return "is not a valid " + printable(k.Want)
	case *kind.FalseSchema:
		return "is not allowed"
	}
	return "does not satisfy " + strings.Join(k.KeywordPath(), "/")
}
