package chart

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"net/url"
	"slices"
	"strings"

	ocidigest "github.com/opencontainers/go-digest"
	sigsyaml "sigs.k8s.io/yaml"

	"github.com/refloat-dev/refloat/internal/defect"
)

// index contains the parts of a chart repository's index that are needed here.
type index struct {
	Entries map[string][]indexEntry `json:"entries"`
}

type indexEntry struct {
	Version string   `json:"version"`
	Digest  string   `json:"digest"`
	URLs    []string `json:"urls"`
}

// fetchHTTP downloads an archive that the repository's index lists.
func (r *session) fetchHTTP(ctx context.Context, idx *index) ([]byte, error) {
	entry, err := r.choose(idx)
	if err != nil {
		return nil, err
	}
	at, err := r.archiveURL(entry)
	if err != nil {
		return nil, err
	}
	data, keep, err := r.getChanged(ctx, download{
		url:        at,
		authorized: r.ref.PassCredentials || sameOrigin(at, r.url),
		limit:      r.limits.ArchiveBytes,
		what:       "archive of chart " + printable(r.ref.Name),
	})
	if errors.Is(err, errNotThere) {
		return nil, Invalidf("chart repository %s lists chart %s %s but does not have its archive: "+
			"the index is out of date",
			r.display, r.ref.Name, printable(entry.Version))
	}
	if err != nil {
		return nil, err
	}
	want := strings.TrimPrefix(entry.Digest, "sha256:")
	if got := ocidigest.FromBytes(data).Encoded(); want != "" && !strings.EqualFold(want, got) {
		return nil, &DigestError{
			Repository: r.display,
			Name:       r.ref.Name,
			Version:    printable(entry.Version),
			Want:       "sha256:" + printable(want),
			Got:        "sha256:" + got,
		}
	}
	r.keep = keep
	return data, nil
}

// choose returns the entry in the index for the reference.
func (r *address) choose(idx *index) (indexEntry, error) {
	entries := idx.Entries[r.ref.Name]
	if len(entries) == 0 {
		names := slices.Collect(maps.Keys(idx.Entries))
		return indexEntry{}, &NotFoundError{Repository: r.display, Name: printable(r.ref.Name), Near: nearNames(names, r.ref.Name)}
	}
	versions := make([]string, len(entries))
	for i, e := range entries {
		versions[i] = e.Version
	}
	version, err := r.versionAmong(versions)
	if err != nil {
		return indexEntry{}, err
	}
	return entries[slices.Index(versions, version)], nil
}

// versionAmong returns the version that the reference asks for, or an error that suggests others.
func (r *address) versionAmong(versions []string) (string, error) {
	version, err := pick(versions, r.ref.Version)
	if err == nil && version == "" {
		return "", r.noVersion(versions)
	}
	return version, err
}

func (r *address) noVersion(versions []string) error {
	near, prerelease := nearVersions(versions)
	want := cmp.Or(r.ref.Version, "*")
	return &NotFoundError{
		what: r.what, Repository: r.display, Name: printable(r.ref.Name), Version: printable(want), Near: near, Prerelease: prerelease,
	}
}

// archiveURL returns the address of the archive. Relative addresses are relative to the repository.
func (r *address) archiveURL(e indexEntry) (*url.URL, error) {
	for _, text := range e.URLs {
		if rest, ok := strings.CutPrefix(text, strings.TrimRight(r.ref.Original, "/")+"/"); ok && r.ref.Original != "" {
			text = rest
		}
		u, err := url.Parse(text)
		if err != nil {
			continue
		}
		base := *r.url
		base.Path = strings.TrimRight(base.Path, "/") + "/"
		at := base.ResolveReference(u)
		if at.RawQuery == "" && sameOrigin(at, r.url) {
			at.RawQuery = r.url.RawQuery
		}
		if at.Scheme == "https" || (at.Scheme == "http" && r.url.Scheme == "http") {
			at.User = nil
			return at, nil
		}
	}
	return nil, Invalidf("chart repository %s has no usable URL for chart %s %s: "+
		"it must be https, or http if the repository uses http", r.display, printable(r.ref.Name), printable(e.Version))
}

// index reads the repository's index once.
func (f *Fetcher) index(ctx context.Context, r *session) (*index, error) {
	key := fmt.Sprintf("%s %q", r.url, r.ref.Auth)
	unlock, err := f.indexLocks.Lock(ctx, key)
	if err != nil {
		return nil, r.failed(ctx, err)
	}
	defer unlock()
	if known, ok := f.indexes.Load(key); ok {
		return known.(*index), nil
	}
	at := *r.url
	at.Path = strings.TrimRight(at.Path, "/") + "/index.yaml"
	data, keep, err := r.getChanged(ctx, download{url: &at, authorized: true, limit: r.limits.IndexBytes, what: "index", changes: true})
	if errors.Is(err, errNotThere) {
		return nil, Invalidf("chart repository %s has no index.yaml: check the address", r.display)
	}
	if err != nil {
		return nil, err
	}
	idx, err := parseIndex(data)
	if err != nil {
		return nil, Invalidf("chart repository %s: its index.yaml is not valid: %s", r.display, r.clean(err.Error()))
	}
	keep()
	f.indexes.Store(key, idx)
	return idx, nil
}

func parseIndex(data []byte) (idx *index, err error) {
	defer func() {
		if p := recover(); p != nil {
			idx, err = nil, fmt.Errorf("it cannot be parsed: %s", defect.Words(p))
		}
	}()
	idx = &index{}
	if json.Valid(data) {
		err = json.Unmarshal(data, idx)
	} else {
		err = sigsyaml.Unmarshal(data, idx)
	}
	if err == nil && idx.Entries == nil {
		err = errors.New("it has no entries")
	}
	return idx, err
}
