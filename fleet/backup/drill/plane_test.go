package drill

import (
	"os"
	"path/filepath"
	"slices"
	"testing"

	"github.com/refloat-dev/refloat/providers/local/filelock"
)

func TestRemovesOnlyAbandonedFiles(t *testing.T) {
	t.Setenv("TMPDIR", t.TempDir())
	t.Setenv("XDG_STATE_HOME", t.TempDir())
	claimed := func(name string) (string, *filelock.Lock) {
		work := filepath.Join(os.TempDir(), prefix+name)
		if err := os.MkdirAll(planeIn(work), 0o700); err != nil {
			t.Fatal(err)
		}
		claim, err := filelock.Claim(work)
		if err != nil {
			t.Fatal(err)
		}
		return work, claim
	}
	running, claim := claimed("running")
	defer claim.Release()
	_, ended := claimed("ended")
	ended.Release()
	filelock.RemoveAbandoned(prefix, "drill", t.Logf, os.RemoveAll)
	if left, _ := filepath.Glob(filepath.Join(os.TempDir(), "*")); !slices.Equal(left, []string{running}) {
		t.Errorf("left %v, want only %s", left, running)
	}
}
