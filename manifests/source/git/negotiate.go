package git

import (
	"context"
	"errors"
	"fmt"
	"io"
	"maps"
	"slices"
	"strings"

	"github.com/go-git/go-git/v5/plumbing"
	"github.com/go-git/go-git/v5/plumbing/format/pktline"
	"github.com/go-git/go-git/v5/plumbing/protocol/packp"
	"github.com/go-git/go-git/v5/plumbing/protocol/packp/capability"
	"github.com/go-git/go-git/v5/plumbing/protocol/packp/sideband"
	"github.com/go-git/go-git/v5/plumbing/transport"

	"github.com/refloat-dev/refloat/internal/text"
)

// download fetches the wanted commit from a remote. If the server allows it, it fetches only this
// commit, else the history of all branches and tags.
func (f *fetch) download(ctx context.Context, r *remote, limits Limits) (_ fetched, err error) {
	want, began := f.want, f.Now()
	c, err := f.ask(ctx, r, limits)
	if err != nil {
		return fetched{}, err
	}
	adv := c.references
	defer func() {
		c.close()
		if r.retryAfter > 0 { // some servers limit only downloads
			f.remember(ctx, r, look{at: began, references: adv, err: err})
		}
	}()

	if want.commit.IsZero() || want.byTag {
		tip, ref, err := r.resolve(adv, want)
		if err != nil {
			return fetched{}, err
		}
		got := f.held(ctx, adv, tip, ref)
		if got.store == nil {
			got, err = r.single(ctx, c, tip, ref, limits)
		}
		if err == nil && !want.commit.IsZero() && got.commit != want.commit {
			return fetched{}, movedTag(r.display, ref, got.commit, want.commit)
		}
		return got, err
	}
	if offers(adv, want.commit) {
		got, err := r.single(ctx, c, want.commit, want.String(), limits)
		if err == nil || !refused(err) {
			return got, err
		}
	}
	c.close()
	return r.fromHistory(ctx, want, limits)
}

// connection is a session with a server that has sent its references.
type connection struct {
	references *packp.AdvRefs
	// uploadPack can be called only once, and close more often.
	uploadPack func(context.Context, *packp.UploadPackRequest) (*packp.UploadPackResponse, error)
	close      func()
}

// open reads the references of the remote.
func (r *remote) open(ctx context.Context, limits Limits) (*connection, error) {
	open := r.openHTTP
	if r.endpoint.Protocol == "ssh" {
		open = r.openSSH
	}
	c, err := open(ctx, limits)
	if err != nil {
		return nil, r.unreachable(err)
	}
	return c, nil
}

// resolve returns the object to request, which is the tag object for an annotated tag, and the name
// of the reference.
func (r *remote) resolve(adv *packp.AdvRefs, want target) (plumbing.Hash, string, error) {
	names := slices.Collect(maps.Keys(adv.References))
	ref := want.ref
	switch {
	case want.semver != nil:
		of := func(name string) plumbing.Hash {
			if peeled, ok := adv.Peeled[name]; ok {
				return peeled
			}
			return adv.References[name]
		}
		best, err := newest(want.semver, r.display, names, func(name string) bool {
			return want.commit.IsZero() || of(name) == want.commit
		})
		if err != nil {
			return plumbing.ZeroHash, "", err
		}
		ref = plumbing.ReferenceName(best)
	case ref == "" && adv.Head == nil:
		return plumbing.ZeroHash, "", fmt.Errorf("repository %s has no default branch: set a branch", r.display)
	case ref == "":
		return *adv.Head, want.String(), nil
	}
	if hash, ok := adv.References[ref.String()]; ok {
		return hash, ref.String(), nil
	}
	return plumbing.ZeroHash, "", refNotFound(r.display, ref, names)
}

// refNotFound suggests similar references of the same type.
func refNotFound(url string, want plumbing.ReferenceName, names []string) error {
	kind, prefix, short := "branch", "refs/heads/", want.Short()
	switch {
	case want.IsTag():
		kind, prefix = "tag", "refs/tags/"
	case !want.IsBranch():
		kind, prefix, short = "reference", "refs/", want.String()
	}
	var same []string
	for _, n := range names {
		if after, ok := strings.CutPrefix(n, prefix); ok {
			same = append(same, after)
		}
	}
	slices.Sort(same)
	return &RefNotFoundError{
		URL: url, Ref: fmt.Sprintf("%s %q", kind, short), Near: text.Near(strings.TrimPrefix(short, prefix), same),
	}
}

