package handover

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"sync"
	"time"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/client-go/rest"

	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/apply"
	"github.com/refloat-dev/refloat/manifests/cluster"
	"github.com/refloat-dev/refloat/manifests/gitops/argocd"
	"github.com/refloat-dev/refloat/manifests/health"
	"github.com/refloat-dev/refloat/manifests/redact"
)

const (
	// firstRetry and lastRetry bound the time between two requests to a tool to look at one object again.
	firstRetry, lastRetry = 2 * time.Second, 16 * time.Second
	// maxMessage limits what is quoted from a tool, in bytes.
	maxMessage = 400
)

// waiter waits until the tools agree.
type waiter struct {
	apply.Options
	client   *cluster.Client
	subjects []subject
	// progress is the last one of applying.
	progress apply.Progress

	resources []cluster.Resource
	asked     map[manifests.ID]request
	changed   chan struct{}
	mu        sync.Mutex
	live      live
}

// await returns when no subject is pending. Each one that agrees restarts the timeout. A source that cannot be
// fetched gets the settle time, because the network of a new cluster may need a moment.
func (w *waiter) await(ctx context.Context) error {
	if len(w.subjects) == 0 {
		return nil
	}
	ctx, cancel := context.WithCancelCause(ctx)
	var watches sync.WaitGroup
	defer watches.Wait()
	defer cancel(nil)
	if err := w.watch(ctx, &watches, cancel); err != nil {
		return fmt.Errorf("read the status of the GitOps tool: %w", err)
	}
	ticker := w.Clock.NewTicker(firstRetry)
	defer ticker.Stop()
	timeout, settle := cmp.Or(w.Timeout, apply.DefaultTimeout), cmp.Or(w.Settle, health.DefaultSettle)
	since, lastPending, fewest := w.Clock.Now(), w.Clock.Now(), len(w.subjects)
	for {
		now, opinions := w.Clock.Now(), w.opinions()
		open := count(opinions, pending, failed, unreachable, blocked)
		if w.Inherited {
			open += w.mayCatchUp(opinions)
		}
		if open < fewest {
			since, fewest = now, open
		}
		isPending := count(opinions, pending) > 0
		if isPending {
			lastPending = now
		}
		switch {
		case count(opinions, failed) > 0:
			return w.failure(opinions, failed, "")
		case open == 0, !isPending && now.Sub(lastPending) >= settle:
			return nil
		case isPending && now.Sub(since) >= timeout:
			return w.failure(opinions, pending, "no agreement within "+text.Duration(timeout)+": ")
		}
		w.askAgain(ctx, opinions, now)
		w.tell(opinions, since, since.Add(timeout))
		select {
		case <-w.changed:
		case <-ticker.C():
		case <-ctx.Done():
			return fmt.Errorf("the wait for the GitOps tool ended: %w", context.Cause(ctx))
		}
	}
}

// mayCatchUp returns how many subjects may only be at the commit of an earlier run, and marks what has to fetch again.
func (w *waiter) mayCatchUp(opinions []opinion) int {
	behind := count(opinions, elsewhere)
	for i, s := range w.subjects {
		fetches := s.id.Group == sourceGroup || s.id.Group == argocd.Group && opinions[i].stance == elsewhere
		opinions[i].retry = opinions[i].retry || fetches && behind > 0
	}
	return behind
}

func count(opinions []opinion, stances ...stance) (n int) {
	for _, o := range opinions {
		if slices.Contains(stances, o.stance) {
			n++
		}
	}
	return n
}

// watch reads the objects of the tools, and keeps them current. A watch that ends is an error, after which the
// caller of Apply starts again.
func (w *waiter) watch(ctx context.Context, watches *sync.WaitGroup, fail func(error)) (err error) {
	w.live, w.asked, w.changed = live{}, map[manifests.ID]request{}, make(chan struct{}, 1)
	if w.resources, err = resourcesOf(ctx, w.client, w.subjects); err != nil {
		return err
	}
	for _, r := range w.resources {
		version, err := w.client.List(ctx, r, func(u *unstructured.Unstructured) error { return w.store(u, false) })
		if err != nil {
			return err
		}
		watches.Go(func() {
			err := w.client.Follow(ctx, r, version, w.store, func(any) error { return errors.New("internal error in Refloat") })
			fail(cmp.Or(err, fmt.Errorf("the watch of %s ended", r)))
		})
	}
	return nil
}

// resourcesOf returns the resources that the opinions on some subjects depend on.
func resourcesOf(ctx context.Context, c *cluster.Client, subjects []subject) ([]cluster.Resource, error) {
	kinds, err := discover(ctx, c)
	if err != nil {
		return nil, err
	}
	return slices.DeleteFunc(kinds.Preferred(), func(r cluster.Resource) bool {
		gk := r.GroupVersionKind().GroupKind()
		return !slices.ContainsFunc(subjects, func(s subject) bool {
			isSource := gk.Group == sourceGroup && s.id.Group != argocd.Group
			return isSource || gk == s.id.GroupKind() || gk == s.generator.GroupKind()
		})
	}), nil
}

// notFetched returns the units whose source the tool could not fetch at the end of the wait.
func (w *waiter) notFetched() (units []string) {
	for i, o := range w.opinions() {
		if o.stance == unreachable {
			units = append(units, w.subjects[i].unit)
		}
	}
	return units
}

