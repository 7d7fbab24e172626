package main

import (
	"fmt"
	"io"
	"os"

	"golang.org/x/term"
)

// terminal is what every command gets from its caller: the streams, the variables and the global flags.
// Data goes to Out, and messages go to Err.
type terminal struct {
	*access
	In     io.Reader
	Out    io.Writer
	Err    io.Writer
	Getenv func(string) string
}

// say writes a message for the user. Packages below cmd take it as their way to report progress.
func (env terminal) say(format string, args ...any) { say(env.Err, format, args...) }

// sayEach writes one message for each item.
func (env terminal) sayEach(format string, items []string) {
	for _, item := range items {
		env.say(format, item)
	}
}

// warn writes warnings.
func (env terminal) warn(warnings []string) { env.sayEach("warning: %s", warnings) }

// result writes the line that is the result of a command, so it is an error if that is lost.
func (env terminal) result(format string, args ...any) error {
	_, err := fmt.Fprintf(env.Out, format+"\n", args...)
	return err
}

// print writes a line of data.
func (env terminal) print(format string, args ...any) { say(env.Out, format, args...) }

// interactive reports whether the user can answer a question.
func (env terminal) interactive() bool {
	in, ok := env.In.(*os.File)
	return ok && term.IsTerminal(int(in.Fd())) && env.smart()
}

// smart reports whether Err can update a line in place: a terminal that is not dumb and not in CI.
func (env terminal) smart() bool {
	f, ok := env.Err.(*os.File)
	return ok && term.IsTerminal(int(f.Fd())) &&
		env.Getenv("TERM") != "dumb" && env.Getenv("NO_COLOR") == "" && env.Getenv("CI") == ""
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

// say writes a line for the user. Errors are ignored, because a run does not depend on the
// terminal.
func say(w io.Writer, format string, args ...any) { fmt.Fprintf(w, format+"\n", args...) }
