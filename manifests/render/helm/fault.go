package helm

import (
	"regexp"
	"strconv"
	"strings"

	helmchart "helm.sh/helm/v4/pkg/chart/v2"

	"github.com/refloat-dev/refloat/manifests/source/chart"
)

// position matches a template and a line in messages of the engine.
var position = regexp.MustCompile(`([^\s:()"]+/templates/[^\s:()"]+):(\d+)(?::\d+)?`)

var (
	// marked matches the text of fail and required, which the engine marks.
	marked = regexp.MustCompile(`(?s)HELM_ERR_START(.*?)HELM_ERR_END`)
	// calling matches the text that the engine adds to the message of a failed function.
	calling = regexp.MustCompile(`(?s)error calling (\w+): `)
)

const (
	// recursion ends the engine's error for a template that includes itself a thousand times. That
	// error has no type.
	recursion = "unable to execute template"
	tooDeep   = "templates include each other too deeply"
)

// failed converts an error of the engine to one with a file and a line. It uses the innermost
// location, because that is where the author has to look.
//
// Foreign text: Helm's engine flattens the errors of text/template into a message.
func (j *job) failed(c *helmchart.Chart, err error) error {
	text := err.Error()
	const most = 64 << 10 // recursion creates messages of unlimited length
	if len(text) > most {
		text = strings.ToValidUTF8(text[:most], "")
	}
	fault := &TemplateError{Chart: j.Chart.String(), Message: printable(core(text)), Syntax: strings.HasPrefix(text, "parse error")}
	if strings.HasSuffix(err.Error(), recursion) {
		fault.Message, fault.cause = tooDeep+": "+chart.ErrLimit.Error(), chart.ErrLimit
	}
	for name := range durations() {
		if strings.Contains(text, `function "`+name+`" not defined`) {
			fault.Message += ": it needs Helm 4.3, and the Flux or Argo CD in the manifests has an older one"
		}
	}
	places := position.FindAllStringSubmatch(text, -1)
	if len(places) == 0 {
		return fault
	}
	// The engine lists the outermost location first.
	last := places[len(places)-1]
	fault.File = j.where(last[1])
	fault.Line, _ = strconv.Atoi(last[2])
	if outer := places[0]; outer[1] != last[1] {
		fault.Message += " (from " + j.where(outer[1]) + ":" + outer[2] + ")"
	}
	if c.Metadata.Deprecated {
		fault.Message += "; the chart is deprecated"
	}
	return fault
}

// core returns the actual problem without the call path.
//
// Foreign text: the call path is in the format of Helm's engine and text/template.
func core(text string) string {
	if m := marked.FindStringSubmatch(text); m != nil {
		return strings.TrimSpace(m[1])
	}
	lines := strings.Split(strings.TrimSpace(text), "\n")
	message := strings.TrimSpace(lines[len(lines)-1])
	if places := position.FindAllStringIndex(message, -1); len(places) > 0 {
		rest := strings.TrimLeft(message[places[len(places)-1][1]:], ":) ")
		if rest != "" {
			message = rest
		}
	}
	if m := calling.FindAllStringIndex(message, -1); len(m) > 0 {
		message = message[m[len(m)-1][0]:]
	}
	return message
}
