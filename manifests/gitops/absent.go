package gitops

import (
	"encoding/json"
	"errors"

	"github.com/refloat-dev/refloat/manifests/gitops/flux"
	"github.com/refloat-dev/refloat/manifests/source"
)

// absence is an answer without content after which a rendering can continue: a reference that does not
// exist, or a source that is skipped. A replay has to get the same answer.
type absence struct {
	Ref     *source.RefNotFoundError `json:"ref,omitempty"`
	Skipped string                   `json:"skipped,omitempty"`
}

func (k sourceKey) absenceName() string { return "the absence of " + k.url + ", " + k.requested }

// remembered records err if it is an absence. In a replay, it returns the recorded absence in place of err.
func (r *remotes) remembered(key sourceKey, err error) error {
	if err == nil {
		return nil
	}
	set, a := r.fetcher.Inputs, absence{}
	if set.Replays() {
		switch file, missing := set.File(key.absenceName(), nil); {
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
	_, _ = set.File(key.absenceName(), func() ([]byte, error) { return json.Marshal(a) }) // strings always marshal
	return err
}