// offers reports whether the server allows a request for a single commit.
func offers(adv *packp.AdvRefs, commit plumbing.Hash) bool {
	if adv.Capabilities.Supports(capability.AllowReachableSHA1InWant) ||
		adv.Capabilities.Supports(capability.AllowTipSHA1InWant) {
		return true
	}
	if adv.Head != nil && *adv.Head == commit {
		return true
	}
	for _, hash := range adv.References {
		if hash == commit {
			return true
		}
	}
	return false
}

// refused reports whether the server rejected the request for this object.
//
// Foreign text: git upload-pack says so only in words.
func refused(err error) bool {
	if _, ok := errors.AsType[*pktline.ErrorLine](err); ok {
		return true
	}
	message := err.Error()
	return text.ContainsAny(message, "not our ref", "unadvertised object") ||
		errors.Is(err, transport.ErrEmptyUploadPackRequest) || errors.Is(err, io.ErrUnexpectedEOF)
}

// single fetches one object without history.
func (r *remote) single(ctx context.Context, c *connection, tip plumbing.Hash, ref string, limits Limits) (fetched, error) {
	pack, err := c.receive(ctx, []plumbing.Hash{tip}, 1)
	if err != nil {
		return fetched{}, r.interrupted(err, ref+": read its objects")
	}
	st, err := openPack(ctx, pack, limits)
	if err != nil {
		return fetched{}, fmt.Errorf("repository %s, %s: %w", r.display, ref, err)
	}
	commit, tags, err := st.peel(tip)
	if err != nil {
		return fetched{}, fmt.Errorf("repository %s, %s: %w", r.display, ref, err)
	}
	return fetched{commit: commit, ref: ref, pack: pack, store: st, tags: tags}, nil
}

// fromHistory reads all branches and tags with their history and extracts the commit.
func (r *remote) fromHistory(ctx context.Context, want target, limits Limits) (fetched, error) {
	c, err := r.open(ctx, limits)
	if err != nil {
		return fetched{}, err
	}
	defer c.close()

	pack, err := c.receive(ctx, tips(c.references), 0)
	if err != nil {
		return fetched{}, r.interrupted(err, fmt.Sprintf("read its history to find commit %s", want.commit))
	}
	all, err := openPack(ctx, pack, limits)
	if err != nil {
		return fetched{}, fmt.Errorf("repository %s: %w", r.display, err)
	}
	if _, err := all.commit(want.commit); err != nil {
		return fetched{}, &CommitNotFoundError{URL: r.display, Commit: want.commit.String()}
	}
	return r.packedAlone(ctx, all, fetched{commit: want.commit, ref: want.String()}, limits)
}

// tips returns the objects that branches and tags point to, without duplicates and in a fixed
// order.
func tips(adv *packp.AdvRefs) []plumbing.Hash {
	var all []plumbing.Hash
	for name, hash := range adv.References {
		if text.HasAnyPrefix(name, "refs/heads/", "refs/tags/") {
			all = append(all, hash)
		}
	}
	plumbing.HashesSort(all)
	return slices.Compact(all)
}

// receive requests objects and returns the pack. It has the complete history if depth is 0, or if the server cannot cut it.
func (c *connection) receive(ctx context.Context, wants []plumbing.Hash, depth int) ([]byte, error) {
	offered := c.references.Capabilities
	req := packp.NewUploadPackRequestFromCapabilities(offered)
	req.Wants = wants
	if depth > 0 && offered.Supports(capability.Shallow) {
		req.Depth = packp.DepthCommits(depth)
		_ = req.Capabilities.Set(capability.Shallow) // it fails only for wrong arguments
	}
	if offered.Supports(capability.NoProgress) {
		_ = req.Capabilities.Set(capability.NoProgress)
	}
	response, err := c.uploadPack(ctx, req)
	if err != nil {
		return nil, err
	}
	defer func() { _ = response.Close() }()
	pack, err := io.ReadAll(demultiplexed(req.Capabilities, response))
	if err == nil && len(pack) == 0 {
		return nil, transport.ErrEmptyUploadPackRequest
	}
	return pack, err
}

func demultiplexed(caps *capability.List, r io.Reader) io.Reader {
	switch {
	case caps.Supports(capability.Sideband64k):
		return sideband.NewDemuxer(sideband.Sideband64k, r)
	case caps.Supports(capability.Sideband):
		return sideband.NewDemuxer(sideband.Sideband, r)
	}
	return r
}
