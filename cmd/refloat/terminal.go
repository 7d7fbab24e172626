package main

import (
	"fmt"
	"io"
	"os"

	"golang.org/x/term"
)

// terminal has the streams of a command: data goes to Out, messages go to Err.
type terminal struct {
	In     io.Reader
	Out    io.Writer
	Err    io.Writer
	Getenv func(string) string
}

// say writes a message for the user. Packages below cmd take it as their way to report progress.
func (t terminal) say(format string, args ...any) { say(t.Err, format, args...) }

// interactive reports whether the user can answer a question.
func (t terminal) interactive() bool {
	in, ok := t.In.(*os.File)
	return ok && term.IsTerminal(int(in.Fd())) && smart(t.Err, t.Getenv)
}

// smart reports whether w can update a line in place: a terminal that is not dumb and not in CI.
func smart(w io.Writer, getenv func(string) string) bool {
	f, ok := w.(*os.File)
	return ok && term.IsTerminal(int(f.Fd())) &&
		getenv("TERM") != "dumb" && getenv("NO_COLOR") == "" && getenv("CI") == ""
}

// paint replaces the current line of a terminal.
func paint(w io.Writer, line string) {
	if f, ok := w.(*os.File); ok {
		columns, _, _ := term.GetSize(int(f.Fd())) // 0 if unknown
		line = fit(line, columns)
	}
	fmt.Fprint(w, "\r\x1b[K", line)
}

// fit shortens a line that would wrap, because only its last row could be erased again.
func fit(line string, columns int) string {
	if runes := []rune(line); columns > 1 && len(runes) >= columns {
		return string(runes[:columns-2]) + "…"
	}
	return line
}
