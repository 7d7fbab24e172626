package demo

import (
	"context"
	"fmt"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/watch"
	"k8s.io/client-go/tools/cache"
	watchtools "k8s.io/client-go/tools/watch"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/internal/text"
)

// extraTimeout is how much longer than expected the controller may take on a busy machine.
const extraTimeout = 3 * time.Minute

// awaitRun returns the first run that the controller creates with a matching spec.
func (d *Demo) awaitRun(
	ctx context.Context, what string, due time.Time, matches func(v1beta1.RecoveryRunSpec) bool,
) (*v1beta1.RecoveryRun, error) {
	return await(ctx, d, what, due, &v1beta1.RecoveryRunList{}, func(run *v1beta1.RecoveryRun) bool { return matches(run.Spec) })
}

// await watches the objects of a kind in the plan's namespace until one matches, and returns it. due is
// when that is expected; zero for now.
func await[T client.Object](
	ctx context.Context, d *Demo, what string, due time.Time, kind client.ObjectList, matches func(T) bool,
) (found T, err error) {
	d.Screen.Waiting(what, due)
	limit := extraTimeout + max(due.Sub(d.Clock.Now()), 0)
	limited, cancel := context.WithTimeout(ctx, limit)
	defer cancel()
	source := &cache.ListWatch{
		ListWithContextFunc: func(ctx context.Context, o metav1.ListOptions) (runtime.Object, error) {
			list, _ := kind.DeepCopyObject().(client.ObjectList)
			return list, d.Client.List(ctx, list, &client.ListOptions{Namespace: d.Plan.Namespace, Raw: &o})
		},
		WatchFuncWithContext: func(ctx context.Context, o metav1.ListOptions) (watch.Interface, error) {
			return d.Client.Watch(ctx, kind, &client.ListOptions{Namespace: d.Plan.Namespace, Raw: &o})
		},
	}
	_, err = watchtools.UntilWithSync(limited, source, found, nil, func(event watch.Event) (bool, error) {
		var ok bool
		found, ok = event.Object.(T)
		return ok && matches(found), nil
	})
	switch {
	case ctx.Err() != nil:
		return found, context.Cause(ctx)
	case err != nil:
		return found, fmt.Errorf("waited %s for %s. With --web, refloat status shows the state of the sandbox",
			text.Duration(limit.Round(time.Second)), what)
	}
	return found, nil
}
