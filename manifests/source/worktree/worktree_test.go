package worktree_test

import (
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/refloat-dev/refloat/manifests/source/git"
	"github.com/refloat-dev/refloat/manifests/source/worktree"
)

func TestCommitHasTheFilesThatGitWouldAdd(t *testing.T) {
	root := t.TempDir()
	setup := exec.Command("sh", "-ec", `
git init -q -b topic . && git remote add origin https://ci:canary@git.example.com/fleet.git
mkdir -p a/empty a.b out && echo old >a/changed && touch deleted a.b/x out/forced
printf 'out/\n*.key\n' >.gitignore && echo local >a/.gitignore && echo excluded >.git/info/exclude
git add --all && git add --force out/forced
git -c user.name=a -c user.email=a@example.com -c commit.gpgsign=false commit -q -m first
echo new >a/changed && rm deleted && touch a/added a/age.key a/local local out/built excluded
ln -s a/changed link && mkfifo pipe`)
	setup.Dir = root
	if out, err := setup.CombinedOutput(); err != nil {
		t.Fatalf("%v: %s", err, out)
	}
	tree, err := worktree.Open(filepath.Join(root, "a"))
	if err != nil || tree.Dir != "a" {
		t.Fatalf("%+v, %v", tree, err)
	}
	to := filepath.Join(root, "inside")
	if err := tree.Commit(t.Context(), to, map[string]string{"extra": "x"}, time.Now()); err != nil {
		t.Fatal(err)
	}
	if err := worktree.SetAddresses(to, tree.Addresses()); err != nil {
		t.Fatal(err)
	}
	snapshot, err := git.Fetch(t.Context(), git.Options{URL: to})
	if err != nil {
		t.Fatal(err)
	}
	var names []string
	fs.WalkDir(snapshot.FS, ".", func(name string, _ fs.DirEntry, err error) error {
		names = append(names, name)
		return err
	})
	if got, want := strings.Join(names, " "), ". .gitignore a a/.gitignore a/added a/changed a.b a.b/x extra link local out out/forced"; got != want {
		t.Errorf("got  %s\nwant %s", got, want)
	}
	if data, err := fs.ReadFile(snapshot.FS, "link"); string(data) != "new\n" {
		t.Errorf("%q, %v", data, err)
	}
	config, _ := os.ReadFile(filepath.Join(to, "config"))
	if snapshot.Origin != "https://git.example.com/fleet.git" || snapshot.Reference() != "refs/heads/topic" || strings.Contains(string(config), "canary") {
		t.Errorf("origin %s, reference %s, configuration %s", snapshot.Origin, snapshot.Reference(), config)
	}
}

func TestClean(t *testing.T) {
	root := t.TempDir()
	for _, step := range []struct {
		script string
		clean  bool
	}{
		{`git init -q . && mkdir -p a/empty a.b sub && touch a/x a.b/x run && chmod +x run && ln -s run link && echo out >.gitignore
git add --all && git update-index --add --cacheinfo 160000,1111111111111111111111111111111111111111,sub
git -c user.name=a -c user.email=a@example.com -c commit.gpgsign=false commit -q -m first`, true},
		{"touch out sub/x", true},
		{"touch a/new", false},
		{"rm a/new && echo changed >a/x", false},
		{"rm a/x", false},
		{"touch a/x", true},
	} {
		change := exec.Command("sh", "-ec", step.script)
		change.Dir = root
		if out, err := change.CombinedOutput(); err != nil {
			t.Fatalf("%v: %s", err, out)
		}
		snapshot, err := git.Directory(root)
		if err != nil {
			t.Fatal(err)
		}
		if warned := strings.Contains(strings.Join(snapshot.Warnings, ""), "uncommitted"); warned == step.clean {
			t.Errorf("after %s: warnings %q", step.script, snapshot.Warnings)
		}
	}
}
