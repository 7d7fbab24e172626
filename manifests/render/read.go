package render

import (
	"bytes"
	"context"
	"fmt"
	"io"
	"io/fs"
	"path"
	"regexp"
	"runtime"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"unicode/utf8"

	"golang.org/x/sync/errgroup"
	"golang.org/x/text/encoding/unicode"
	"golang.org/x/text/transform"

	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/kinds/tools"
	"github.com/refloat-dev/refloat/manifests/source/tree"
)

// budget counts the bytes that a rendering has read. A file that several overlays share counts
// once.
type budget struct {
	bytes atomic.Int64
	seen  sync.Map // file -> struct{}
}

func (b *budget) add(file string, bytes int) int64 {
	if _, again := b.seen.LoadOrStore(file, struct{}{}); again {
		return b.bytes.Load()
	}
	return b.bytes.Add(int64(bytes))
}

// read returns the content of a file within the limits. It checks the size first, so that it never
// reads a huge file.
func (r *renderer) read(file string) ([]byte, error) {
	info, err := fs.Stat(r.files, file)
	if err != nil {
		return nil, inputErrorf(file, 0, "cannot be read: %v", tree.PathCause(err))
	}
	tooLarge := func(size string) error {
		return inputErrorf(file, 0, "is %s bytes, more than the limit of %d for a manifest", size, maxFileBytes)
	}
	if !info.Mode().IsRegular() {
		return nil, inputErrorf(file, 0, "is not a regular file")
	}
	if info.Size() > maxFileBytes {
		return nil, tooLarge(fmt.Sprint(info.Size()))
	}
	f, err := r.files.Open(file)
	if err != nil {
		return nil, inputErrorf(file, 0, "cannot be read: %v", tree.PathCause(err))
	}
	defer func() { _ = f.Close() }()
	var content bytes.Buffer
	content.Grow(int(info.Size()) + bytes.MinRead)
	if _, err := content.ReadFrom(io.LimitReader(f, maxFileBytes+1)); err != nil {
		return nil, inputErrorf(file, 0, "cannot be read: %v", tree.PathCause(err))
	}
	if content.Len() > maxFileBytes {
		return nil, tooLarge("more") // the file grew during the read
	}
	if r.budget.add(file, content.Len()) > maxTotalBytes {
		return nil, inputErrorf(file, 0, "more than %d bytes of manifests in all", maxTotalBytes)
	}
	return content.Bytes(), nil
}

// mixedFiles reads the files of a directory, which may also contain other files than manifests.
// Those are skipped with a warning. If there are no manifests at all, each file returns an error
// instead.
func (r *renderer) mixedFiles(ctx context.Context, unit string, all found) ([]manifests.Object, error) {
	var (
		mu    sync.Mutex
		names []string
	)
	objects, err := r.eachEntryFile(ctx, all.files, func(file string, data []byte) ([]manifests.Object, error) {
		if unrelated(data) {
			if tool := tools.Of(file, func() []byte { return data }); tool != nil && bytes.Contains(data, []byte("chart:")) {
				r.warnings.addf("%s: skipped the charts that %s installs: "+
					"use HelmReleases or Applications, or commit the rendered charts", file, tool.Name)
			}
			mu.Lock()
			defer mu.Unlock()
			names = append(names, file)
			return nil, nil
		}
		return r.manifests(unit, file, data)
	})
	names = text.Distinct(names)
	switch {
	case err != nil || len(names) == 0:
		return objects, err
	case len(names) == len(all.files) && len(all.kustomizations) == 0:
		if fault := r.programmed(unit); fault != nil {
			return nil, fault
		}
		return r.plainFiles(ctx, unit, all.files)
	}
	const shown = 10
	r.warnings.addf("%s: skipped files that are not Kubernetes manifests: %s", unit, text.List(names, shown, ", "))
	return objects, nil
}

// manifestKey matches a field that every object has, at the start of a document or list item.
var manifestKey = regexp.MustCompile(`(?m)^(?:---[ \t]+|- +)?["']?(?:apiVersion|kind|metadata)["']?[ \t]*:`)

// unrelated reports whether a YAML or JSON file is not a manifest, for example the values of a
// chart. It also matches files that cannot be parsed, such as templates of other tools. Files that
// could be an invalid manifest do not match.
func unrelated(data []byte) bool {
	first := bytes.TrimLeft(bytes.TrimPrefix(data, utf8Mark), "\r\n")
	for len(first) > 0 && (first[0] == '#' || bytes.HasPrefix(first, []byte("---"))) {
		_, first, _ = bytes.Cut(first, []byte("\n"))
		first = bytes.TrimLeft(first, "\r\n")
	}
	switch {
	case len(first) == 0, manifestKey.Match(data), bytes.HasPrefix(data, lfsSignature), !utf8.Valid(data):
		return false
	case first[0] == '{', first[0] == '[', first[0] == ' ', bytes.Contains(data, []byte("\n{")):
		return !bytes.Contains(data, []byte("apiVersion")) // written on one line, or completely indented
	}
	return true
}

