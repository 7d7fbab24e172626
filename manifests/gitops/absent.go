package gitops

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"strings"

	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/gitops/flux"
	"github.com/refloat-dev/refloat/manifests/kinds/retired"
	"github.com/refloat-dev/refloat/manifests/render/helm"
	"github.com/refloat-dev/refloat/manifests/source"
	"github.com/refloat-dev/refloat/manifests/source/inputs"
)

// absence is an answer without content after which a rendering can continue: a reference that does not
// exist, or a source or chart that is skipped. A replay has to get the same answer.
type absence struct {
	Ref     *source.RefNotFoundError `json:"ref,omitempty"`
	Skipped string                   `json:"skipped,omitempty"`
}

func (r *remotes) remembered(key sourceKey, err error) error {
	return remembered(r.fetcher.Inputs, key.url+", "+key.requested, err)
}

// skipIfUnavailable returns the error of a fetch. Unless the mode is Strict, it skips a chart whose server does not answer.
func (c *Charts) skipIfUnavailable(ctx context.Context, ref helm.Ref, err error) error {
	if !c.partial || ctx.Err() != nil {
		return unfetched(ref, err)
	}
	if helm.Temporary(err) {
		err = &flux.SkippedError{Err: &flux.UnfetchedError{Message: "is skipped: " + err.Error()}}
	}
	if skipped, ok := errors.AsType[*flux.SkippedError](remembered(c.fetcher.Inputs, ref.InputName, err)); ok {
		return skipped
	}
	return unfetched(ref, err)
}

// withoutToken leaves a chart to Flux if its server denies access, and only Flux gets the token.
func (c *Charts) withoutToken(r flux.ChartRequest, err error) error {
	provider := ""
	if r.Source.OCI != nil {
		provider = r.Source.OCI.Provider
	} else if r.Source.Repository != nil {
		provider = r.Source.Repository.Provider
	}
	if provider == "" || provider == "generic" {
		return err
	}
	if unreachable, ok := errors.AsType[*manifests.UnreachableError](err); ok && unreachable.Why == manifests.Denied {
		// The cause is not wrapped, so that there is no retry.
		err = &flux.SkippedError{
			Err: fmt.Errorf("needs a %s token that only Flux gets, which is %w: %s", shortened(provider), manifests.Unsupported, err.Error()),
		}
	}
	return remembered(c.fetcher.Inputs, "the chart of "+r.Unit, err)
}

// remembered records err if it is an absence. In a replay, it returns the recorded absence in place of err.
func remembered(set *inputs.Set, request string, err error) error {
	if err == nil {
		return nil
	}
	name, a := "the absence of "+request, absence{}
	if set.Replays() {
		switch file, missing := set.File(name, nil); {
		case missing != nil || json.Unmarshal(file, &a) != nil:
			return err
		case a.Ref != nil:
			return a.Ref
		}
		return &flux.SkippedError{Err: errors.New(a.Skipped)}
	}
	if _, skipped := errors.AsType[*flux.SkippedError](err); skipped {
		a.Skipped = err.Error()
	} else if !errors.As(err, &a.Ref) {
		return err
	}
	_, _ = set.File(name, func() ([]byte, error) { return json.Marshal(a) }) // strings always marshal
	return err
}

// unfetched adds the address to the error of a fetch, and its replacement if it is retired.
func unfetched(ref helm.Ref, err error) error {
	if ref.Original != "" {
		return err // the mirror failed, not the address in the manifests
	}
	out := &manifests.FetchError{URL: withoutCredentials(ref.Repository), Err: err}
	if row, ok := retired.Builtin().URL(out.URL, ref.Name); ok {
		out.Hint = row.Summary() + ". " + strings.TrimSuffix(row.Advice(), ".")
	}
	return out
}