func (w *waiter) store(u *unstructured.Unstructured, deleted bool) error {
	u.SetManagedFields(nil)
	w.mu.Lock()
	defer w.mu.Unlock()
	if deleted {
		delete(w.live, manifests.IDOf(u))
	} else {
		w.live[manifests.IDOf(u)] = u
	}
	select {
	case w.changed <- struct{}{}:
	default:
	}
	return nil
}

func (w *waiter) opinions() []opinion {
	w.mu.Lock()
	now := maps.Clone(w.live)
	w.mu.Unlock()
	return now.opinions(w.subjects)
}

// request is the last one to a tool, with the time until the next.
type request struct {
	at    time.Time
	pause time.Duration
}

// askAgain does what "flux reconcile" and "argocd app get --refresh" do. Flux would wait 30 seconds for each level
// of dependsOn, and Argo CD three minutes after an error.
func (w *waiter) askAgain(ctx context.Context, opinions []opinion, now time.Time) {
	for i, s := range w.subjects {
		last := w.asked[s.id]
		if !opinions[i].retry || now.Sub(last.at) < last.pause {
			continue
		}
		w.asked[s.id] = request{at: now, pause: min(max(2*last.pause, firstRetry), lastRetry)}
		id, annotation, value := s.id, "reconcile.fluxcd.io/requestedAt", now.UTC().Format(time.RFC3339Nano)
		if id.Group == argocd.Group {
			annotation, value = "argocd.argoproj.io/refresh", "normal"
		}
		at := slices.IndexFunc(w.resources, func(r cluster.Resource) bool { return r.GroupVersionKind().GroupKind() == id.GroupKind() })
		if at < 0 {
			continue
		}
		err := w.client.Patch(ctx, cluster.Write{
			Resource: w.resources[at], Namespace: id.Namespace, Name: id.Name, Manager: manifests.FieldManager,
			Body: fmt.Appendf(nil, `{"metadata":{"annotations":{%q:%q}}}`, annotation, value),
		})
		if err != nil { // the tool tries again by itself
			w.Log.V(1).Info("cannot ask the GitOps tool to try again", "object", id.String())
		}
	}
}

// tell reports the subject that is furthest from an agreement, if that has changed.
func (w *waiter) tell(opinions []opinion, since, until time.Time) {
	i := furthest(opinions)
	id := w.subjects[i].id
	waiting := fmt.Sprintf("%s to agree on %s: %s", toolOf(id), id, quoted(opinions[i].message, w.Confidential))
	if waiting != w.progress.Waiting || !since.Equal(w.progress.Since) {
		w.progress.Waiting, w.progress.Since, w.progress.Until = waiting, since, until
		w.Progress(w.progress)
	}
}

func furthest(opinions []opinion) (at int) {
	for i, o := range opinions {
		if o.stance < opinions[at].stance {
			at = i
		}
	}
	return at
}

func (w *waiter) failure(opinions []opinion, of stance, prefix string) error {
	err := &apply.Error{}
	for i, s := range w.subjects {
		if opinions[i].stance == of {
			message := prefix + quoted(opinions[i].message, w.Confidential)
			err.Failed = append(err.Failed, apply.ObjectResult{ID: s.id, Origin: s.origin, Status: health.Failed, Failed: true, Message: message})
		}
	}
	return err
}

// quoted returns a message of a tool without Secrets. The error for a patch has the whole object in an annotation.
//
// Foreign text: Argo CD passes on the error of kubectl.
func quoted(message string, confidential *redact.Texts) string {
	message, _, _ = strings.Cut(message, "kubectl.kubernetes.io/last-applied-configuration")
	return text.Line(confidential.Scrub(message), maxMessage)
}

// Unproven says for which objects a tool cannot agree, and why.
type Unproven struct {
	// Reason is one sentence; "" if there are no such objects.
	Reason  string
	Objects map[manifests.ID]string
}

// Unproven reads the cluster once. The result is empty if the tools agree, and on a simulated cluster. Objects has
// only those that cannot agree, so that the others of Flux still count as unhealthy.
func (p Plan) Unproven(ctx context.Context, config *rest.Config) (Unproven, error) {
	subjects := p.subjects()
	switch {
	case p.Rendering == nil, p.Simulated, len(subjects) == 0:
		return Unproven{}, nil
	case p.Suspended:
		return Unproven{Reason: toolOf(subjects[0].id) + " is suspended"}, nil
	}
	now, err := read(ctx, config, subjects)
	if err != nil {
		return Unproven{}, fmt.Errorf("read the status of the GitOps tool: %w", err)
	}
	out := Unproven{Objects: map[manifests.ID]string{}}
	first := agreed
	for i, o := range now.opinions(subjects) {
		id, message := subjects[i].id, quoted(o.message, p.Rendering.Confidential)
		switch {
		case o.stance == agreed, o.stance < unreachable && id.Group != argocd.Group:
			continue
		case o.stance >= unreachable:
			out.Objects[id] = "the hand-over is not proven: " + message
		}
		if o.stance < first {
			first, out.Reason = o.stance, id.String()+": "+message
		}
	}
	return out, nil
}

func read(ctx context.Context, config *rest.Config, subjects []subject) (live, error) {
	client, err := cluster.New(config)
	if err != nil {
		return nil, err
	}
	defer client.Close()
	resources, err := resourcesOf(ctx, client, subjects)
	if err != nil {
		return nil, err
	}
	all := live{}
	for _, r := range resources {
		_, err := client.List(ctx, r, func(u *unstructured.Unstructured) error {
			all[manifests.IDOf(u)] = u
			return nil
		})
		if err != nil {
			return nil, err
		}
	}
	return all, nil
}
