// Package handover applies a rendering so that Flux, Argo CD and Helm continue as if they had applied it, and waits
// until they agree.
//
//	lastapplied.go  the annotation from which Argo CD learns what a commit removes
//	release.go      the record of a Helm release
//	helmrelease.go  the status by which helm-controller knows that record
//	operator.go     the same if the Flux Operator installs Flux
//	leave.go        the Applications that only Argo CD can apply to its own satisfaction
//	agreement.go    whether a tool agrees, from the status of its objects (pure)
//	cutoff.go       what cannot agree without a source that Flux does not fetch (pure)
//	await.go        the wait for that
package handover

import (
	"context"
	"errors"
	"slices"
	"time"

	"k8s.io/utils/clock"

	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/apply"
	"github.com/refloat-dev/refloat/manifests/cluster"
	"github.com/refloat-dev/refloat/manifests/gitops"
	"github.com/refloat-dev/refloat/manifests/index"
	"github.com/refloat-dev/refloat/manifests/order"
)

// Plan describes the hand-over of one rendering to one cluster.
type Plan struct {
	// Objects are what the run applies.
	Objects []manifests.Object
	// Order has their units.
	Order order.Options
	// Simulated is true if the cluster runs no containers, and so no tool.
	Simulated bool
	// Rendering is what the tools find in the repository, without the changes of a run. Nil hands nothing over. That
	// is right for a drill, because the records would contain the credentials that it removes.
	Rendering *gitops.Result
	// Commit is the commit of the rendering.
	Commit string
	// Suspended is true if the run keeps the tools from acting.
	Suspended bool
	// ApplyAll leaves no unit to Argo CD, for example because it may not reach the sources.
	ApplyAll bool

	// takenBack are units that were left to Argo CD, and whose source it could not fetch.
	takenBack []string
}

// Apply applies the objects as apply.Run does, writes what the tools need, and waits until they agree. It returns an
// *apply.Error if an object fails or a tool does not agree within the timeout of the options. A tool that cannot
// reach its sources is no error; Unproven reports it.
func (p Plan) Apply(ctx context.Context, o apply.Options) (*apply.Result, error) {
	if o.Clock == nil {
		o.Clock = clock.RealClock{}
	}
	if o.Progress == nil {
		o.Progress = func(apply.Progress) {}
	}
	graph, err := p.graph()
	if err != nil {
		return &apply.Result{}, err
	}
	if len(p.handovers()) == 0 {
		return apply.Run(ctx, graph, o)
	}
	client, err := cluster.New(o.Config)
	if err != nil {
		return &apply.Result{}, err
	}
	defer client.Close()
	w := &waiter{Options: o, client: client, subjects: p.subjects()}
	result, err := p.applyWithRecords(ctx, graph, w)
	if err != nil || !p.toolsRun() {
		return result, err
	}
	err = w.await(ctx)
	if refused, ok := errors.AsType[*apply.Error](err); ok {
		markFailed(result, refused.Failed)
	}
	if stranded := leftAmong(graph, w.notFetched()); err == nil && len(stranded) > 0 {
		p.takenBack = slices.Concat(p.takenBack, stranded)
		return p.Apply(ctx, o)
	}
	return result, err
}

// applyWithRecords applies a graph and records its releases. It passes the progress on to the waiter.
func (p Plan) applyWithRecords(ctx context.Context, graph *order.Graph, w *waiter) (*apply.Result, error) {
	releases := p.releases(w.Clock)
	if err := releases.check(ctx, w.client); err != nil {
		return &apply.Result{}, err
	}
	o := w.Options
	o.Before = releases.before
	o.Progress = func(now apply.Progress) {
		w.progress = now
		w.Progress(now)
	}
	result, err := apply.Run(ctx, graph, o)
	if err != nil {
		return result, err
	}
	return result, releases.recordRest(ctx, w.client)
}

// leftAmong returns the units of a list that a graph leaves to Argo CD.
func leftAmong(graph *order.Graph, units []string) (left []string) {
	for _, u := range graph.Units {
		if u.LeftToArgoCD && slices.Contains(units, u.Name) {
			left = append(left, u.Name)
		}
	}
	return left
}

// markFailed changes the results of objects that were applied, and on which their tool did not agree.
func markFailed(result *apply.Result, failed []apply.ObjectResult) {
	for _, f := range failed {
		if i := slices.IndexFunc(result.Objects, func(o apply.ObjectResult) bool { return o.ID == f.ID }); i >= 0 {
			o := &result.Objects[i]
			o.Status, o.Failed, o.Message, o.ReadyAt = f.Status, true, f.Message, time.Time{}
		}
	}
}

// graph orders what Refloat applies itself.
func (p Plan) graph() (*order.Graph, error) {
	objects := p.withLastApplied()
	if !p.toolsRun() {
		return order.Build(objects, p.Order)
	}
	// The wait at the end knows more than the health of one object, such as that Git cannot be reached.
	later := map[manifests.ID]bool{}
	for _, s := range p.subjects() {
		later[s.id] = true
	}
	for i, o := range objects {
		if later[o.ID()] {
			objects[i] = withRules(o, func(r *manifests.Rules) { r.HealthIgnored = true })
		}
	}
	return p.leaveToArgoCD(objects)
}

func (p Plan) toolsRun() bool { return p.Rendering != nil && !p.Simulated && !p.Suspended }

func (p Plan) handovers() []gitops.Handover {
	if p.Rendering == nil {
		return nil
	}
	return p.Rendering.Handovers
}

// applications returns the Application of each unit that has one, as the repository has it.
func (p Plan) applications() map[string]manifests.Object {
	all := map[string]manifests.Object{}
	if p.Rendering == nil {
		return all
	}
	definitions := byID(slices.Concat(p.Rendering.Objects, p.Rendering.Generated))
	for _, h := range p.handovers() {
		if app, found := definitions[h.Definition]; found && h.Definition.GroupKind() == index.Application {
			all[h.Unit] = app
		}
	}
	return all
}

func byID(objects []manifests.Object) map[manifests.ID]manifests.Object {
	all := make(map[manifests.ID]manifests.Object, len(objects))
	for _, o := range objects {
		all[o.ID()] = o
	}
	return all
}

// withRules changes a copy of the rules, because other runs share them.
func withRules(o manifests.Object, change func(*manifests.Rules)) manifests.Object {
	o.Rules = new(o.EffectiveRules())
	change(o.Rules)
	return o
}
