// Package source fetches what a rendering reads besides its own commit: other Git repositories, charts and artifacts. A
// Resolver applies mirrors and pins, fetches each source once, and records its requests. The subpackages speak the protocols.
package source

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/manifests/source/chart"
	"github.com/refloat-dev/refloat/manifests/source/git"
	"github.com/refloat-dev/refloat/manifests/source/inputs"
)

// Options say where sources come from.
type Options struct {
	// GitCacheDir stores the packs of commits, and ChartCacheDir archives and layers; "" disables a cache. Every user of a
	// directory can read all of its content, with any credentials.
	GitCacheDir, ChartCacheDir string
	// Own is the access to the repository that is rendered. It is also used for definitions that
	// name another revision of the same repository. It is unused if its URL is empty.
	Own     git.Options
	Mirrors Mirrors
	// Pins are those of an earlier rendering. Refloat uses the same content again, even if branches, tags and indexes have changed.
	Pins []Pin
	// Confirm also asks the repositories whose commit is in the cache: see Resolver.OnlyCached.
	Confirm bool
	// Limits apply to one repository, and their Duration also to a chart or an artifact. Zero values mean 128 MiB packed,
	// two minutes for a repository, and the defaults of the subpackages. All repositories together may use four times as much.
	Limits git.Limits
}

// Policy says what a rendering may fetch.
type Policy struct {
	// Offline skips every chart. Lenient skips the sources that cannot be read here, instead of returning their error.
	Offline, Lenient bool
	// Assume also skips the charts that this machine is not allowed to read. The cluster may have credentials or a CA for them.
	Assume bool
	// Inputs records what is fetched, or replays it; it may be nil.
	Inputs *inputs.Set
	// Allow returns an error if an address must not be asked. more are the other texts of the request.
	Allow func(address string, proxied bool, more ...string) error
}

// Pin is a fetched source: the request and the result.
type Pin struct {
	// URL is the address in the manifests, without credentials.
	URL string
	// Chart is the name of a chart; "" if URL is the chart itself, or no chart.
	Chart string
	// Requested describes the request: "1.x" for a chart, else for example "branch main", "tag latest" or RequestedFile.
	Requested string
	// Version is that of a chart. Other sources have none.
	Version string
	// Revision is a commit, or the digest of an OCI manifest or of a file.
	Revision string
	// Digest is that of the archive of a chart, or of the layer of an artifact.
	Digest string
}

// RequestedFile is Pin.Requested of a file that a kustomization names by URL. Refloat downloads it in each rendering.
const RequestedFile = "file"

// key is equal for the pins of one request.
func (p Pin) key() Pin { return Pin{URL: p.URL, Chart: p.Chart, Requested: p.Requested} }

// Charts returns the pins of charts.
func Charts(pins []Pin) []Pin {
	return slices.DeleteFunc(slices.Clone(pins), func(p Pin) bool { return p.Version == "" })
}

// These limits make all pins fit into the record of a run.
const (
	mostURL          = 2048
	mostRequested    = 512
	mostRepositories = 32
	mostArtifacts    = 64
	mostFiles        = 32
)

// recordable returns an error if a request is too long for the record of a run.
func (p Pin) recordable() error {
	if len(p.URL) > mostURL || len(p.Requested) > mostRequested {
		return fmt.Errorf("its address is longer than %d characters, or its reference is longer than %d", mostURL, mostRequested)
	}
	return nil
}

const (
	mostPacked   = 128 << 20
	mostUnpacked = 256 << 20
	// fetchTime limits the fetch of one repository.
	fetchTime = 2 * time.Minute
	// parallelDownloads limits the charts that are downloaded at a time.
	parallelDownloads = 4
)

// Resolver fetches the sources of one rendering. Create a new one for each. Its methods are safe for concurrent use. Read
// its fields when they have returned.
type Resolver struct {
	// Warnings are about the fetched repositories.
	Warnings []string
	// OnlyCached has a sentence for each repository that only the cache could serve, with Options.Confirm.
	OnlyCached []string
	// Requests has all that was asked, in order.
	Requests []Request
	// Unrepeatable is true if only a new rendering can tell whether its input has changed.
	Unrepeatable bool

	options Options
	policy  Policy
	fetcher *chart.Fetcher
	// given has Options.Pins by their keys, and taken the pins of this rendering.
	given, taken map[Pin]Pin
	// answers has a func() answer for each request, also one that failed.
	answers   sync.Map
	downloads chan struct{}

	// mu lets one request at a time change the pins and the counters. Only Prefetch works without it.
	mu sync.Mutex
	// These count what was fetched. gitRequests includes the failures.
	repositories, gitRequests, artifacts, files int
	packed, unpacked                            int64
}

