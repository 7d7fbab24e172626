package gitops

import (
	"cmp"
	"errors"
	"slices"
	"strings"

	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/decay/retired"
	"github.com/refloat-dev/refloat/manifests/render/helm"
)

// needs records the address of a chart that a file names, before the chart is fetched.
func (c *Charts) needs(file, repository, chart string) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if a := (manifests.Address{URL: withoutCredentials(repository), Chart: chart, File: file}); !slices.Contains(c.needed, a) {
		c.needed = append(c.needed, a)
	}
}

// addresses returns the recorded addresses, sorted.
func (c *Charts) addresses() []manifests.Address {
	c.mu.Lock()
	defer c.mu.Unlock()
	return slices.SortedFunc(slices.Values(c.needed), func(a, b manifests.Address) int {
		return cmp.Or(strings.Compare(a.File, b.File), strings.Compare(a.URL, b.URL), strings.Compare(a.Chart, b.Chart))
	})
}

// unfetched adds the address to the error of a fetch, and its replacement if it is retired. The caller
// holds the lock.
func (c *Charts) unfetched(ref helm.Ref, err error) error {
	if ref.Original != "" {
		return err // the mirror failed, not the address in the manifests
	}
	out := &manifests.FetchError{Address: manifests.Address{URL: withoutCredentials(ref.Repository), Chart: ref.Name}, Err: err}
	if i := slices.IndexFunc(c.needed, func(a manifests.Address) bool { return a.URL == out.URL && a.Chart == out.Chart }); i >= 0 {
		out.File = c.needed[i].File
	}
	if invalid, ok := errors.AsType[*helm.InvalidError](err); ok {
		out.NoIndex = invalid.NoIndex
	}
	if row, ok := cmp.Or(c.options.Retired, retired.Builtin()).URL(out.URL, out.Chart); ok {
		out.Hint = row.Summary() + ". " + strings.TrimSuffix(row.Advice(), ".")
	}
	return out
}
