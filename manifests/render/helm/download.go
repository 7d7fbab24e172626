package helm

import (
	"context"
	"errors"
	"net/url"
	"os"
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
// so it notices a file that was replaced, and credentials that no longer work.
func (f *Fetcher) getChanged(ctx context.Context, r *address, c *client, d download) ([]byte, error) {
	var kept []byte
	d.etag, kept = f.cache().recall(d.url.String(), d.limit)
	data, err := r.get(ctx, c, &d)
	if errors.Is(err, errNotModified) {
		return kept, nil
	}
	if err != nil || d.etag == "" || len(d.etag) > longestETag {
		return data, err
	}
	if d.changes && kept != nil {
		_ = os.Remove(f.cache().path(digestOf(kept)))
	}
	f.cache().remember(d.url.String(), d.etag, data)
	return data, nil
}
