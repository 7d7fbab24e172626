package flux

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"path"
	"regexp"
	"slices"
	"strings"

	"github.com/refloat-dev/refloat/internal/nested"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/index"
	"github.com/refloat-dev/refloat/manifests/redact"
	"github.com/refloat-dev/refloat/manifests/source"
	"github.com/refloat-dev/refloat/manifests/source/tree"
)

// Bootstrap is the name that Flux gives to the repository that it was installed from.
const Bootstrap = "flux-system"

// sourceTree contains the files of a source object.
type sourceTree struct {
	files fs.FS
	// where names the source in messages.
	where string
	// prefix is the prefix of file names from other repositories.
	prefix string
	// commit is set for Git repositories, and own is true for the snapshot.
	commit string
	own    bool
}

// source returns the files of a source. above lists the sources that need it, so that it cannot depend on itself.
func (e *Expander) source(ctx context.Context, r *reader, field string, ref reference, above ...string) (*sourceTree, error) {
	id := r.id(sourceKind(ref.Kind), ref.Namespace, ref.Name)
	circular := slices.Contains(above, id.String())
	above = append(slices.Clip(above), id.String())
	if circular {
		return nil, r.faultf(field, "names a source that depends on itself: %s", strings.Join(above, " -> "))
	}
	switch ref.Kind {
	case "GitRepository":
		return e.gitRepository(ctx, r, field, id, above)
	case "OCIRepository":
		if e.Closed && e.isOwnArtifact(r, id) {
			return e.own(r, gitSpec{}, id)
		}
		return e.ociRepository(ctx, r, field, id)
	case "ExternalArtifact":
		return e.externalArtifact(ctx, r, field, id, above)
	case "":
		return nil, r.faultf(field, "has no kind")
	case "Bucket":
		return nil, r.unsupportedf(field, "names %s, which is %w, because only Flux reads buckets: "+
			"use a Git repository or an OCI registry", id, manifests.Unsupported)
	}
	return nil, r.unsupportedf(field, "names %s, whose kind is %w", id, manifests.Unsupported)
}

// missing returns the error for a source that no unit has rendered so far.
func missing(r *reader, field string, id manifests.ID) error {
	return &NotYetError{LeftToTool: true, Err: r.faultf(field, "names %s, which is not in the repository", id)}
}

func (e *Expander) gitRepository(ctx context.Context, r *reader, field string, id manifests.ID, above []string) (*sourceTree, error) {
	if e.Unknown[id] {
		return e.own(r, gitSpec{}, id)
	}
	o, ok := r.state.Get(id)
	if !ok {
		if id.Name != Bootstrap {
			return nil, missing(r, field, id)
		}
		if r.waitForOptional {
			return nil, &NotYetError{Err: missing(r, field, id)}
		}
		return e.own(r, gitSpec{}, id)
	}
	var spec gitSpec
	if _, err := decode(o, &spec); err != nil {
		return nil, fmt.Errorf("%s: %s: spec cannot be read: %w", o.Origin, id, err)
	}
	var t *sourceTree
	var err error
	if e.isOwn(r, o, spec) {
		if spec.Verify != nil && len(e.Snapshot.SignedBy) == 0 {
			r.warnf("%s requires signatures of this repository (spec.verify), but Refloat did not check any: "+
				"set spec.source.verify of a RecoveryPlan", id)
		}
		t, err = e.own(r, spec, id)
	} else {
		t, err = e.other(ctx, r, field, id, spec)
	}
	if err != nil || len(spec.Include) == 0 {
		return t, err
	}
	return e.included(ctx, r, t, id, spec, above)
}

// isOwn reports whether a GitRepository is the repository that is being rendered.
func (e *Expander) isOwn(r *reader, o manifests.Object, spec gitSpec) bool {
	if e.Repository.With(e.Snapshot.URL).Has(spec.URL) {
		return o.GetName() == Bootstrap || e.sameRef(spec.Ref) && !e.onlyOnBranch(r, spec.Ref.Branch)
	}
	if o.GetName() != Bootstrap {
		return false
	}
	// Flux writes this object into the repository that it refers to.
	dir := path.Base(path.Dir(o.Origin.File))
	if dir != Bootstrap && len(r.state.List(sourceKind("GitRepository"))) > 1 {
		return false
	}
	if e.Repository.OnServer() {
		// It does not name the definition, so that all which use this source share one warning.
		r.warnings = append(r.warnings, manifests.Warningf("GitRepository %s/%s (%s) is treated as this repository, "+
			"although its URL is different", o.GetNamespace(), o.GetName(), redact.URL(spec.URL)))
	}
	return true
}

// onlyOnBranch reports whether a definition seems to read a branch with other content, because the snapshot lacks its path.
func (e *Expander) onlyOnBranch(r *reader, branch string) bool {
	if !e.Assume || branch == "" || source.IsMainBranch(branch) || e.Snapshot.Reference() == "refs/heads/"+branch {
		return false
	}
	_, err := fs.Stat(e.Snapshot.FS, clean(nested.String(r.def.Object, "spec", "path")))
	return err != nil
}

