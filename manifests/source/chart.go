package source

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"strings"

	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/kinds/retired"
	"github.com/refloat-dev/refloat/manifests/source/chart"
)

// Chart fetches a chart, and returns it with its pin. Besides the errors of chart.Fetcher, which it wraps in a
// *manifests.FetchError, it returns a *manifests.SkippedError.
func (r *Resolver) Chart(ctx context.Context, ref chart.Ref) (*chart.Chart, Pin, error) {
	a := r.resolve(ctx, chartRequest(ref))
	return a.chart, a.pin, a.err
}

// Prefetch is like Chart for a chart that may be needed later. It records nothing, and does not wait for other requests.
func (r *Resolver) Prefetch(ctx context.Context, ref chart.Ref) (*chart.Chart, Pin, error) {
	a := r.once(ctx, chartRequest(ref))()
	return a.chart, a.pin, a.err
}

type chartRequest chart.Ref

func (q chartRequest) fetch(ctx context.Context, r *Resolver) answer {
	pin := Pin{URL: Address(q.Repository), Chart: q.Name, Requested: cmp.Or(q.Manifest, q.Version)}
	if q.MediaType != "" && q.MediaType != chart.LayerType {
		pin.Requested += ", layer " + q.MediaType
	}
	q.InputName = fmt.Sprintf("chart %s of %s", strings.TrimSpace(pin.Chart+" "+pin.Requested), pin.URL)
	if r.policy.Offline {
		return answer{err: &manifests.SkippedError{Err: fmt.Errorf("needs %s, which is %w", q.InputName, manifests.Offline)}}
	}
	if err := r.policy.Allow(q.Repository, false, q.Name, q.Version, q.Manifest); err != nil {
		return answer{err: err}
	}
	ref, err := r.options.Mirrors.Redirect(chart.Ref(q))
	if err != nil {
		return answer{err: err}
	}
	if given, ok := r.given[pin]; ok {
		ref.Version, ref.Digest, ref.Manifest = given.Version, given.Digest, given.Revision
	}
	r.downloads <- struct{}{} // each download ends with ctx
	defer func() { <-r.downloads }()
	got, err := r.fetcher.Fetch(ctx, ref)
	if err != nil {
		// Without a provider, the credentials of a chart are in the manifests, so a denial is an error for every caller.
		err = r.failed(ctx, ref.InputName, err, isDenied(err) && needsToken(q.Provider), q.Provider)
		return answer{err: unfetched(ref, err)}
	}
	pin.Version, pin.Revision, pin.Digest = got.Pinned.Version, got.Pinned.Manifest, got.Pinned.Digest
	return answer{chart: got.Chart, pin: pin}
}

// unfetched adds the address to the error of a fetch, and its replacement if it is retired.
func unfetched(ref chart.Ref, err error) error {
	if ref.Original != "" || errors.As(err, new(*manifests.SkippedError)) {
		return err // the address in the manifests is not to blame
	}
	out := &manifests.FetchError{URL: Address(ref.Repository), Err: err}
	if row, ok := retired.Builtin().URL(out.URL, ref.Name); ok {
		out.Hint = row.Summary() + ". " + strings.TrimSuffix(row.Advice(), ".")
	}
	return out
}
