// Package validate finds objects that the API server of a new cluster would reject. It has no rules of its own:
//
//   - Schemas compares fields and types with the schemas of server-side apply. Every rendering calls it.
//   - Offline runs the code of the API server, which is in refloat-helper. Lint calls it.
//   - Rehearse is for runs, while the present cluster still exists. It sends most objects to that cluster as a dry run,
//     if both clusters have the same release. The rest goes to the same code as in Offline, and so do objects of kinds
//     that the manifests define, because the present cluster can have another definition.
//
// The API server validates new objects more strictly than updates. An upgraded cluster can therefore contain objects
// that a new cluster of the same version rejects.
package validate

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"k8s.io/client-go/rest"
	"k8s.io/utils/clock"

	"github.com/refloat-dev/refloat/internal/sortedmap"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/redact"
	"github.com/refloat-dev/refloat/manifests/render"
)

// Options of Rehearse and Offline.
type Options struct {
	// Release is the Kubernetes version of the new cluster, such as v1.36.3. Empty means the
	// version of the present cluster.
	Release string
	// Present is the configuration of the present cluster. Nothing is written to it. Nil means
	// that there is none.
	Present *rest.Config
	// Confidential texts do not appear in messages.
	Confidential *redact.Texts
	Clock        clock.Clock
	// Memory contains earlier results. The key is the Digest of the objects. Both are optional.
	Memory *Memory
	Digest string
}

// Gap is a reason why some objects were not rehearsed.
type Gap struct {
	Reason string
	// Count is the number of objects. First is the first one.
	Count int
	First manifests.ID
}

// String returns the gap as one sentence.
func (g Gap) String() string {
	if g.Count == 1 {
		return fmt.Sprintf("not tested: %s: %s", g.First, g.Reason)
	}
	return fmt.Sprintf("not tested: %d objects, such as %s: %s", g.Count, g.First, g.Reason)
}

// Result of a rehearsal.
type Result struct {
	// Refusals are in the order of the manifests. Their message is that of the API server, without values of Secrets.
	Refusals []manifests.Problem
	// Gaps are sorted by count, largest first.
	Gaps []Gap
	// Passing is true if a gap is temporary.
	Passing bool
}

// verdict is the result for one object. At most one text is set.
type verdict struct {
	refusal, gap string
	// passing is true if the gap is temporary.
	passing bool
	// lasting is true if the refusal does not depend on the release.
	lasting bool
}

// aloneLimit limits the validation without a cluster. It does not shorten when a cluster was silent
// for the whole time limit of the caller.
const aloneLimit = time.Minute

// Rehearse tests the creation of all objects. It returns an error only if the context is canceled, or
// with the refusals found so far if refloat-helper is not available.
func Rehearse(ctx context.Context, objects []manifests.Object, o Options) (*Result, error) {
	if o.Clock == nil {
		o.Clock = clock.RealClock{}
	}
	subject, runs := subjectOf(objects, o.Digest, o.Release), ""
	stage, why := open(ctx, o)
	if stage != nil {
		defer stage.client.Close()
		runs = stage.runs
		o.Release = cmp.Or(o.Release, runs)
	} else if o.Present == nil {
		runs = noCluster
	}
	if known := o.Memory.recall(subject, runs); known != nil {
		return known, nil
	}
	verdicts := make([]verdict, len(objects))
	custom, others := split(objects)
	for _, kind := range custom {
		for _, i := range kind.objects {
			verdicts[i].gap = "it was not validated"
		}
	}
	if stage == nil {
		for _, i := range others {
			verdicts[i] = *why
		}
	} else {
		stage.rehearseAll(ctx, objects, others, verdicts)
	}
	err := local{Options: o}.fillGaps(ctx, objects, custom, others, verdicts)
	if canceled := ctx.Err(); errors.Is(canceled, context.Canceled) {
		return nil, fmt.Errorf("test the creation of %d objects: %w", len(objects), canceled)
	}
	r := summary(objects, verdicts) // also after a timeout: the refusals found so far are valid
	if err != nil {
		return r, err
	}
	if ctx.Err() == nil {
		o.Memory.keep(subject, runs, r)
	}
	return r, nil
}

// fillGaps validates the objects without a verdict of a cluster.
func (l local) fillGaps(ctx context.Context, objects []manifests.Object, custom []*customKind, others []int, verdicts []verdict) error {
	limited, cancel := context.WithTimeout(context.WithoutCancel(ctx), aloneLimit)
	defer cancel()
	defer context.AfterFunc(ctx, func() {
		if errors.Is(ctx.Err(), context.Canceled) {
			cancel()
		}
	})()
	for _, kind := range custom {
		if err := l.checkCustom(limited, kind, objects, verdicts); err != nil {
			return err
		}
	}
	for _, i := range others {
		if errors.Is(ctx.Err(), context.Canceled) {
			return nil
		}
		if verdicts[i].gap == "" {
			continue
		}
		v, known, err := l.check(limited, objects[i])
		if err != nil {
			return fmt.Errorf("test the creation of %s: %w", objects[i].ID(), err)
		}
		if known {
			verdicts[i] = v
		}
	}
	return nil
}

// Exempt reports whether an object is not rehearsed, because it is not created or can fail.
func Exempt(o manifests.Object) bool {
	return o.NeverWritten() || o.EffectiveRules().Optional || render.Sealed(o.Object)
}

func summary(objects []manifests.Object, verdicts []verdict) *Result {
	r, gaps := &Result{}, map[string]*Gap{}
	for i, v := range verdicts {
		switch {
		case v.refusal != "":
			r.Refusals = append(r.Refusals, manifests.Problem{Object: objects[i].ID(), Origin: objects[i].Origin, Message: v.refusal})
		case v.gap != "":
			if gaps[v.gap] == nil {
				gaps[v.gap] = &Gap{Reason: v.gap, First: objects[i].ID()}
			}
			gaps[v.gap].Count++
			r.Passing = r.Passing || v.passing
		}
	}
	for _, gap := range sortedmap.All(gaps) {
		r.Gaps = append(r.Gaps, *gap)
	}
	slices.SortStableFunc(r.Gaps, func(a, b Gap) int { return cmp.Compare(b.Count, a.Count) })
	return r
}