// isOwnArtifact reports whether Flux was installed to sync a directory of the snapshot from an OCIRepository. CI then
// makes the artifact from the same files, and a check of them need not wait for that.
func (e *Expander) isOwnArtifact(r *reader, id manifests.ID) bool {
	root, found := r.state.Get(manifests.NewID(index.FluxKustomization, id.Namespace, id.Name))
	if !found || id.Name != Bootstrap || nested.String(root.Object, "spec", "sourceRef", "kind") != id.Kind {
		return false
	}
	artifact, found := r.state.Get(id)
	if !found || release.MatchString(fmt.Sprint(nested.Field(artifact.Object, "spec", "ref"))) {
		return false
	}
	dir := clean(nested.String(root.Object, "spec", "path"))
	if info, err := fs.Stat(e.Snapshot.FS, dir); dir == "." || err != nil || !info.IsDir() {
		return false
	}
	r.warnings = append(r.warnings, manifests.Warningf("%s is read from this repository, because that has its path %s", id, dir))
	return true
}

// release matches a reference to an artifact that does not follow a branch.
var release = regexp.MustCompile(`\d+\.\d+|sha256:|semver:`)

// sameRef reports whether the reference can mean the rendered commit.
func (e *Expander) sameRef(ref gitRef) bool {
	here := e.Snapshot.Ref
	if e.Snapshot.Origin != "" && ref.Tag+ref.SemVer != "" {
		here = e.Snapshot.Reference() // the branch of a clone stands in for any branch, but not for a release
	}
	branch, isBranch := strings.CutPrefix(here, "refs/heads/")
	tag, isTag := strings.CutPrefix(here, "refs/tags/")
	switch {
	case ref.Commit != "":
		return e.Snapshot.Commit == "" || e.Snapshot.Commit == ref.Commit
	case ref.Name != "":
		return !isBranch && !isTag || ref.Name == here
	case ref.SemVer != "":
		return !isBranch
	case ref.Tag != "":
		return !isBranch && (!isTag || tag == ref.Tag)
	case ref.Branch != "":
		return !isBranch || branch == ref.Branch
	}
	return true
}

// own returns the files of the snapshot that source-controller would archive.
func (e *Expander) own(r *reader, spec gitSpec, id manifests.ID) (*sourceTree, error) {
	whole := sourceTree{files: e.Snapshot.FS, where: "this repository", commit: e.Snapshot.Commit, own: true}
	return e.partOf(r, "spec.sourceRef", id, spec, "own", whole)
}

// credentials returns the data of a Secret in the namespace of a source.
func (r *reader) credentials(source manifests.ID, ref *local) (map[string][]byte, error) {
	if ref == nil {
		return nil, nil
	}
	id := manifests.NewID(index.Secret, source.Namespace, ref.Name)
	o, ok := r.state.Get(id)
	if !ok {
		return nil, r.notYetf("", "%s needs the credentials in %s, which is not in the repository: %w", source, id, manifests.NoBootstrapSecret)
	}
	if manifests.HasSOPSData(o.Object) { // another unit may still decrypt it
		return nil, r.notYetf("", "%s needs the credentials in %s, which is still encrypted at %s: %w",
			source, id, o.Origin, manifests.NoBootstrapSecret)
	}
	data, err := dataOf(o)
	if err != nil {
		return nil, r.faultf("", "%s cannot be read: %w", id, err)
	}
	return data, nil
}

// login is credentials for a registry or a repository. Many are public, and have a login only for a rate limit or by habit.
func (r *reader) login(source manifests.ID, ref *local) (map[string][]byte, error) {
	data, err := r.credentials(source, ref)
	if r.assume && errors.As(err, new(*NotYetError)) {
		return nil, nil
	}
	return data, err
}

// included adds the files of included repositories to a tree.
func (e *Expander) included(
	ctx context.Context,
	r *reader,
	t *sourceTree,
	id manifests.ID,
	spec gitSpec,
	above []string,
) (*sourceTree, error) {
	files := tree.New()
	if err := graft(files, t.files, ".", ".", nil); err != nil {
		return nil, err
	}
	for _, inc := range spec.Include {
		from, err := e.source(ctx, r, "spec.sourceRef",
			reference{Kind: "GitRepository", Namespace: id.Namespace, Name: inc.Repository.Name}, above...)
		if err != nil {
			return nil, err
		}
		to := cmp.Or(inc.ToPath, inc.Repository.Name)
		if err := graft(files, from.files, clean(inc.FromPath), clean(to), nil); err != nil {
			return nil, r.faultf("spec.sourceRef", "names %s, which includes %s: %w", id, inc.Repository.Name, err)
		}
	}
	whole := *t
	whole.files = files
	return &whole, nil
}

// UnlistedSource returns the GitRepository of a Kustomization if the manifests lack it, and it seems to be this repository:
// they have no other source for that, and it has the path. Terraform and the extensions of clouds create such a source.
func (e *Expander) UnlistedSource(def manifests.Object, s State) (manifests.ID, bool) {
	ref, dir := nested.Map(def.Object, "spec", "sourceRef"), clean(nested.String(def.Object, "spec", "path"))
	namespace := cmp.Or(nested.String(ref, "namespace"), def.GetNamespace())
	id := manifests.NewID(sourceKind(nested.String(ref, "kind")), namespace, nested.String(ref, "name"))
	if _, err := fs.Stat(e.Snapshot.FS, dir); err != nil || dir == "." || id.Kind != "GitRepository" {
		return id, false
	}
	for _, o := range s.List(id.GroupKind()) {
		isOwn := o.GetName() == Bootstrap || e.Repository.With(e.Snapshot.URL).Has(nested.String(o.Object, "spec", "url"))
		if isOwn || o.ID() == id {
			return id, false
		}
	}
	return id, true
}