// NewResolver returns a Resolver that has fetched nothing.
func NewResolver(o Options, p Policy) *Resolver {
	r := &Resolver{options: o, policy: p, given: map[Pin]Pin{}, taken: map[Pin]Pin{}, downloads: make(chan struct{}, parallelDownloads)}
	r.fetcher = &chart.Fetcher{CacheDir: o.ChartCacheDir, Inputs: p.Inputs, Limits: chart.Limits{FetchTime: o.Limits.Duration}}
	r.options.Limits.PackBytes = cmp.Or(o.Limits.PackBytes, mostPacked)
	r.options.Limits.Duration = cmp.Or(o.Limits.Duration, fetchTime)
	for _, pin := range o.Pins {
		r.given[pin.key()] = pin
	}
	return r
}

// request is a chartRequest, a GitRequest or an OCIReference.
type request interface {
	fetch(context.Context, *Resolver) answer
}

// answer has the content that fits the request and its pin, or an error.
type answer struct {
	chart    *chart.Chart
	snapshot *git.Snapshot
	artifact *OCIArtifact
	pin      Pin
	warnings []string
	err      error
}

// Request is a request that a Resolver has answered. It contains credentials.
type Request struct {
	request request
	// answer identifies the content, or the error.
	answer string
}

// once returns the function that fetches the answer to a request, or that waits for it. The credentials are a part of
// the request, so what was read with them is not served without them.
func (r *Resolver) once(ctx context.Context, q request) func() answer {
	encoded, _ := json.Marshal(q) // requests have only strings, bytes and booleans
	key := text.Digest(encoded)
	fetch, _ := r.answers.LoadOrStore(key, sync.OnceValue(func() answer {
		a := q.fetch(ctx, r)
		if ctx.Err() != nil { // the next caller may have more time
			r.answers.Delete(key)
		}
		return a
	}))
	return fetch.(func() answer)
}

// resolve answers a request, and records it.
func (r *Resolver) resolve(ctx context.Context, q request) answer {
	r.mu.Lock()
	defer r.mu.Unlock()
	a := r.once(ctx, q)()
	r.Requests = append(r.Requests, Request{q, fmt.Sprintf("%q %q %v", a.pin, a.warnings, a.err)})
	if a.err == nil {
		r.taken[a.pin.key()] = a.pin
	}
	return a
}

// Repeat makes the requests of an earlier rendering again, and reports whether all answers are the same.
func (r *Resolver) Repeat(ctx context.Context, earlier []Request) bool {
	for _, was := range earlier {
		r.resolve(ctx, was.request)
		if r.Requests[len(r.Requests)-1].answer != was.answer {
			return false
		}
	}
	return true
}

// pinned returns the result of the same request in this rendering or an earlier one.
func (r *Resolver) pinned(key Pin) (Pin, bool) {
	pin := cmp.Or(r.taken[key], r.given[key])
	return pin, pin != Pin{}
}

// Pins returns the fetched sources, sorted.
func (r *Resolver) Pins() []Pin {
	r.mu.Lock()
	defer r.mu.Unlock()
	return slices.SortedFunc(maps.Values(r.taken), func(a, b Pin) int {
		return cmp.Or(strings.Compare(a.URL, b.URL), strings.Compare(a.Chart, b.Chart), strings.Compare(a.Requested, b.Requested))
	})
}

// Downloaded records a file that a kustomization names by URL. digest is empty if it could not be read.
func (r *Resolver) Downloaded(address, digest string) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.Unrepeatable = true
	pin := Pin{URL: address, Requested: RequestedFile, Revision: digest}
	if _, known := r.taken[pin.key()]; !known && digest != "" && r.files < mostFiles && pin.recordable() == nil {
		r.files++
		r.taken[pin.key()] = pin
	}
}
