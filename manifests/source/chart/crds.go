package chart

import (
	"bytes"
	"regexp"
	"strings"

	"github.com/refloat-dev/refloat/internal/text"
)

// crdName matches the name of a CRD, which is its plural and its API group.
var crdName = regexp.MustCompile(`(?m)^ {2,4}name: ["']?([a-z0-9]+(?:\.[a-z0-9-]+){2,})["']?\s*$`)

// CRDs returns the names of the CRDs that are written in the chart, without rendering it. Values may
// still disable them. With skipDirectory, only templates count.
//
// more is true if the chart may install others: it has a CRD with a template as its name, or a role
// with which an operator can register its own.
func (c *Chart) CRDs(skipDirectory bool) (names []string, more bool) {
	for _, f := range c.Files {
		if !f.IsTemplate() && (skipDirectory || !strings.Contains("/"+f.Name, "/crds/")) {
			continue
		}
		more = more || bytes.Contains(f.Data, []byte("customresourcedefinitions"))
		for document := range bytes.SplitSeq(f.Data, []byte("\n---")) {
			if !bytes.Contains(document, []byte("kind: CustomResourceDefinition")) {
				continue
			}
			if name := crdName.FindSubmatch(document); name != nil {
				names = append(names, string(name[1]))
			} else {
				more = true
			}
		}
	}
	return text.Distinct(names), more
}
