package worktree

import (
	"cmp"
	"context"
	"fmt"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"slices"
	"sort"
	"strings"
	"time"

	"github.com/go-git/go-git/v5"
	"github.com/go-git/go-git/v5/plumbing"
	"github.com/go-git/go-git/v5/plumbing/filemode"
	"github.com/go-git/go-git/v5/plumbing/format/gitignore"
	"github.com/go-git/go-git/v5/plumbing/format/index"
	"github.com/go-git/go-git/v5/plumbing/object"
)

const (
	// maxFile is the limit for a packed chart. Larger files are left out.
	maxFile  = 20 << 20
	maxBytes = 512 << 20
	maxFiles = 100_000
)

// Commit creates a bare repository in the directory to, with the branch of the tree.
// Its only commit has the files that "git add --all" would add, those of submodules, and the extra
// files at the top.
func (t *Tree) Commit(ctx context.Context, to string, extra map[string]string, now time.Time) error {
	repo, err := git.PlainInitWithOptions(to, &git.PlainInitOptions{Bare: true, DefaultBranch: t.branch()})
	if err != nil {
		return err
	}
	w := &writer{root: t.Root, put: repo.Storer.SetEncodedObject, tracked: t.tracked()}
	if w.own, err = os.Stat(to); err != nil {
		return err
	}
	entries, err := w.top(ctx)
	if err != nil {
		return err
	}
	t.Missing = append(w.tooLarge, t.emptySubmodules()...)
	commit, err := w.commit(entries, extra, object.Commit{Message: "Working tree\n"}, now)
	if err != nil {
		return err
	}
	return repo.Storer.SetReference(plumbing.NewHashReference(t.branch(), commit))
}

// Clean reports whether "git add --all" would leave the files of HEAD as they are. It does not look
// into submodules. In doubt, as with very large files or filters of Git, the tree is not clean.
func (t *Tree) Clean(ctx context.Context) bool {
	if t.repo == nil {
		return false
	}
	head, err := t.repo.Head()
	if err != nil {
		return false
	}
	commit, err := t.repo.CommitObject(head.Hash())
	if err != nil {
		return false
	}
	hashOnly := func(o plumbing.EncodedObject) (plumbing.Hash, error) { return o.Hash(), nil }
	w := &writer{root: t.Root, put: hashOnly, tracked: t.tracked(), submodules: t.submodules()}
	entries, err := w.top(ctx)
	if err != nil {
		return false
	}
	top, err := w.tree(entries)
	return err == nil && top == commit.TreeHash
}

// submodules returns the commits of the submodules in the index.
func (t *Tree) submodules() map[string]plumbing.Hash {
	commits := map[string]plumbing.Hash{}
	for _, e := range t.index() {
		if e.Mode == filemode.Submodule {
			commits[e.Name] = e.Hash
		}
	}
	return commits
}

// tracked returns the files in the index and their directories. Ignore rules do not apply to them.
func (t *Tree) tracked() map[string]bool {
	tracked := map[string]bool{}
	for _, e := range t.index() {
		for name := e.Name; !tracked[name]; name = path.Dir(name) {
			tracked[name] = true
		}
	}
	return tracked
}

// emptySubmodules returns the submodules that are not checked out, as in most CI jobs.
func (t *Tree) emptySubmodules() (missing []Missing) {
	for _, e := range t.index() {
		if e.Mode != filemode.Submodule {
			continue
		}
		if files, err := os.ReadDir(filepath.Join(t.Root, e.Name)); err == nil && len(files) == 0 {
			missing = append(missing, Missing{e.Name, "is a submodule that is not checked out (run git submodule update --init)"})
		}
	}
	return missing
}

// index returns the entries of the index; none if it cannot be read.
func (t *Tree) index() []*index.Entry {
	if t.repo != nil {
		if found, err := t.repo.Storer.Index(); err == nil {
			return found.Entries
		}
	}
	return nil
}

// patternsOf reads the ignore rules for a directory; none if the file cannot be read.
func patternsOf(file, dir string) (patterns []gitignore.Pattern) {
	if info, err := os.Lstat(file); err != nil || !info.Mode().IsRegular() || info.Size() > maxFile {
		return nil
	}
	data, _ := os.ReadFile(file)
	var domain []string
	if dir != "." {
		domain = strings.Split(dir, "/")
	}
	for line := range strings.Lines(string(data)) {
		if line = strings.TrimRight(line, "\r\n"); strings.TrimSpace(line) != "" && line[0] != '#' {
			patterns = append(patterns, gitignore.ParsePattern(line, domain))
		}
	}
	return patterns
}

