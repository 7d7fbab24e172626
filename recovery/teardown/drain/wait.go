package drain

import (
	"context"
	"fmt"
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/watch"
)

const mostWatched = 32

// wait returns when one of the step's objects has changed since it was read.
func (c Client) wait(ctx context.Context, seen Contents, step Step) error {
	about, resources := map[string]map[types.UID]bool{}, map[string]schema.GroupVersionResource{}
	for _, ref := range slices.Concat(step.Awaited, step.Delete, step.Hurry, step.Stop) {
		if about[ref.Kind] == nil {
			if len(about) == mostWatched {
				continue // later changes are found when the cluster is read again
			}
			about[ref.Kind], resources[ref.Kind] = map[types.UID]bool{}, ref.Resource
		}
		about[ref.Kind][ref.UID] = true
	}
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	changed := make(chan struct{}, len(about))
	for kind, uids := range about {
		w, err := c.watch(ctx, kind, resources[kind], metav1.ListOptions{ResourceVersion: seen.versions[kind]})
		if err != nil {
			return fmt.Errorf("watch %ss: %w", kind, err)
		}
		defer w.Stop()
		go func() {
			untilOneOf(w, uids)
			changed <- struct{}{}
		}()
	}
	again := time.NewTimer(lookAgain)
	defer again.Stop()
	select {
	case <-changed:
	case <-again.C:
	case <-ctx.Done():
		return fmt.Errorf("wait for the drain: %w", ctx.Err())
	}
	return nil
}

// untilOneOf returns when one of the objects changes or the watch ends.
func untilOneOf(w watch.Interface, uids map[types.UID]bool) {
	for event := range w.ResultChan() {
		if event.Type == watch.Error {
			return
		}
		if o, err := meta.Accessor(event.Object); err == nil && uids[o.GetUID()] {
			return
		}
	}
}

func (c Client) watch(ctx context.Context, kind string, custom schema.GroupVersionResource, o metav1.ListOptions) (watch.Interface, error) {
	if custom.Resource != "" {
		return c.Dynamic.Resource(custom).Watch(ctx, o)
	}
	core, apps := c.Kubernetes.CoreV1(), c.Kubernetes.AppsV1()
	switch kind {
	case kindDeployment:
		return apps.Deployments("").Watch(ctx, o)
	case kindStatefulSet:
		return apps.StatefulSets("").Watch(ctx, o)
	case kindService:
		return core.Services("").Watch(ctx, o)
	case kindIngress:
		return c.Kubernetes.NetworkingV1().Ingresses("").Watch(ctx, o)
	case kindGateway:
		return c.Dynamic.Resource(gateways).Watch(ctx, o)
	case kindClaim:
		return core.PersistentVolumeClaims("").Watch(ctx, o)
	case kindVolume:
		return core.PersistentVolumes().Watch(ctx, o)
	case kindPod:
		return core.Pods("").Watch(ctx, o)
	}
	return nil, fmt.Errorf("kind %s is not watched", kind)
}
