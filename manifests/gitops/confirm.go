package gitops

import (
	"context"
	"fmt"
	"slices"
	"time"

	"github.com/refloat-dev/refloat/manifests/source"
)

const (
	// confirmTime limits the request that checks whether a repository still answers.
	confirmTime = 10 * time.Second
	// mostOnlyCached ends those requests, so that a silent server does not use up an evaluation's time.
	mostOnlyCached = 3
	// mostFiles limits the remote files among the sources. With the default Bounds, all sources then
	// fit into the record of a run.
	mostFiles = 32
	// RequestedFile is SourcePin.Requested of a file that a kustomization names by URL. Its Revision
	// is the digest of its content. Refloat downloads such a file in each expansion.
	RequestedFile = "file"
)

// confirm records a repository that only the cache could serve. A commit that is named by its hash
// comes from the cache without a request, so confirm asks the repository. It skips the pins of an
// earlier expansion.
func (r *remotes) confirm(ctx context.Context, key sourceKey, o source.Options, got *source.Snapshot) {
	if _, again := r.pins[key]; again || !r.options.Confirm || o.Commit == "" || o.CacheDir == "" || len(r.onlyCached) >= mostOnlyCached {
		return
	}
	answers, _ := source.Probe(ctx, o, confirmTime) // the fetch accepted the same options
	if len(answers) > 0 && !slices.ContainsFunc(answers, func(a source.Probed) bool { return a.Err == nil }) {
		r.onlyCached = append(r.onlyCached, fmt.Sprintf("commit %.12s of %s is only in the cache of Refloat: %v",
			got.Commit, key.url, answers[0].Err))
	}
}

// downloaded records a file that a kustomization names by URL.
func (r *remotes) downloaded(address, digest string) {
	r.asked.note(unrepeatable{}, nil, func() any { return digest })
	r.mu.Lock()
	defer r.mu.Unlock()
	key := sourceKey{address, RequestedFile}
	if _, known := r.taken[key]; !known && digest != "" && r.files < mostFiles && key.recordable() == nil {
		r.files++
		r.taken[key] = SourcePin{URL: address, Requested: RequestedFile, Revision: digest}
	}
}
