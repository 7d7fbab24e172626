package source

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net/url"

	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/source/git"
	"github.com/refloat-dev/refloat/manifests/source/inputs"
)

// absence is an answer without content after which a rendering can continue: a reference that does not
// exist, or a source or chart that is skipped. A replay has to get the same answer.
type absence struct {
	Ref     *git.RefNotFoundError `json:"ref,omitempty"`
	Skipped string                `json:"skipped,omitempty"`
}

// failed returns the error of a fetch. It skips the source if only the tool on the cluster gets the token that the server
// requires, or if the policy is lenient and a run may be able to read it. request names the source in Policy.Inputs.
func (r *Resolver) failed(ctx context.Context, request string, err error, denied bool, provider string) error {
	unreachable, refused := errors.AsType[*manifests.UnreachableError](err)
	refused = refused && unreachable.Why != manifests.Absent
	switch {
	case ctx.Err() != nil:
		return err
	case denied && needsToken(provider): // the cause is not wrapped, so that there is no retry
		err = &manifests.SkippedError{Err: fmt.Errorf("needs a %.60s token that only the tool on the cluster gets, which is %w: %s",
			provider, manifests.Unsupported, err.Error())}
	case r.policy.Lenient && (denied || errors.Is(err, manifests.ErrTemporary)), r.policy.Assume && refused:
		skipped := &manifests.UnfetchedError{Message: "is skipped: " + err.Error()}
		if refused {
			skipped.Server = serverOf(unreachable.URL)
		}
		err = &manifests.SkippedError{Err: skipped}
	}
	return remembered(r.policy.Inputs, request, err)
}

// serverOf returns the host of an address, or the address if it is no URL.
func serverOf(address string) string {
	if u, err := url.Parse(AsURL(address)); err == nil && u.Host != "" {
		return u.Host
	}
	return address
}

func needsToken(provider string) bool { return provider != "" && provider != "generic" }

func isDenied(err error) bool {
	unreachable, ok := errors.AsType[*manifests.UnreachableError](err)
	return ok && unreachable.Why == manifests.Denied
}

// remembered records err if it is an absence. In a replay, it returns the recorded absence in place of err.
func remembered(set *inputs.Set, request string, err error) error {
	name, a := "the absence of "+request, absence{}
	if set.Replays() {
		switch file, missing := set.File(name, nil); {
		case missing != nil || json.Unmarshal(file, &a) != nil:
			return err
		case a.Ref != nil:
			return a.Ref
		}
		return &manifests.SkippedError{Err: errors.New(a.Skipped)}
	}
	if _, skipped := errors.AsType[*manifests.SkippedError](err); skipped {
		a.Skipped = err.Error()
	} else if !errors.As(err, &a.Ref) {
		return err
	}
	_, _ = set.File(name, func() ([]byte, error) { return json.Marshal(a) }) // strings always marshal
	return err
}
