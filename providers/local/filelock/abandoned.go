package filelock

import (
	"errors"
	"os"
	"path/filepath"
)

// RemoveAbandoned calls remove for each temporary directory with a prefix whose claim has ended. say receives the
// messages for the user, and by names the command that creates such directories.
func RemoveAbandoned(prefix, by string, say func(string, ...any), remove func(dir string) error) {
	found, _ := filepath.Glob(filepath.Join(os.TempDir(), prefix+"*"))
	for _, dir := range found {
		if claim := Abandoned(dir); claim != nil {
			say("removing %s, which an earlier %s left", dir, by)
			if err := errors.Join(remove(dir), claim.Release()); err != nil {
				say("warning: %v", err)
			}
		}
	}
}
