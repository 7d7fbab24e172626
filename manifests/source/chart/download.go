package chart

import (
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"net/url"
	"os"
	"strings"

	"github.com/refloat-dev/refloat/internal/text"
)

// longestETag limits what the cache remembers of a download.
const longestETag = 256

// download is a request for an index or an archive.
type download struct {
	url *url.URL
	// authorized allows credentials to be sent.
	authorized bool
	limit      int64
	what       string
	// changes is true for a file whose earlier content is of no use.
	changes bool
	// etag makes the request conditional. get replaces it by that of the response.
	etag string
}

var errNotModified = errors.New("not modified")

// getChanged reads an address, with a conditional request if the cache has its last content. The server is always asked,
// so it notices a file that was replaced, and credentials that no longer work. The caller calls keep when it has checked
// the content, because the server would go on to confirm a damaged copy.
func (r *session) getChanged(ctx context.Context, d download) (data []byte, keep func(), err error) {
	etag, kept := r.recall(d.url.String(), d.limit)
	d.etag = etag
	data, err = r.get(ctx, &d)
	if errors.Is(err, errNotModified) {
		return kept, func() {}, nil
	}
	return data, func() {
		if d.etag == "" || len(d.etag) > longestETag {
			return
		}
		if d.changes && kept != nil {
			_ = os.Remove(r.cache.path(digestOf(kept)))
		}
		r.cache.Remember(d.url.String(), r.reader()+d.etag, data)
	}, err
}

// recall returns the ETag and the content that an address had the last time, if the same credentials have read it.
func (r *session) recall(at string, limit int64) (etag string, data []byte) {
	note, data := r.cache.Recall(at, limit)
	if etag, same := strings.CutPrefix(note, r.reader()); same {
		return etag, data
	}
	return "", nil
}

// salt keeps a reader of the cache from guessing passwords. The price is that only this process recognizes credentials.
var salt = rand.Text()

// reader identifies the credentials of a request in the cache.
func (r *address) reader() string {
	a := r.ref.Auth
	if a.Username+a.Password+a.BearerToken == "" && len(a.ClientKey) == 0 {
		return "anonymous "
	}
	return text.Digest(fmt.Sprintf("%s %q", salt, a)) + " "
}
