// Package render turns paths of a repository into Kubernetes objects.
//
// A directory with a kustomization is built by kustomize inside this process. Any other directory
// is read as plain YAML and JSON, recursively. Nothing is executed, and no local files outside the
// repository are read. The network is used only if Options allow it. Every object has the file and
// line that it came from, and every error names them.
//
// The input is untrusted. Limits bound the size, depth, number and expansion of documents before
// they are decoded.
package render

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"path"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/source/git"
	"github.com/refloat-dev/refloat/manifests/source/inputs"
	"github.com/refloat-dev/refloat/manifests/source/tree"
)

// Options configure a rendering.
type Options struct {
	// Variables replace ${NAME} and ${NAME:=default} in every file before it is parsed. Variables
	// with other names stay; see substitute. nil disables this.
	Variables map[string]string
	// Unescape turns every $${ into ${, as clusterctl and Flux do, not only before names in Variables.
	Unescape bool
	// AllowRemoteBases allows http(s) URLs of files in kustomizations. The result then no longer
	// depends only on the commit.
	AllowRemoteBases bool
	// Offline rejects these URLs even with AllowRemoteBases.
	Offline bool
	// SkipRemote builds a kustomization that fails with ErrRemote without its remote bases, or else skips it.
	// Each such base is a warning with the rule manifests.NotChecked.
	SkipRemote bool
	// Clone fetches other repositories whose directories kustomizations name; nil rejects them. It
	// is used only with AllowRemoteBases.
	Clone Cloner
	// Downloaded is called with the URL, without credentials, and the digest of each remote file; ""
	// if the download failed. It may be nil.
	Downloaded func(address, digest string)
	// Inputs records what is read from the network, or replays it; it may be nil.
	Inputs *inputs.Set
	// DefaultNamespace is set on objects without a namespace, unless their kind is known to be
	// cluster-scoped. "" changes nothing.
	DefaultNamespace string
	// PathNamespaces are default namespaces for single paths. The keys are the paths as passed to
	// Render. They apply only to built-in kinds and to kinds that the result defines.
	PathNamespaces map[string]string
	// GeneratedNames accepts objects that have only a generateName. The caller must name them
	// (manifests.Named) before they can be applied.
	GeneratedNames bool
	// Decrypt decrypts plain files and the objects of a kustomize build, and before a build the
	// files that generators and patches read. nil rejects encrypted documents with ErrEncrypted.
	Decrypt Decrypter
	// Inflate renders the charts in helmCharts of kustomizations; nil rejects them with ErrProgram.
	Inflate Inflater
	// Ignored reports whether a .sourceignore excludes a file or directory from a plain directory.
	// It is set for paths that Flux may read. Files with objects of Flux are then decoded as in Flux.
	Ignored func(name string, isDir bool) bool
	// ForArgoCD keeps objects that are marked as local configuration, and accepts null as a label.
	ForArgoCD bool
	// Kustomize is the release of kustomize to follow.
	Kustomize KustomizeRelease
}

// These limit the cost of a rendering.
const (
	maxFileBytes  = 10 << 20  // of one manifest file
	maxTotalBytes = 512 << 20 // of all manifest files
	maxFiles      = 50_000
	maxDocuments  = 10_000    // in one file
	maxDepth      = 100       // of one document
	maxNodes      = 1_000_000 // in one document, after its aliases are expanded
	maxObjects    = 100_000
)

// Result contains the rendered objects of a set of paths.
type Result struct {
	// Objects are sorted by ID and API version. Each ID occurs once.
	Objects []manifests.Object
	// Digest is the SHA-256 of the objects in canonical form, in hexadecimal. It does not depend on
	// the order of files or on the location of objects.
	Digest string
	// Warnings are messages for users, in a fixed order.
	Warnings []manifests.Problem
}

// Render renders paths of a snapshot. A path is a directory or a single file, relative to the root
// of the snapshot; "." is the root. No paths means the root.
//
// Errors about content are *manifests.Problem, possibly several joined.
func Render(ctx context.Context, snap *git.Snapshot, paths []string, o Options) (*Result, error) {
	r := newRenderer(snap.FS, where(snap), o)
	if len(paths) == 0 {
		paths = []string{"."}
	}
	var all []manifests.Object
	named := map[string]string{}
	for _, p := range paths {
		unit, err := cleanPath(p)
		if err != nil {
			return nil, err
		}
		objects, err := r.unit(ctx, unit)
		if err != nil {
			return nil, err
		}
		// A chart or a remote base that was skipped may be all that a path has.
		if len(objects) == 0 && !slices.ContainsFunc(r.warnings.sorted(), manifests.Problem.Unchecked) {
			return nil, r.empty(unit)
		}
		named[unit] = o.PathNamespaces[p]
		if all = append(all, objects...); len(all) > maxObjects {
			return nil, inputErrorf(unit, 0, "more than %d objects in all", maxObjects)
		}
	}
	Place(all, func(o manifests.Object) string { return named[o.Origin.Unit] })
	return r.result(all)
}

