package git

import (
	"slices"
	"strings"
	"testing"

	"github.com/refloat-dev/refloat/e2e/support/gittest"
)

func TestLog(t *testing.T) {
	repo := gittest.NewRepo(t)
	first := repo.Commit(map[string]string{"a": "1"})
	second := repo.Commit(map[string]string{"a": "2"})
	repo.Git("checkout", "-q", "-b", "side", first)
	side := repo.Commit(map[string]string{"b": "1"})
	repo.Git("checkout", "-q", "-")
	repo.Git("merge", "-q", "--no-ff", "-m", "merge", "side")
	merge := strings.TrimSpace(repo.Git("rev-parse", "HEAD"))
	local := "file://" + strings.TrimSpace(repo.Git("rev-parse", "--show-toplevel"))
	server := gittest.NewServer(t, map[string]*gittest.Repo{"fleet.git": repo})

	for name, test := range map[string]struct {
		base, tip string
		contains  bool
		added     []string
	}{
		"forward":      {first, second, true, []string{second}},
		"merge":        {second, merge, true, []string{merge, side}},
		"the same":     {merge, merge, true, nil},
		"backward":     {merge, second, false, nil},
		"diverged":     {second, side, false, []string{side}},
		"unknown base": {strings.Repeat("1", 40), merge, false, []string{first, second, side, merge}},
	} {
		for _, o := range []Options{{URL: local}, {URL: server.URL("fleet.git"), Auth: Auth{CABundle: server.CA()}}} {
			o.Commit = test.tip
			entries, contains, err := Log(t.Context(), o, test.base)
			var added []string
			for _, e := range entries {
				if contains || e.Commit != first || test.base != second { // a server does not send a base that is no ancestor
					added = append(added, e.Commit)
				}
			}
			slices.Sort(added)
			slices.Sort(test.added)
			if err != nil || contains != test.contains || !slices.Equal(added, test.added) {
				t.Errorf("%s from %s: added %v, contains %t, %v", name, o.URL, added, contains, err)
			}
		}
	}
	if _, _, err := Log(t.Context(), Options{URL: local, Commit: strings.Repeat("1", 40)}, first); err == nil {
		t.Error("a commit that does not exist has a log")
	}
}
