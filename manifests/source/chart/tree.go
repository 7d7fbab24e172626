package chart

import (
	"context"
	"fmt"
	"io/fs"
	"path"
	"strings"

	"helm.sh/helm/v4/pkg/ignore"

	"github.com/refloat-dev/refloat/manifests/source/tree"
)

// IsChart reports whether a directory contains a Chart.yaml.
func IsChart(files fs.FS, dir string) bool {
	return tree.IsFile(files, path.Join(dir, "Chart.yaml"))
}

// TreeOptions configure FromFS.
type TreeOptions struct {
	// Fetch fetches dependencies that the repository does not contain. If it is nil, they are an error.
	Fetch func(ctx context.Context, ref Ref) (*Chart, error)
	// Auth returns the credentials for a dependency's repository; nil means none.
	Auth   func(repository string) (auth Auth, passCredentials bool, err error)
	Limits Limits
}

// FromFS reads a chart from a directory of the repository and applies its .helmignore. Dependencies
// come from its charts directory. Missing ones come from the location in Chart.yaml, which is a
// directory of the repository (file://) or a chart repository, in the version of Chart.lock.
// Symbolic links must not leave the repository. files must ensure this, as the file system of a
// snapshot does.
func FromFS(ctx context.Context, files fs.FS, dir string, o TreeOptions) (*Chart, error) {
	t := &treeReader{ctx: ctx, files: files, options: o, unpack: newUnpacker(o.Limits)}
	return t.chart(path.Clean(dir), 0)
}

// treeReader reads charts of one file system with common limits.
type treeReader struct {
	ctx     context.Context
	files   fs.FS
	options TreeOptions
	unpack  *unpacker
}

func (t *treeReader) chart(dir string, depth int) (*Chart, error) {
	if depth > mostDepth {
		return nil, fmt.Errorf("chart %s: dependencies are nested deeper than %d: %w", dir, mostDepth, ErrLimit)
	}
	if !fs.ValidPath(dir) {
		return nil, Invalidf("chart %s: the path leaves the repository", printable(dir))
	}
	if !IsChart(t.files, dir) {
		return nil, Invalidf("%s is not a chart: it has no Chart.yaml", printable(dir))
	}
	rules := ignore.Empty()
	if text, err := fs.ReadFile(t.files, path.Join(dir, ".helmignore")); err == nil {
		if rules, err = ignore.Parse(strings.NewReader(string(text))); err != nil {
			return nil, Invalidf("%s/.helmignore: %s", dir, printable(err.Error()))
		}
	}
	rules.AddDefaults()
	c := &Chart{Dir: dir}
	if err := t.walk(c, rules, ".", 0); err != nil {
		return nil, fmt.Errorf("chart %s: %w", dir, err)
	}
	if err := c.identify(); err != nil {
		return nil, err
	}
	return c, t.dependencies(c, depth)
}

// walk reads a directory of the chart. It follows links to directories, as Helm does.
func (t *treeReader) walk(c *Chart, rules *ignore.Rules, at string, depth int) error {
	const deepest = 64 // links can create an endless tree
	if depth > deepest {
		return fmt.Errorf("%s: directories are nested deeper than %d: %w", at, deepest, ErrLimit)
	}
	entries, err := fs.ReadDir(t.files, path.Join(c.Dir, at))
	if err != nil {
		return fmt.Errorf("%s cannot be read: %w", at, tree.PathCause(err))
	}
	for _, e := range entries {
		if t.ctx.Err() != nil {
			return context.Cause(t.ctx)
		}
		name := path.Join(at, e.Name())
		info, err := fs.Stat(t.files, path.Join(c.Dir, name))
		if err != nil {
			return fmt.Errorf("%s cannot be read: %w", name, tree.PathCause(err))
		}
		switch {
		case rules.Ignore(name, info):
			continue
		case info.IsDir():
			err = t.walk(c, rules, name, depth+1)
		case info.Mode().IsRegular():
			err = t.file(c, name, info)
		}
		if err != nil {
			return err
		}
	}
	return nil
}

func (t *treeReader) file(c *Chart, name string, info fs.FileInfo) error {
	u := t.unpack
	if u.bytes -= info.Size(); u.bytes < 0 {
		return fmt.Errorf("it contains more than %d bytes: %w", u.limits.ExpandedBytes, ErrLimit)
	}
	data, err := fs.ReadFile(t.files, path.Join(c.Dir, name))
	if err != nil {
		return fmt.Errorf("%s cannot be read: %w", name, tree.PathCause(err))
	}
	more, err := u.add(File{name, data}, 0)
	c.Files = append(c.Files, more...)
	return err
}
