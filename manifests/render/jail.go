package render

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"path"
	"path/filepath"
	"strings"

	"sigs.k8s.io/kustomize/kyaml/filesys"

	"github.com/refloat-dev/refloat/manifests/source/tree"
)

// jail gives kustomize read-only access to the repository and to nothing else.
type jail struct {
	ctx context.Context
	r   *renderer
	// overlay replaces files of the repository. The keys are paths in it.
	overlay map[string][]byte
	// turns are files of the overlay that have another content for each read.
	turns map[string][][]byte
	// abridged replaces files that are not in the overlay: see schemas.go.
	abridged     map[string][]byte
	needsSchemas bool
}

var (
	errOutside  = errors.New("is outside the repository")
	errReadOnly = errors.New("the repository is read-only")
	// errNotForBuilds is the error of the methods that only other commands of kustomize call.
	errNotForBuilds = errors.New("a build can only read files by name")
)

// name converts a path of kustomize to a path in the repository.
func (j *jail) name(p string) (string, error) {
	if !path.IsAbs(p) {
		p = path.Join(jailRoot, p)
	}
	p = path.Clean(p)
	if p == jailRoot {
		return ".", nil
	}
	name, inside := strings.CutPrefix(p, jailRoot+"/")
	if !inside || !fs.ValidPath(name) {
		return "", fmt.Errorf("%s %w", p, errOutside)
	}
	return name, nil
}

// CleanedAbs implements filesys.FileSystem. It resolves symbolic links, so that kustomize
// recognizes directories that it has already visited.
func (j *jail) CleanedAbs(p string) (filesys.ConfirmedDir, string, error) {
	name, err := j.name(p)
	if err != nil {
		return "", "", err
	}
	if _, ok := j.overlay[name]; ok {
		return filesys.ConfirmedDir(inJail(path.Dir(name))), path.Base(name), nil
	}
	if name, err = Delink(j.r.files, name); err != nil {
		return "", "", err
	}
	info, err := fs.Stat(j.r.files, name)
	if err != nil {
		return "", "", fmt.Errorf("%s: %w", name, tree.PathCause(err))
	}
	if info.IsDir() {
		return filesys.ConfirmedDir(inJail(name)), "", nil
	}
	return filesys.ConfirmedDir(inJail(path.Dir(name))), path.Base(name), nil
}

// Delink resolves the symbolic links of a path.
func Delink(files fs.FS, name string) (string, error) {
	linker, ok := files.(fs.ReadLinkFS)
	if !ok {
		return name, nil
	}
	const most = 40
	resolved, pending := ".", strings.Split(name, "/")
	for links := 0; len(pending) > 0; {
		next := path.Join(resolved, pending[0])
		pending = pending[1:]
		if next == ".." || strings.HasPrefix(next, "../") {
			return "", fmt.Errorf("%s %w", name, errOutside)
		}
		info, err := linker.Lstat(next)
		if err != nil {
			return "", fmt.Errorf("%s: %w", next, tree.PathCause(err))
		}
		if info.Mode()&fs.ModeSymlink == 0 {
			resolved = next
			continue
		}
		if links++; links > most {
			return "", fmt.Errorf("%s: too many symbolic links", name)
		}
		target, err := linker.ReadLink(next)
		if err != nil || path.IsAbs(target) {
			return "", fmt.Errorf("%s %w", next, errOutside)
		}
		pending = append(strings.Split(target, "/"), pending...)
	}
	return resolved, nil
}

// ReadFile implements filesys.FileSystem.
func (j *jail) ReadFile(p string) ([]byte, error) {
	if j.ctx.Err() != nil {
		return nil, context.Cause(j.ctx)
	}
	name, err := j.name(p)
	if err != nil {
		return nil, err
	}
	content, err := j.content(name)
	if len(j.abridged) > 0 && namesSchema(content) {
		j.needsSchemas = true // kustomize ignores the error for some files
		return nil, errSchemaNeeded
	}
	return content, err
}

func (j *jail) content(name string) ([]byte, error) {
	if turns := j.turns[name]; len(turns) > 0 {
		j.turns[name] = turns[1:]
		return bytes.Clone(turns[0]), nil
	}
	if content, ok := j.overlay[name]; ok {
		return bytes.Clone(content), nil
	}
	if content, ok := j.abridged[name]; ok {
		return bytes.Clone(content), nil
	}
	content, err := j.r.read(name)
	if err != nil {
		return nil, err
	}
	return j.r.substituted(name, content)
}

// substituted replaces variables in files that look like manifests or kustomizations.
func (r *renderer) substituted(name string, content []byte) ([]byte, error) {
	if r.options.Variables == nil || (!IsManifestName(name) && !isKustomizationName(path.Base(name))) {
		return content, nil
	}
	return substitute(name, 1, content, r.options, maxFileBytes)
}

// Exists implements filesys.FileSystem.
func (j *jail) Exists(p string) bool {
	name, err := j.name(p)
	if err != nil {
		return false
	}
	if _, ok := j.overlay[name]; ok {
		return true
	}
	_, err = fs.Stat(j.r.files, name)
	return err == nil
}

// IsDir implements filesys.FileSystem.
func (j *jail) IsDir(p string) bool {
	name, err := j.name(p)
	if err != nil {
		return false
	}
	info, err := fs.Stat(j.r.files, name)
	return err == nil && info.IsDir()
}

// Open implements filesys.FileSystem.
func (*jail) Open(string) (filesys.File, error) { return nil, errNotForBuilds }

// ReadDir implements filesys.FileSystem.
func (*jail) ReadDir(string) ([]string, error) { return nil, errNotForBuilds }

// Glob implements filesys.FileSystem.
func (*jail) Glob(string) ([]string, error) { return nil, errNotForBuilds }

// Walk implements filesys.FileSystem.
func (*jail) Walk(string, filepath.WalkFunc) error { return errNotForBuilds }

// Create implements filesys.FileSystem.
func (*jail) Create(string) (filesys.File, error) { return nil, errReadOnly }

// Mkdir implements filesys.FileSystem.
func (*jail) Mkdir(string) error { return errReadOnly }

// MkdirAll implements filesys.FileSystem.
func (*jail) MkdirAll(string) error { return errReadOnly }

// RemoveAll implements filesys.FileSystem.
func (*jail) RemoveAll(string) error { return errReadOnly }

// WriteFile implements filesys.FileSystem.
func (*jail) WriteFile(string, []byte) error { return errReadOnly }