// plainFiles reads manifests.
func (r *renderer) plainFiles(ctx context.Context, unit string, files []string) ([]manifests.Object, error) {
	return r.eachFile(ctx, files, func(file string, data []byte) ([]manifests.Object, error) { return r.manifests(unit, file, data) })
}

// eachFile reads many files in parallel and keeps their order.
func (r *renderer) eachFile(
	ctx context.Context,
	files []string,
	parse func(file string, data []byte) ([]manifests.Object, error),
) ([]manifests.Object, error) {
	perFile, err := inParallel(ctx, files, path.Clean, func(file string) ([]manifests.Object, error) {
		data, err := r.read(file)
		if err != nil {
			return nil, err
		}
		return parse(file, data)
	})
	if err != nil {
		return nil, err
	}
	return slices.Concat(perFile...), nil
}

// inParallel calls parse for many items at once. It returns the results in order, and the errors of all items.
// fileOf names the file that is to blame for a panic of the parser.
func inParallel[I, T any](ctx context.Context, items []I, fileOf func(I) string, parse func(I) (T, error)) ([]T, error) {
	results := make([]T, len(items))
	faults := make([]error, len(items))
	var group errgroup.Group
	group.SetLimit(runtime.GOMAXPROCS(0))
	for i, item := range items {
		group.Go(func() error {
			if ctx.Err() != nil {
				return context.Cause(ctx)
			}
			faults[i] = recovered(fileOf(item), func() (err error) {
				results[i], err = parse(item)
				return err
			})
			return nil
		})
	}
	if err := group.Wait(); err != nil {
		return nil, err
	}
	return results, joined(faults)
}

func (r *renderer) manifests(unit, file string, data []byte) ([]manifests.Object, error) {
	if skipped(data) {
		r.warnings.addf("%s: skipped: it is marked +argocd:skip-file-rendering", file)
		return nil, nil
	}
	docs, err := r.documents(file, data)
	if err != nil {
		return nil, err
	}
	var objects []manifests.Object
	forFlux := r.besideFlux || r.options.Ignored != nil && bytes.Contains(data, fluxAPI)
	for _, d := range docs {
		d.forFlux = forFlux
		if forFlux {
			d.quoteAnnotations()
		}
		found, err := r.objects(unit, file, d)
		if err != nil {
			return nil, err
		}
		objects = append(objects, found...)
	}
	return objects, nil
}

// skipped reports whether the file contains Argo CD's marker for files that are not manifests.
func skipped(data []byte) bool {
	return bytes.Contains(data, []byte("+argocd:skip-file-rendering"))
}

var (
	utf8Mark     = []byte("\xef\xbb\xbf")
	lfsSignature = []byte("version https://git-lfs.github.com/spec/")
)

// UTF8 converts text that starts with a byte order mark. It returns other data unchanged.
func UTF8(data []byte) []byte {
	if text, _, err := transform.Bytes(unicode.BOMOverride(transform.Nop), data); err == nil {
		return text
	}
	return data
}

// Terminated ends the last line, as the YAML reader of Kubernetes does. A block scalar at the end of
// the text keeps that line break.
func Terminated(text string) string { return strings.TrimSuffix(text, "\n") + "\n" }

// textOf checks that a file is valid text for YAML and removes a byte order mark.
func textOf(file string, data []byte) ([]byte, error) {
	data = bytes.TrimPrefix(data, utf8Mark)
	if bytes.HasPrefix(data, lfsSignature) {
		return nil, inputErrorf(file, 1, "is a Git LFS pointer, not the file itself: store manifests in Git, not in LFS")
	}
	if bytes.HasPrefix(data, []byte("\xff\xfe")) || bytes.HasPrefix(data, []byte("\xfe\xff")) {
		return nil, inputErrorf(file, 1, "is UTF-16 text: save it as UTF-8")
	}
	if i := bytes.IndexByte(data, 0); i >= 0 {
		return nil, inputErrorf(file, lineAt(data, i), "contains a NUL byte, so it is not a text file")
	}
	line := 0
	for text := range bytes.Lines(data) {
		line++
		if !utf8.Valid(text) {
			return nil, inputErrorf(file, line, "is not valid UTF-8")
		}
	}
	return data, nil
}

// lineAt returns the line of an offset, from 1.
func lineAt(data []byte, offset int) int {
	return 1 + bytes.Count(data[:min(offset, len(data))], []byte("\n"))
}

// ReadFile reads a file of a repository that is not a manifest. It checks the size first, so that it never reads a huge file.
func ReadFile(files fs.FS, name string, limit int64) ([]byte, error) {
	if info, err := fs.Stat(files, name); err == nil && info.Size() > limit {
		return nil, fmt.Errorf("%s is larger than %d bytes", name, limit)
	}
	data, err := fs.ReadFile(files, name)
	if err != nil {
		return nil, fmt.Errorf("%s cannot be read: %w", name, tree.PathCause(err))
	}
	return data, nil
}
