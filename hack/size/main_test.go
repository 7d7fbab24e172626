package main

import (
	"io"
	"strings"
	"testing"

	"github.com/refloat-dev/refloat/e2e/support/gittest"
)

func TestLayoutAndCommentsAreFree(t *testing.T) {
	const want = 11
	for _, source := range []string{
		"package a\nvar x = f(1, \"b c\", 3)",
		"package a\n\nimport \"os\"\n\n// x is a number.\nvar x = f(\n\t1,\n\t\"b c\",\n\t3,\n)\n",
		"package a\n\nimport (\n\t\"io\"\n\to \"os\"\n)\n\nvar x = f(1, `b\nc`, 3) /* why */\n",
	} {
		if got := countTokens([]byte(source)); got != want {
			t.Errorf("%d tokens, want %d, in %q", got, want, source)
		}
	}
}

func TestCeilings(t *testing.T) {
	const small, large = "package a", "package a\nvar x int"
	type commit struct {
		files map[string]string
		body  string
	}
	for name, c := range map[string]struct {
		commits []commit
		want    string
	}{
		"only the product counts": {commits: []commit{{files: map[string]string{
			"a/a_test.go": large, "a/zz_generated.go": large, "a/testdata/a.go": large, "e2e/a.go": large,
		}}}},
		"above": {
			commits: []commit{{files: map[string]string{"a/b/b.go": small}}},
			want:    "a is 2 tokens above its ceiling",
		},
		"a new folder": {
			commits: []commit{{files: map[string]string{"b/b.go": small}}},
			want:    "b is 2 tokens above its ceiling",
		},
		"raised with a reason": {commits: []commit{
			{files: map[string]string{ceilingsFile: "a 5"}, body: "Drills need x."},
			{files: map[string]string{"a/a.go": large}},
		}},
		"raised without a reason": {
			commits: []commit{{files: map[string]string{ceilingsFile: "a 5"}}},
			want:    "raises a ceiling",
		},
		"raised with the code": {
			commits: []commit{{files: map[string]string{ceilingsFile: "a 5", "a/a.go": large}, body: "Drills need x."}},
			want:    "raises a ceiling",
		},
		"lowered with the code": {commits: []commit{{files: map[string]string{ceilingsFile: "a 0", "a/a.go": ""}}}},
	} {
		t.Run(name, func(t *testing.T) {
			repo := gittest.NewRepo(t)
			repo.Commit(map[string]string{ceilingsFile: "# Tokens.\na 2\n", "a/a.go": small})
			for _, next := range c.commits {
				repo.Commit(next.files)
				repo.Git("commit", "--amend", "-m", "Subject\n\n"+next.body)
			}
			err := run(t.Context(), repo.Git("rev-parse", "--show-toplevel"), io.Discard)
			if c.want == "" && err != nil {
				t.Errorf("got %v, want no error", err)
			}
			if c.want != "" && (err == nil || !strings.Contains(err.Error(), c.want)) {
				t.Errorf("got %v, want %q", err, c.want)
			}
		})
	}
}
