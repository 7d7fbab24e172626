package validate

import (
	"cmp"
	"context"
	"fmt"

	"golang.org/x/sync/errgroup"

	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/index"
	"github.com/refloat-dev/refloat/manifests/kinds/builtin"
)

// parallelCalls is the number of copies of refloat-helper.
const parallelCalls = 2

// Offline returns the objects that the API server of a release would refuse, in their order. It needs no cluster. It
// leaves out what Schemas reports, and CRDs themselves, whose validation takes longer than all of lint.
//
// The code is that of builtin.Release. It emulates an older release with the feature gates of that release, as
// kube-apiserver --emulated-version does. For any other release, the problems are warnings.
//
// The error is a *helper.UnavailableError, or that of ctx. The problems that were found until then are valid.
func Offline(ctx context.Context, objects []manifests.Object, o Options) ([]manifests.Problem, error) {
	l, release, severity := local{Options: o}, builtin.Release, manifests.Error
	l.Release = cmp.Or(o.Release, release)
	minor, supported := builtin.Minor(l.Release)
	if !supported || newer(l.Release) {
		severity = manifests.Warning
	} else {
		release = fmt.Sprint("1.", minor)
		l.emulated = release
	}
	verdicts := make([]verdict, len(objects))
	custom, others := split(objects)
	var group errgroup.Group
	group.SetLimit(parallelCalls)
	for _, kind := range custom {
		group.Go(func() error { return l.checkCustom(ctx, kind, objects, verdicts) })
	}
	for _, i := range others {
		if objects[i].GroupKind() == index.CRD {
			continue
		}
		group.Go(func() (err error) {
			verdicts[i], _, err = l.checkBuiltin(ctx, objects[i], builtin.Release)
			return err
		})
	}
	err := cmp.Or(group.Wait(), ctx.Err())
	var problems []manifests.Problem
	for i, v := range verdicts {
		if id := objects[i].ID(); v.refusal != "" && !v.undecoded && len(Schemas(objects[i:i+1], o.Release)) == 0 {
			problems = append(problems, manifests.Problem{
				Rule: manifests.InvalidObject, Severity: severity, Object: id, Origin: objects[i].Origin,
				Message: fmt.Sprintf("Kubernetes %s refuses %s: %s", release, id, v.refusal),
			})
		}
	}
	return problems, err
}
