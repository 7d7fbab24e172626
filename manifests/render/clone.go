package render

import (
	"context"
	"fmt"
	"io/fs"
	"net/url"
	"path"
	"path/filepath"
	"strings"

	"github.com/refloat-dev/refloat/manifests/source/tree"
)

// Cloner fetches another Git repository at a revision, which is a branch, a tag or a commit; ""
// means the default branch.
type Cloner func(ctx context.Context, repository, revision string) (fs.FS, error)

// remoteBase is a directory of another repository that a kustomization names.
type remoteBase struct{ repository, revision, dir string }

// remotesDir contains other repositories during the build of a kustomization.
const remotesDir = ".remote"

// place returns the directory of the repository in the tree that is built. It appears in messages.
func (b remoteBase) place() string {
	_, at, ok := strings.Cut(shownURL(b.repository), "://")
	if !ok {
		at = strings.Replace(b.repository[strings.Index(b.repository, "@")+1:], ":", "/", 1)
	}
	if b.revision != "" {
		at += "@" + b.revision
	}
	return remotesDir + "/" + at // not cleaned, so that a path with .. is invalid
}

// baseOf parses an address that kustomize treats as a directory to clone. The repository ends at
// .git or //. Otherwise it consists of the first two names, as on the large code hosts.
func baseOf(value string) (remoteBase, bool) {
	text, query, _ := strings.Cut(strings.TrimPrefix(strings.TrimSpace(value), "git::"), "?")
	asked, err := url.ParseQuery(query)
	if err != nil {
		return remoteBase{}, false
	}
	b := remoteBase{revision: asked.Get("ref")}
	if b.revision == "" {
		b.revision = asked.Get("version")
	}
	server, at := serverOf(text)
	repository, dir, ok := splitRepository(at)
	b.repository, b.dir = server+repository, path.Clean("./"+strings.Trim(dir, "/"))
	return b, ok && server != "" && fs.ValidPath(b.dir) && fs.ValidPath(b.place())
}

// serverOf splits an address after the host. The server is "" if the address cannot be fetched.
func serverOf(text string) (server, at string) {
	scheme, rest, ok := strings.Cut(text, "://")
	delimiter := "/"
	switch {
	case ok && scheme != "https" && scheme != "http" && scheme != "ssh":
		return "", ""
	case ok:
		scheme += "://"
	case userAt.MatchString(text): // scp syntax
		scheme, rest, delimiter = "", text, ":"
	default:
		scheme, rest = "https://", text
	}
	host, at, ok := strings.Cut(rest, delimiter)
	if !ok || host == "" {
		return "", ""
	}
	return scheme + host + delimiter, at
}

// splitRepository splits an address into the repository and a directory in it.
func splitRepository(at string) (repository, dir string, ok bool) {
	if repository, dir, ok = strings.Cut(at, ".git/"); ok {
		return repository + ".git", dir, repository != ""
	}
	if repository, dir, ok = strings.Cut(at, "//"); ok || strings.HasSuffix(at, ".git") {
		return strings.Trim(repository, "/"), dir, repository != ""
	}
	names := strings.SplitN(at, "/", 3)
	if len(names) < 2 || names[0] == "" || names[1] == "" {
		return "", "", false
	}
	return names[0] + "/" + names[1], strings.Join(names[2:], "/"), true
}

// clone adds another repository to the tree that is built and returns the path of the base. Its
// files are read like those of this repository: within the limits and without running git.
func (s *survey) clone(ctx context.Context, at place, dir string, b remoteBase) (string, bool) {
	root := b.place()
	if !s.r.cloned[root] {
		files, err := s.r.options.Clone(ctx, b.repository, b.revision)
		if err == nil {
			err = s.r.mount(root, files)
		}
		s.r.warnings.addf("%s:%d: %s is fetched from the network, so the commit does not pin its content", at.file, at.line,
			strings.TrimPrefix(root, remotesDir+"/"))
		if err != nil {
			s.faultBy(fmt.Errorf("%w: %w", ErrRemote, err), at, "refers to a directory of another repository: %v", err)
			return "", false
		}
	}
	relative, err := filepath.Rel(dir, path.Join(root, b.dir))
	return filepath.ToSlash(relative), err == nil
}

// mount adds the files of another tree to this one.
func (r *renderer) mount(root string, files fs.FS) error {
	all := tree.Over(r.files, nil)
	err := fs.WalkDir(files, ".", func(name string, d fs.DirEntry, err error) error {
		if err != nil || d.IsDir() {
			return err
		}
		if info, err := fs.Stat(files, name); err != nil || !info.Mode().IsRegular() {
			return nil // a link to a directory or to a missing file, or a submodule
		}
		if all.Link(path.Join(root, name), files, name); all.Len() > maxFiles {
			return fmt.Errorf("it has more than %d files", maxFiles)
		}
		return nil
	})
	if err != nil {
		return tree.PathCause(err)
	}
	r.files = all
	if r.cloned == nil {
		r.cloned = map[string]bool{}
	}
	r.cloned[root] = true
	return nil
}
