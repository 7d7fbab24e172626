package cli

import (
	"io"
	"regexp"
)

// workflowCommand matches what GitHub Actions and Azure Pipelines carry out if they find it in a log.
var workflowCommand = regexp.MustCompile(`((?:^|[\r\n])[\s\p{Z}\x{85}]*:)(:)|(#)(#(?:vso)?\[)`)

// Inert writes text that a repository may have chosen, such as the name of a directory. It puts a
// space into each workflow command.
type Inert struct{ io.Writer }

// Write implements io.Writer.
func (w Inert) Write(p []byte) (int, error) {
	_, err := w.Writer.Write(workflowCommand.ReplaceAll(p, []byte("$1$3 $2$4")))
	return len(p), err
}