// writer stores the files below root as Git objects.
type writer struct {
	root string
	put  func(plumbing.EncodedObject) (plumbing.Hash, error)
	// submodules are stored as their commit. All others are stored as directories.
	submodules map[string]plumbing.Hash
	// own is the directory of the new repository, which can be inside of root.
	own          fs.FileInfo
	tracked      map[string]bool
	tooLarge     []Missing
	files, bytes int
}

func (w *writer) top(ctx context.Context) ([]object.TreeEntry, error) {
	return w.directory(ctx, ".", patternsOf(filepath.Join(w.root, ".git", "info", "exclude"), "."))
}

func (w *writer) directory(ctx context.Context, dir string, ignore []gitignore.Pattern) ([]object.TreeEntry, error) {
	found, err := os.ReadDir(filepath.Join(w.root, dir))
	if err != nil {
		return nil, err
	}
	ignore = slices.Concat(ignore, patternsOf(filepath.Join(w.root, dir, ".gitignore"), dir))
	var entries []object.TreeEntry
	for _, f := range found {
		name := path.Join(dir, f.Name())
		if f.Name() == git.GitDirName || !w.tracked[name] && gitignore.NewMatcher(ignore).Match(strings.Split(name, "/"), f.IsDir()) {
			continue
		}
		entry, err := w.entry(ctx, name, ignore)
		if err := cmp.Or(err, ctx.Err()); err != nil {
			return nil, err
		}
		if !entry.Hash.IsZero() {
			entries = append(entries, entry)
		}
	}
	return entries, nil
}

// entry stores a file, a link or a directory. The hash is zero if it is left out.
func (w *writer) entry(ctx context.Context, name string, ignore []gitignore.Pattern) (e object.TreeEntry, err error) {
	file := filepath.Join(w.root, name)
	info, err := os.Lstat(file)
	if err != nil {
		return e, err
	}
	var content []byte
	switch e.Name = info.Name(); {
	case info.IsDir() && !w.submodules[name].IsZero():
		e.Mode, e.Hash = filemode.Submodule, w.submodules[name]
		return e, nil
	case info.IsDir() && !os.SameFile(info, w.own):
		entries, err := w.directory(ctx, name, ignore)
		if len(entries) > 0 && err == nil {
			e.Mode = filemode.Dir
			e.Hash, err = w.tree(entries)
		}
		return e, err
	case info.Mode()&fs.ModeSymlink != 0:
		var target string
		target, err = os.Readlink(file)
		e.Mode, content = filemode.Symlink, []byte(target)
	case info.Mode().IsRegular() && info.Size() <= maxFile:
		e.Mode = filemode.Regular
		if info.Mode()&0o100 != 0 {
			e.Mode = filemode.Executable
		}
		content, err = os.ReadFile(file)
	case info.Mode().IsRegular() && slices.Contains([]string{".yaml", ".yml"}, path.Ext(name)):
		w.tooLarge = append(w.tooLarge, Missing{name, fmt.Sprintf("has more than %d MiB and was not read", maxFile>>20)})
		return e, nil
	default:
		return e, nil
	}
	if err == nil {
		e.Hash, err = w.blob(content)
	}
	return e, err
}

func (w *writer) blob(content []byte) (plumbing.Hash, error) {
	if w.files, w.bytes = w.files+1, w.bytes+len(content); w.files > maxFiles || w.bytes > maxBytes {
		return plumbing.ZeroHash, fmt.Errorf("%s has more than %d files or %d MiB; use the directory of one repository",
			w.root, maxFiles, maxBytes>>20)
	}
	blob := &plumbing.MemoryObject{}
	blob.SetType(plumbing.BlobObject)
	if _, err := blob.Write(content); err != nil {
		return plumbing.ZeroHash, err
	}
	return w.put(blob)
}

func (w *writer) tree(entries []object.TreeEntry) (plumbing.Hash, error) {
	sort.Sort(object.TreeEntrySorter(entries))
	return w.store(&object.Tree{Entries: entries})
}

func (w *writer) store(o object.Object) (plumbing.Hash, error) {
	encoded := &plumbing.MemoryObject{}
	if err := o.Encode(encoded); err != nil {
		return plumbing.ZeroHash, err
	}
	return w.put(encoded)
}
