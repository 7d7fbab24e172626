package report

import (
	"fmt"
	"time"

	"github.com/refloat-dev/refloat/manifests/source/git"
)

// Exposure is what an attacker could read and change since a time.
type Exposure struct {
	Since time.Time `json:"since"`
	// Secrets are those that the compromised cluster could read.
	Secrets []ExposedSecret `json:"secrets"`
	// Commits are those that the plan's reference has in addition to the recovery point, the newest first.
	Commits []git.LogEntry `json:"commits,omitempty"`
	// Incomplete says what the lists lack.
	Incomplete []string `json:"incomplete,omitempty"`
}

// ExposedSecret names a Secret, or the object that a controller creates Secrets from.
type ExposedSecret struct {
	ID string `json:"id"`
	// Rotate says what to do.
	Rotate string `json:"rotate"`
}

// Rows has one row for each Secret and commit. e may be nil.
func (e *Exposure) Rows() (rows []Row) {
	if e == nil {
		return nil
	}
	rows = append(rows, Row{Name: "compromised since", Value: timestamp(&e.Since), Rating: Warning})
	for _, s := range e.Secrets {
		rows = append(rows, Row{Name: "exposed", Value: s.ID, Note: s.Rotate})
	}
	for _, c := range e.Commits {
		rows = append(rows, Row{Name: "later commit", Value: fmt.Sprintf("%.12s by %s: %s", c.Commit, c.Author, c.Subject), Note: c.Signature})
	}
	for _, what := range e.Incomplete {
		rows = append(rows, Row{Name: "not listed", Value: what, Rating: Warning})
	}
	return rows
}
