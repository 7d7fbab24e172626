// Package data takes the last backup of a cluster, and restores it in the next one (design rule 19). It copies
// nothing itself. It operates the tools that the repository installs, as their files in package kinds describe.
//
//	Find      the manifests           -> a Plan: the sources of backups, and the proof Jobs
//	Survey    a live cluster          -> which claims a last backup would have
//	BackUp    stop the writers, run the proofs, back up, and check each claim
//	Resume    undo BackUp in a cluster that stays
//	Restore   choose the backups, restore, check each claim, promote, and run the proofs
//
// All names that it creates derive from its arguments, so a call can be repeated after a crash.
package data

import "fmt"

// Error is a failure that a retry cannot fix.
type Error struct{ message string }

func (e *Error) Error() string { return e.message }

func failf(format string, args ...any) error { return &Error{fmt.Sprintf(format, args...)} }
