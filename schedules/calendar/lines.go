package calendar

import (
	"bytes"
	"fmt"
	"strings"

	ics "github.com/arran4/golang-ical"
	"k8s.io/apimachinery/pkg/util/sets"
)

// property is one content line of an event.
type property struct {
	name, value string
	params      map[string][]string
}

func (p property) param(name string) string {
	if values := p.params[name]; len(values) > 0 {
		return values[0]
	}
	return ""
}

type component struct {
	line       int
	properties []property
}

// wanted are the properties that are parsed. All others are skipped.
var wanted = sets.New(
	"UID", "SUMMARY", "DTSTART", "DTEND", "DURATION", "RRULE", "EXRULE",
	"RDATE", "EXDATE", "STATUS", "TRANSP", "RECURRENCE-ID",
)

// reader finds the events of a file. It tracks nesting itself, because the library does not limit
// the depth and does not report the line of an error.
type reader struct {
	open   []string
	begun  []int
	events []component
	seen   bool
}

func readEvents(data []byte) ([]component, error) {
	var r reader
	data = bytes.TrimPrefix(data, []byte("\xef\xbb\xbf"))
	for number := 1; len(data) > 0; {
		line, rest, lines := unfold(data)
		data = rest
		if len(line) > 0 {
			if err := r.read(number, line); err != nil {
				return nil, fmt.Errorf("calendar line %d %w", number, err)
			}
		}
		number += lines
	}
	if !r.seen {
		return nil, fmt.Errorf("calendar has no BEGIN:VCALENDAR; want an iCalendar (.ics) file")
	}
	if n := len(r.open); n > 0 {
		return nil, fmt.Errorf("calendar line %d begins %s, which never ends; the file is incomplete", r.begun[n-1], r.open[n-1])
	}
	return r.events, nil
}

// unfold removes one content line from the data and counts its physical lines. A line continues
// when the next one starts with white space.
func unfold(data []byte) (line string, rest []byte, lines int) {
	var whole []byte
	for {
		part, after, _ := bytes.Cut(data, []byte("\n"))
		whole = append(whole, bytes.TrimSuffix(part, []byte("\r"))...)
		lines++
		data = after
		if len(data) == 0 || data[0] != ' ' && data[0] != '\t' {
			return string(whole), data, lines
		}
		data = data[1:]
	}
}

func (r *reader) read(number int, line string) error {
	end := strings.IndexAny(line, ":;")
	if end < 0 || !isName(line[:end]) {
		return fmt.Errorf("is %s; want NAME:value", quote(line))
	}
	name := strings.ToUpper(line[:end])
	switch value := strings.ToUpper(strings.TrimSpace(line[end+1:])); {
	case name == "BEGIN":
		return r.begin(number, value)
	case name == "END":
		return r.end(value)
	case len(r.open) == 0:
		return fmt.Errorf("is %s outside of BEGIN:VCALENDAR and END:VCALENDAR", quote(line))
	}
	if !r.inEvent() || !wanted.Has(name) {
		return nil
	}
	if len(line) > maxLine {
		return fmt.Errorf("is a %s of %d bytes; at most %d are allowed", name, len(line), maxLine)
	}
	p, err := parseProperty(name + line[end:])
	if err != nil {
		return err
	}
	p.name = name
	e := &r.events[len(r.events)-1]
	e.properties = append(e.properties, p)
	return nil
}

// isName reports whether a text is a valid name of a property or a component.
func isName(text string) bool {
	const letters = "ABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789-"
	return text != "" && len(text) <= maxName && strings.Trim(strings.ToUpper(text), letters) == ""
}

func (r *reader) inEvent() bool { return len(r.open) == 2 && r.open[1] == "VEVENT" }

func (r *reader) begin(number int, name string) error {
	switch {
	case (len(r.open) == 0) != (name == "VCALENDAR"):
		return fmt.Errorf("begins %s; the outermost component must be VCALENDAR, and no other", quote(name))
	case !isName(name):
		return fmt.Errorf("begins %s, which is not the name of a component", quote(name))
	case len(r.open) >= maxDepth:
		return fmt.Errorf("begins component %d within another; at most %d are allowed", len(r.open)+1, maxDepth)
	}
	r.seen = true
	r.open, r.begun = append(r.open, name), append(r.begun, number)
	if r.inEvent() {
		if len(r.events) == maxEvents {
			return fmt.Errorf("begins event %d; at most %d are allowed", maxEvents+1, maxEvents)
		}
		r.events = append(r.events, component{line: number})
	}
	return nil
}

func (r *reader) end(name string) error {
	last := len(r.open) - 1
	if last < 0 || r.open[last] != name {
		return fmt.Errorf("ends %s, which is not the current component", quote(name))
	}
	r.open, r.begun = r.open[:last], r.begun[:last]
	return nil
}

// parseProperty parses a content line with the library.
func parseProperty(line string) (p property, err error) {
	defer func() {
		if r := recover(); r != nil {
			p, err = property{}, fmt.Errorf("is %s, which cannot be read: %s", quote(line), quote(fmt.Sprint(r)))
		}
	}()
	base, err := ics.ParseProperty(ics.ContentLine(line))
	if err != nil {
		return property{}, fmt.Errorf("is %s, which cannot be read: %s", quote(line), quote(err.Error()))
	}
	if base == nil {
		return property{}, fmt.Errorf("is %s; want NAME:value", quote(line))
	}
	p = property{value: base.Value, params: map[string][]string{}}
	for name, values := range base.ICalParameters {
		p.params[strings.ToUpper(name)] = values
	}
	return p, nil
}
