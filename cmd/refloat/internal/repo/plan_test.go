package repo

import (
	"errors"
	"os"
	"strings"
	"testing"

	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/source/git"
)

// TestNoSuchRef checks that the error lists what --ref accepts, and that other errors stay the
// same.
func TestNoSuchRef(t *testing.T) {
	dir, err := os.Stat(t.TempDir())
	if err != nil {
		t.Fatal(err)
	}
	denied := &manifests.UnreachableError{URL: "https://git.example.com/a.git", Reason: "401", Why: manifests.Denied}
	absent := &manifests.UnreachableError{URL: "file:///srv/a", Reason: "no repository", Why: manifests.Absent}
	for name, test := range map[string]struct {
		err  error
		dir  os.FileInfo
		says string
	}{
		"neither branch nor tag": {&git.RefNotFoundError{URL: "file:///srv/a", Ref: "branch nope", Near: []string{"node"}}, dir, "Use a branch, a tag or a full commit hash; did you mean node?"},
		"a plain directory":      {absent, dir, "is not a Git repository. Leave out --ref"},
		"no directory":           {absent, nil, absent.Error()},
		"no access":              {denied, nil, denied.Error()},
		"anything else":          {errors.New("disk full"), dir, "disk full"},
	} {
		if got := noSuchRef(test.err, "nope", test.dir).Error(); !strings.Contains(got, test.says) || strings.Contains(test.says, "--ref") && !strings.HasPrefix(got, "--ref nope: ") {
			t.Errorf("%s: %s", name, got)
		}
	}
}