// result normalizes, sorts and digests the objects.
func (r *renderer) result(all []manifests.Object) (*Result, error) {
	for i := range all {
		r.warnings.add(normalize(&all[i], r.options.DefaultNamespace)...)
	}
	all, err := r.deduplicate(all)
	if err != nil {
		return nil, err
	}
	digest, err := Digest(all)
	if err != nil {
		return nil, err
	}
	return &Result{Objects: all, Digest: digest, Warnings: r.warnings.sorted()}, nil
}

func newRenderer(files fs.FS, where string, o Options) *renderer {
	return &renderer{
		files: files, where: where, options: o,
		builtBy: map[*unstructured.Unstructured]string{},
	}
}

// renderer is the state of one call of Render.
type renderer struct {
	files    fs.FS
	where    string
	options  Options
	budget   budget
	warnings warnings
	reduced  reduction
	// forKustomize is true while files are read whose content kustomize will judge.
	forKustomize bool
	// lastKeyWins accepts duplicate keys with a warning.
	lastKeyWins bool
	// changes apply to the kustomization of the rendered directory; nil for none.
	changes         *Changes
	flux            *Flux
	suspectedFaults suspectedFaults
	// besideFlux is true while a plain directory with a Kustomization of Flux is read.
	besideFlux bool
	// builtBy maps an object to the kustomization that built it. If two overlays build the same
	// file, two objects have the same origin.
	builtBy map[*unstructured.Unstructured]string
	// cloned lists the other repositories in files by their directory.
	cloned map[string]bool
}

// location returns the location of an object, with the kustomization that built it.
func (r *renderer) location(o manifests.Object) string {
	if k, ok := r.builtBy[o.Unstructured]; ok {
		return fmt.Sprintf("%s (built by %s)", o.Origin, k)
	}
	return o.Origin.String()
}

// where names the snapshot in messages.
func where(snap *git.Snapshot) string {
	if snap.Commit == "" {
		return snap.URL
	}
	return fmt.Sprintf("commit %.12s of %s", snap.Commit, snap.URL)
}

// cleanPath accepts all common forms of a path in a repository: /a/b, ./a/b, a/b/.
func cleanPath(p string) (string, error) {
	clean := path.Clean("./" + strings.TrimLeft(p, "/"))
	if !fs.ValidPath(clean) {
		return "", fmt.Errorf("path %q leaves the repository", p)
	}
	return clean, nil
}

// unit renders one path.
func (r *renderer) unit(ctx context.Context, unit string) ([]manifests.Object, error) {
	info, err := fs.Stat(r.files, unit)
	if err != nil {
		return nil, r.missing(unit, err)
	}
	if !info.IsDir() {
		if isKustomizationName(path.Base(unit)) && r.isKustomization(unit) {
			return r.kustomize(ctx, unit, path.Dir(unit))
		}
		return r.plainFiles(ctx, unit, []string{unit})
	}
	found, err := r.discover(ctx, unit)
	if err != nil {
		return nil, err
	}
	objects, err := r.mixedFiles(ctx, unit, found)
	if err != nil {
		return nil, err
	}
	for _, dir := range found.kustomizations {
		built, err := r.kustomize(ctx, unit, dir)
		if err != nil {
			return nil, err
		}
		objects = append(objects, built...)
	}
	return objects, nil
}

// missing explains why a path cannot be read and lists the entries next to it.
func (r *renderer) missing(unit string, err error) error {
	if !errors.Is(err, fs.ErrNotExist) {
		return fmt.Errorf("path %q in %s: %w", unit, r.where, tree.PathCause(err))
	}
	parent := path.Dir(unit)
	entries, readErr := fs.ReadDir(r.files, parent)
	for readErr != nil && parent != "." {
		parent = path.Dir(parent)
		entries, readErr = fs.ReadDir(r.files, parent)
	}
	var names []string
	for _, e := range entries {
		if !strings.HasPrefix(e.Name(), ".") {
			names = append(names, e.Name())
		}
	}
	const shown = 12
	return &MissingPathError{Path: unit, Where: r.where, Parent: parent, Entries: text.Some(names, shown)}
}
