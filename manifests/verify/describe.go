package verify

import (
	"encoding/json"
	"fmt"
	"strings"

	"github.com/refloat-dev/refloat/internal/text"
)

// pathOf returns a field path in the usual notation.
func pathOf(path []string) string {
	var b strings.Builder
	for _, p := range path {
		switch {
		case strings.HasPrefix(p, "["):
			b.WriteString(p)
		case strings.ContainsAny(p, "./[]"):
			fmt.Fprintf(&b, "[%q]", p)
		default:
			if b.Len() > 0 {
				b.WriteByte('.')
			}
			b.WriteString(p)
		}
	}
	return b.String()
}

// maxValue limits a value in a finding, in bytes.
const maxValue = 120

// describe describes the differences of an object. It omits values if secret is true.
func describe(found []difference, secret bool) string {
	parts := make([]string, 0, len(found))
	for _, f := range found[:min(len(found), maxDifferences)] {
		parts = append(parts, f.describe(secret)+f.by())
	}
	text := strings.Join(parts, "; ")
	if len(found) >= maxDifferences {
		text += "; perhaps more"
	}
	return text
}

func (f difference) describe(secret bool) string {
	path := pathOf(f.path)
	secret = secret || f.hidden
	switch {
	case secret && f.haveAbsent:
		return path + " is missing"
	case secret && f.wantAbsent:
		return path + " is not in the repository"
	case secret:
		return path + " differs (value not shown)"
	case f.haveAbsent:
		return fmt.Sprintf("%s: rendered %s, live nothing", path, short(f.want))
	case f.wantAbsent:
		return fmt.Sprintf("%s: rendered nothing, live %s", path, short(f.have))
	}
	return fmt.Sprintf("%s: rendered %s, live %s", path, short(f.want), short(f.have))
}

// by returns who set the value, if this is recorded.
func (f difference) by() string {
	switch {
	case f.manager == "":
		return ""
	case f.time.IsZero():
		return " (set by " + f.manager + ")"
	}
	return " (set by " + f.manager + " at " + text.Timestamp(f.time) + ")"
}

// changes returns the differences as structured data.
func changes(found []difference, secret bool) []Change {
	out := make([]Change, 0, len(found))
	for _, f := range found {
		c := Change{Path: pathOf(f.path), Manager: f.manager, Time: f.time, Addition: f.addition}
		told := !secret && !f.hidden
		if told && !f.wantAbsent {
			c.Rendered = short(f.want)
		}
		if told && !f.haveAbsent {
			c.Live = short(f.have)
		}
		out = append(out, c)
	}
	return out
}

func short(v any) string {
	b, err := json.Marshal(v)
	if err != nil {
		return "a value that cannot be shown"
	}
	return text.Shorten(string(b), maxValue)
}
