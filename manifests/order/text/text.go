// Package text prints a graph in columns, wave by wave. It shows each object with its place in
// the repository and each edge with its reason.
package text

import (
	"bufio"
	"fmt"
	"io"
	"slices"
	"strings"

	words "github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/kinds/builtin"
	"github.com/refloat-dev/refloat/manifests/order"
)

// alike is the number of dependencies that are printed for the same kind and reason.
const alike = 3

// widest limits the padding of a column, so that one long name does not move the others off the
// screen.
const widest = 72

// Write prints the view. It groups objects of a wave that have the same kind and the same
// dependencies. Many dependencies of one kind with the same reason are shortened.
func Write(w io.Writer, v order.View) error {
	p := printer{w: bufio.NewWriter(w)}
	p.line("%s. Each object is applied after the objects listed below it.\n", total(v))
	p.units(v)
	for _, wave := range v.Waves {
		p.wave(wave)
	}
	for _, b := range v.Barriers {
		p.barrier(b)
	}
	p.warnings(v)
	return p.w.Flush()
}

// Brief prints one line for each wave, with the kinds of its objects.
func Brief(w io.Writer, v order.View) error {
	p := printer{w: bufio.NewWriter(w)}
	for _, wave := range v.Waves {
		p.line("%s", waveLine(wave))
	}
	for _, u := range v.Units {
		if u.Input.Name != "" {
			p.line("%s is left to Flux (needs %s)", u.Name, name(u.Input))
		}
	}
	if len(v.LeftOut) > 0 {
		p.line("Not applied: %s", words.Count(len(v.LeftOut), "object"))
	}
	p.warnings(v)
	p.line("%s. For each object and what it waits for, add -v.", total(v))
	return p.w.Flush()
}

// waveLine names as many kinds of a wave as fit in a line.
func waveLine(w order.WaveView) (line string) {
	var kinds []string
	for _, same := range words.Group(w.Objects, func(o order.ObjectView) string { return o.Kind }) {
		kinds = append(kinds, fmt.Sprintf("%s (%d)", same[0].Kind, len(same)))
	}
	for shown := len(kinds); shown > 0; shown-- {
		line = fmt.Sprintf("Wave %-2d  %s", w.Number, words.List(kinds, shown, ", "))
		if len(line) <= words.Columns {
			break
		}
	}
	return line
}

func (p *printer) warnings(v order.View) {
	if len(v.Warnings) > 0 {
		p.line("Warnings")
		for _, text := range v.Warnings {
			p.line("  - %s", text)
		}
	}
}

type printer struct {
	w *bufio.Writer
}

// line removes trailing spaces, which padding adds. The buffered writer keeps errors until
// Flush.
func (p *printer) line(format string, args ...any) {
	s := fmt.Sprintf(format, args...)
	_, _ = p.w.WriteString(strings.TrimRight(s, " ") + "\n")
}

func total(v order.View) string {
	objects := 0
	for _, w := range v.Waves {
		objects += len(w.Objects)
	}
	return words.Count(objects, "object") + " in " + words.Count(len(v.Waves), "wave")
}

// units prints the units if some are declared by objects or have dependencies.
func (p *printer) units(v order.View) {
	declared := slices.ContainsFunc(v.Units, func(u order.UnitView) bool { return u.Definition != nil || len(u.After) > 0 })
	if declared {
		p.line("Units")
		width := columnWidth(v.Units, func(u order.UnitView) string { return u.Name })
		for _, u := range v.Units {
			content := words.Count(u.Objects, "object")
			if u.Input.Name != "" {
				content = "left to Flux (needs " + name(u.Input) + ")"
			}
			p.line("  %-*s  %s  %s", width, u.Name, content, u.Origin)
			for _, d := range u.After {
				p.line("    after %s  %s", d.Unit, d.Reason)
			}
		}
		p.line("")
	}
	if len(v.LeftOut) > 0 {
		p.line("Not applied")
		for _, o := range v.LeftOut {
			p.line("  skipped: %s  %s", name(o.ID), o.Origin) // so that the line cannot be taken for one of a wave
		}
		p.line("")
	}
}

func (p *printer) wave(w order.WaveView) {
	p.line("Wave %d (%s)", w.Number, words.Count(len(w.Objects), "object"))
	width := columnWidth(w.Objects, func(o order.ObjectView) string { return name(o.ID) })
	for _, b := range words.Group(w.Objects, signature) {
		for _, o := range b {
			p.line("  %-*s  %s", width, name(o.ID), o.Origin)
		}
		p.needs(b[0].After, len(b))
	}
	p.line("")
}

// name omits the API group of built-in kinds.
func name(id manifests.ID) string {
	if builtin.Lookup(id.GroupKind()) != nil {
		id.Group = ""
	}
	return id.String()
}

func dependency(n order.NeedView) string {
	if n.Object != nil {
		return name(*n.Object)
	}
	return n.Barrier
}

// signature is equal for objects with the same kind and dependencies, which are printed as one block.
func signature(o order.ObjectView) string {
	var b strings.Builder
	fmt.Fprintf(&b, "%s\x00%s", o.Kind, o.Group)
	for _, n := range o.After {
		fmt.Fprintf(&b, "\x00%s\x00%s\x00%s\x00%s", n.Name(), n.Gate, n.Kind, n.Reason)
	}
	return b.String()
}

func (p *printer) needs(needs []order.NeedView, waiting int) {
	word := "after"
	if waiting > 1 {
		word = "each after"
	}
	rows := rowsOf(needs)
	width := columnWidth(rows, func(r [2]string) string { return r[0] })
	for _, r := range rows {
		p.line("    %s %-*s  %s", word, width, r[0], r[1])
	}
}

// rowsOf returns the dependencies and reasons. The gate is in parentheses after the reason.
func rowsOf(needs []order.NeedView) [][2]string {
	rows := make([][2]string, 0, len(needs))
	for len(needs) > 0 {
		n := needs[0]
		same := 1
		for same < len(needs) && similar(n, needs[same]) {
			same++
		}
		shown := same
		if same > alike+1 {
			shown = alike
		}
		for _, m := range needs[:shown] {
			rows = append(rows, [2]string{dependency(m), because(m)})
		}
		if more := same - shown; more > 0 {
			rows = append(rows, [2]string{fmt.Sprintf("%d more of kind %s", more, n.Object.Kind), because(n)})
		}
		needs = needs[same:]
	}
	return rows
}

// similar reports whether two edges differ only in the name of the dependency.
func similar(a, b order.NeedView) bool {
	return a.Object != nil && b.Object != nil && a.Object.GroupKind() == b.Object.GroupKind() &&
		a.Gate == b.Gate && a.Kind == b.Kind && a.Reason == b.Reason
}

func because(n order.NeedView) string {
	return fmt.Sprintf("%s (%s)", n.Reason, strings.ToLower(string(n.Gate)))
}

func (p *printer) barrier(b order.BarrierView) {
	p.line("Barrier: %s", b.Description)
	needs := slices.Clone(b.After)
	slices.SortStableFunc(needs, func(a, c order.NeedView) int { return strings.Compare(kindOf(a), kindOf(c)) })
	p.needs(needs, 1)
	p.line("")
}

func kindOf(n order.NeedView) string {
	if n.Object == nil {
		return ""
	}
	return n.Object.GroupKind().String()
}

func columnWidth[T any](rows []T, cell func(T) string) int {
	width := 0
	for _, r := range rows {
		width = max(width, len(cell(r)))
	}
	return min(width, widest)
}
