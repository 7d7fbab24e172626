package git

import (
	"errors"
	"fmt"
	"strings"

	"github.com/go-git/go-git/v5/plumbing"

	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/manifests/source/versions"
)

// target is what to read: a commit, a reference, a version range, or the default branch.
type target struct {
	commit plumbing.Hash
	ref    plumbing.ReferenceName
	semver *versions.Range
	// byTag is true if even a pinned commit must be read through its tag, because the signature of
	// the tag is required.
	byTag bool
}

func (t target) String() string {
	if !t.commit.IsZero() {
		return "commit"
	}
	return t.key()
}

// key returns the name of the requested reference. It ignores a pinned commit.
func (t target) key() string {
	switch {
	case t.ref != "":
		return t.ref.String()
	case t.semver != nil:
		return "semver " + t.semver.Text + t.semver.Spelling.String()
	}
	return "HEAD"
}

// acceptsTag reports whether the name is one of the requested tags.
func (t target) acceptsTag(name string) bool {
	if t.semver != nil {
		return t.semver.Holds(name)
	}
	return t.ref.IsTag() && t.ref.Short() == name
}

func (o Options) want() (target, error) {
	if given := text.Without([]string{o.Branch, o.Tag, o.SemVer, o.Name}, ""); len(given) > 1 {
		return target{}, fmt.Errorf("only one of branch %q, tag %q, version range %q and name %q can be set", o.Branch, o.Tag, o.SemVer, o.Name)
	}
	var (
		t   target
		err error
	)
	switch {
	case o.Branch != "":
		t.ref = plumbing.NewBranchReferenceName(strings.TrimPrefix(o.Branch, "refs/heads/"))
	case o.Tag != "":
		t.ref = plumbing.NewTagReferenceName(strings.TrimPrefix(o.Tag, "refs/tags/"))
	case o.Name != "":
		if !strings.HasPrefix(o.Name, "refs/") {
			return target{}, fmt.Errorf("reference %q: use its full name, such as refs/heads/main", o.Name)
		}
		t.ref = plumbing.ReferenceName(o.Name)
	case o.SemVer != "":
		if t.semver, err = versions.Parse(o.SemVer, o.Tags); err != nil {
			return target{}, err
		}
	}
	if t.ref != "" {
		if err := t.ref.Validate(); err != nil {
			return target{}, fmt.Errorf("%q is not a valid reference name", t.ref)
		}
	}
	if o.Commit != "" {
		if !plumbing.IsHash(o.Commit) || len(o.Commit) != 40 {
			return target{}, fmt.Errorf("commit %q: use the full hash of 40 hexadecimal digits", o.Commit)
		}
		t.commit = plumbing.NewHash(o.Commit)
		if t.commit.IsZero() {
			return target{}, errors.New("commit 000…0 does not exist")
		}
	}
	return t, o.Verify.suits(&t)
}
