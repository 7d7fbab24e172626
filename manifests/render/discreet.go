package render

import (
	"regexp"
	"strings"

	"github.com/refloat-dev/refloat/internal/defect"
)

// The errors of kustomize quote text that it cannot read, which may be the value of a Secret. These
// expressions remove the quotes. File and line are enough to find the problem.

var (
	// config matches the complete configuration in an error.
	config = regexp.MustCompile("(?s)(?: with config)?: `.*?\n`")
	// patch matches an inline patch.
	patch = regexp.MustCompile(`\[patch: "(?:[^"\\]|\\.)*"\]`)
	// literals matches the literals of a generator, and literal a single one.
	literals = regexp.MustCompile(`(?s)literal sources \[.*\]: `)
	literal  = regexp.MustCompile(`(?s)invalid literal source .*, expected key=value`)
	// numbers matches a line that is not text.
	numbers = regexp.MustCompile(`line \[[\d ]*\] has`)
	// tried matches the note that a directory is not a file, which precedes the real error.
	tried = regexp.MustCompile(`(?:accumulating (?:resources|components): )?` +
		`accumulation err='accumulating resources from '[^']*': [^']* is not a regular file': ` +
		`(?:couldn't make target for path|recursed accumulation of path) '([^']*)': `)
	// unfit matches the complaint about a file with the name of a kustomization, whose reason is on the next line.
	unfit = regexp.MustCompile(`(?s)Failed to read kustomization file under ([^\n]*):\n((?:apiVersion|kind) [^\n']*).*`)
	// cited matches quoted text at the end of a message.
	cited = regexp.MustCompile(`(?s)(?:: node contents:| bytes :| for value | in\n|: value: \{|\n).*`)
)

// kustomizeReason returns a message of kustomize without quoted content. Quoted object names stay.
func kustomizeReason(message string) string {
	message = unfit.ReplaceAllString(message, "the kustomization file of $1 is not for kustomize ($2): give the file another name")
	message = tried.ReplaceAllString(message, "in $1: ")
	message = config.ReplaceAllString(message, "")
	message = patch.ReplaceAllString(message, "a patch in the kustomization")
	message = literals.ReplaceAllString(message, "")
	message = literal.ReplaceAllString(message, "a literal is not written as key=value")
	message = numbers.ReplaceAllString(message, "a line has")
	message = defect.Mistyped(message)
	message = cited.ReplaceAllString(message, "")
	return strings.TrimSuffix(strings.TrimSpace(message), ":") // what followed a last colon was removed
}
