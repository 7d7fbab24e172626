package source

import (
	"errors"
	"fmt"
	"net/url"
	"slices"
	"strings"

	"github.com/refloat-dev/refloat/internal/imagemirror"
	"github.com/refloat-dev/refloat/manifests/source/chart"
)

// Mirror replaces the addresses of charts, artifacts and other Git repositories. Refloat reads
// addresses that begin with From below To instead. If several mirrors match, the longest From wins.
type Mirror struct {
	// From and To are addresses or prefixes of addresses. For Git repositories, From may be an ssh
	// address without the user.
	From, To string
	// Credentials are the data of a Secret for To, in the format of Flux; nil for none. Credentials
	// from the repository are never sent to a mirror.
	Credentials map[string][]byte
}

// Check validates a mirror. Errors contain no credentials.
func (m Mirror) Check() error {
	from, ok := chartAddress(strings.Replace(m.From, "ssh://", "https://", 1))
	if !ok {
		return errors.New("a mirror must replace an https, http, oci or ssh address without credentials")
	}
	to, ok := chartAddress(m.To)
	switch {
	case !ok || to.RawQuery != "":
		return fmt.Errorf("the mirror of %s must be an https, http or oci address without credentials", m.From)
	case to.Scheme == "http" && !imagemirror.IsLoopback(to.Hostname()):
		return fmt.Errorf("the mirror of %s must use https; http is only allowed for localhost", m.From)
	case from.Scheme == "oci" && to.Scheme != "oci":
		return fmt.Errorf("the mirror of %s must be an oci address too", m.From)
	case strings.HasPrefix(m.From, "ssh://") && to.Scheme == "oci":
		return fmt.Errorf("the mirror of %s is for Git repositories, so it cannot be an oci address", m.From)
	}
	return nil
}

// chartAddress parses the address of a chart repository. It rejects addresses with credentials.
func chartAddress(text string) (*url.URL, bool) {
	u, err := url.Parse(text)
	return u, err == nil && u.Host != "" && u.User == nil && slices.Contains([]string{"https", "http", "oci"}, u.Scheme)
}

// Mirrors are the mirrors of a plan.
type Mirrors []Mirror

// Redirect replaces the repository and the credentials by those of its mirror, if there is one. It then sets Original.
func (ms Mirrors) Redirect(ref chart.Ref) (chart.Ref, error) {
	best, address := ms.Find(ref.Repository)
	if best == nil {
		return ref, nil
	}
	if err := best.Check(); err != nil {
		return ref, err
	}
	ref.Original = Address(ref.Repository)
	ref.Repository = address
	to, err := url.Parse(ref.Repository)
	if err != nil {
		return ref, fmt.Errorf("the mirror of %s does not give a valid URL for %s", best.From, Address(ref.Repository))
	}
	ref.PlainHTTP = to.Scheme == "oci" && imagemirror.IsLoopback(to.Hostname())
	ref.PassCredentials = false
	ref.Auth, err = chart.AuthFrom(ref.Repository, best.Credentials, nil)
	return ref, err
}

// Find returns the mirror with the longest matching prefix and the address in it; nil if none matches.
func (ms Mirrors) Find(address string) (best *Mirror, mirrored string) {
	for i, m := range ms {
		rest, ok := below(address, m.From)
		if ok && (best == nil || len(m.From) > len(best.From)) {
			best, mirrored = &ms[i], strings.TrimRight(m.To, "/")+rest
		}
	}
	return best, mirrored
}

// below returns the rest of an address after the prefix from. The prefix must end at a path
// segment.
func below(address, from string) (string, bool) {
	rest, ok := strings.CutPrefix(Address(address), strings.TrimRight(from, "/"))
	return rest, ok && (rest == "" || rest[0] == '/')
}
