package redact

import (
	"net/url"
	"strings"
)

// URL removes the parts of an address that may be secret: the user, the fragment, and all parameters except ref, which
// is a revision for kustomize. The rest stays, so that users can find the address in their files. It need not be valid.
func URL(address string) string {
	if u, err := url.Parse(address); err == nil && u.Host != "" {
		ref := u.Query().Get("ref")
		u.User, u.RawQuery, u.Fragment = nil, "", ""
		if ref != "" {
			u.RawQuery = url.Values{"ref": {ref}}.Encode()
		}
		return u.String()
	}
	scheme := ""
	if name, rest, ok := strings.Cut(address, "://"); ok {
		scheme, address = name+"://", rest
	}
	// A password may contain ? and a query @, so only the text that is in neither stays.
	public, _, _ := strings.Cut(address, "?")
	return scheme + public[min(strings.LastIndex(address, "@")+1, len(public)):]
}
