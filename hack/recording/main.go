// Command recording runs a command and writes its output as an animated SVG, for the README.
//
//	recording FILE PROMPT COMMAND [ARGUMENT...]
//
// The lines appear in the rhythm in which the command printed them, but faster. A viewer without
// animations sees all of them.
package main

import (
	"bufio"
	"context"
	"errors"
	"fmt"
	"html"
	"io"
	"os"
	"os/exec"
	"strings"
	"time"
	"unicode/utf8"
)

const (
	// speed is how much faster the recording plays. No pause is longer than longestPause.
	speed        = 4
	longestPause = 2 * time.Second
	// lastPause is the time to read the end before the recording starts again.
	lastPause = 15 * time.Second
	// The sizes are in pixels. Monospaced fonts are about 0.6 times as wide as their size.
	fontSize, lineHeight, columnWidth, padding = 13, 17, 8, 16
)

// line is a line of output, and the time in the recording at which it appears.
type line struct {
	text string
	at   time.Duration
}

func main() {
	if err := run(os.Args[1:]); err != nil {
		fmt.Fprintln(os.Stderr, "recording:", err)
		os.Exit(1)
	}
}

func run(args []string) error {
	if len(args) < 3 {
		return errors.New("usage: recording FILE PROMPT COMMAND [ARGUMENT...]")
	}
	cmd := exec.CommandContext(context.Background(), args[2], args[3:]...)
	output, err := cmd.StdoutPipe()
	if err != nil {
		return err
	}
	cmd.Stderr = cmd.Stdout
	if err := cmd.Start(); err != nil {
		return err
	}
	dir, dirErr := os.Getwd()
	lines, readErr := record(io.TeeReader(output, os.Stderr), time.Now)
	if err := errors.Join(cmd.Wait(), dirErr, readErr); err != nil {
		return fmt.Errorf("run %s: %w", args[2], err)
	}
	image := draw(append([]line{{text: "$ " + args[1]}}, lines...))
	// The image must not have a path of the machine that recorded it.
	return os.WriteFile(args[0], []byte(strings.ReplaceAll(image, html.EscapeString(dir), "/…")), 0o644)
}

// record returns the lines that stay on a terminal. Those about the current state disappear there.
func record(output io.Reader, now func() time.Time) (lines []line, err error) {
	scanner, last, at := bufio.NewScanner(output), now(), time.Duration(0)
	for scanner.Scan() {
		if !strings.HasPrefix(scanner.Text(), "◎") {
			arrived := now()
			at, last = at+min(arrived.Sub(last)/speed, longestPause), arrived
			lines = append(lines, line{scanner.Text(), at})
		}
	}
	return lines, scanner.Err()
}

func draw(lines []line) string {
	var styles, texts strings.Builder
	total, columns := lines[len(lines)-1].at+lastPause, 0
	for i, l := range lines {
		if l.text == "" {
			continue
		}
		columns = max(columns, utf8.RuneCountInString(l.text))
		fmt.Fprintf(&styles, "@keyframes l%d{0%%{opacity:0}%.2f%%{opacity:1}}\n", i, 100*l.at.Seconds()/total.Seconds())
		class, content := "", html.EscapeString(l.text)
		if rest, done := strings.CutPrefix(content, "✔"); done {
			class, content = ` class="phase"`, `<tspan fill="#3fb950">✔</tspan>`+rest
		}
		fmt.Fprintf(&texts, `<text x="%d" y="%d"%s style="animation-name:l%d">%s</text>`+"\n",
			padding, padding+fontSize+i*lineHeight, class, i, content)
	}
	//nolint:lll // a line break would change the picture's file
	return fmt.Sprintf(`<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 %d %d" width="%[1]d" xml:space="preserve">
<style>
text{font:%[3]dpx ui-monospace,Menlo,Consolas,"DejaVu Sans Mono",monospace;white-space:pre;fill:#f0f6fc;animation:%.1[4]fs step-end infinite}
.phase{fill:#9198a1}
@media (prefers-reduced-motion){text{animation-play-state:paused;animation-delay:-%.1[5]fs}}
%[6]s</style>
<rect width="100%%" height="100%%" rx="8" fill="#0d1117"/>
%[7]s</svg>
`, 2*padding+columns*columnWidth, 2*padding+len(lines)*lineHeight,
		fontSize, total.Seconds(), (total - time.Second).Seconds(), &styles, &texts)
}
