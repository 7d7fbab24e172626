package validate

import (
	"cmp"
	"context"
	"fmt"
	"slices"

	"golang.org/x/sync/errgroup"

	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/index"
)

// parallelCalls is the number of copies of refloat-helper.
const parallelCalls = 2

// Offline returns the objects that the API server of a release would refuse, in their order. It needs no cluster. It
// leaves out what Schemas reports, and CRDs themselves, whose validation takes longer than all of lint. A problem is a
// warning if the refusal is not certain, or if the validation did not finish.
//
// The error is a *helper.UnavailableError, or that of ctx. The problems that were found until then are valid.
func Offline(ctx context.Context, objects []manifests.Object, o Options) ([]manifests.Problem, error) {
	l := local{o}
	verdicts := make([]verdict, len(objects))
	custom, others := split(objects)
	group, checking := errgroup.WithContext(ctx) // a helper that does not work must not be started again for each object
	group.SetLimit(parallelCalls)
	for _, kind := range custom {
		group.Go(func() error { return l.checkCustom(checking, kind, objects, verdicts) })
	}
	for _, i := range others {
		if objects[i].GroupKind() == index.CRD {
			continue
		}
		group.Go(func() (err error) {
			if checking.Err() != nil {
				return nil
			}
			verdicts[i], _, err = l.check(checking, objects[i])
			return err
		})
	}
	err := cmp.Or(group.Wait(), ctx.Err())
	var problems []manifests.Problem
	for i, v := range verdicts {
		if v == (verdict{}) {
			continue
		}
		definitions := slices.DeleteFunc(slices.Clone(objects), func(crd manifests.Object) bool {
			return crd.GroupKind() != index.CRD || manifests.ReadCRD(crd.Object).Kind != objects[i].GroupKind()
		})
		if len(Schemas(append(definitions, objects[i]), o.Release)) > 0 {
			continue
		}
		p := manifests.Problem{Rule: manifests.InvalidObject, Severity: manifests.Error, Object: objects[i].ID(), Origin: objects[i].Origin}
		p.Message = fmt.Sprintf("%s is invalid: %s", p.Object, v.refusal)
		if v.refusal == "" {
			p.Severity, p.Message = manifests.Warning, fmt.Sprintf("%s may be invalid: %s", p.Object, v.gap)
		}
		problems = append(problems, p)
	}
	return problems, err
}
