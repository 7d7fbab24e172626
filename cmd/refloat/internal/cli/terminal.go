package cli

import (
	"fmt"
	"io"
	"os"
	"strings"

	"golang.org/x/term"

	"github.com/refloat-dev/refloat/internal/text"
)

// Env is what every command gets from its caller: the streams, the variables and the global flags.
// Data goes to Out, and messages go to Err.
type Env struct {
	*Access
	In     io.Reader
	Out    io.Writer
	Err    io.Writer
	Getenv func(string) string
	// Terminal is true if both Out and Err lead to a terminal, also a dumb one.
	Terminal bool
}

// Verbose reports whether the user has asked for details with -v.
func (env Env) Verbose() bool { return env.Access != nil && env.Details }

// Say writes a message for the user. Packages below cmd take it as their way to report progress.
// Notes and warnings are prose. Other messages are wrapped only on a terminal.
func (env Env) Say(format string, args ...any) {
	if text.HasAnyPrefix(strings.TrimSpace(format), "note: ", "warning: ") {
		env.Prose(fmt.Sprintf(format, args...))
	} else {
		fmt.Fprintln(env.Err, env.Fit(fmt.Sprintf(format, args...)))
	}
}

// Fit wraps a message for a terminal. In a pipe or a log it keeps its line, because scripts read names from it.
func (env Env) Fit(message string) string {
	if env.Terminal {
		return text.Fold(message)
	}
	return message
}

// Prose writes paragraphs for the user, wrapped to fit the terminal.
func (env Env) Prose(paragraphs ...string) { fmt.Fprint(env.Err, text.Fill(paragraphs...)) }

// SayEach writes one message for each item.
func (env Env) SayEach(format string, items []string) {
	for _, item := range items {
		env.Say(format, item)
	}
}

// Warn writes warnings.
func (env Env) Warn(warnings []string) { env.SayEach("warning: %s", warnings) }

// Result writes the line that is the result of a command, so it is an error if that is lost.
func (env Env) Result(format string, args ...any) error {
	_, err := fmt.Fprintf(env.Out, format+"\n", args...)
	return err
}

// Answer prints a result that has sentences, and wraps them for a terminal. JSON and YAML stay as they are.
func (env Env) Answer(format Format, v interface{ WriteText(io.Writer) error }) error {
	if format.Structured() {
		return format.Write(env.Out, v)
	}
	var b strings.Builder
	if err := v.WriteText(&b); err != nil {
		return err
	}
	return env.Result("%s", env.Fit(strings.TrimSuffix(b.String(), "\n")))
}

// Print writes a line of data.
func (env Env) Print(format string, args ...any) { Line(env.Out, format, args...) }

// Interactive reports whether the user can answer a question.
func (env Env) Interactive() bool {
	in, ok := env.In.(*os.File)
	return ok && term.IsTerminal(int(in.Fd())) && env.Smart()
}

// Smart reports whether Err can update a line in place: a terminal that is not dumb and not in CI.
func (env Env) Smart() bool {
	f, ok := env.Err.(*os.File)
	return ok && term.IsTerminal(int(f.Fd())) &&
		env.Getenv("TERM") != "dumb" && env.Getenv("NO_COLOR") == "" && env.Getenv("CI") == ""
}

// Progress replaces the last line of a terminal, and writes nothing elsewhere. Erase it with "" before the next message.
func (env Env) Progress(line string) {
	if env.Smart() {
		Paint(env.Err, line)
	}
}

// Paint replaces the current line of a terminal.
func Paint(w io.Writer, line string) {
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

// Line writes a line for the user. Errors are ignored, because a run does not depend on the
// terminal.
func Line(w io.Writer, format string, args ...any) { fmt.Fprintf(w, format+"\n", args...) }
