package gitops

import (
	"context"
	"errors"
	"slices"

	"github.com/refloat-dev/refloat/internal/nested"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/index"
	"github.com/refloat-dev/refloat/manifests/render/helm"
	"github.com/refloat-dev/refloat/manifests/source"
	"github.com/refloat-dev/refloat/manifests/source/chart"
	"github.com/refloat-dev/refloat/manifests/source/git"
)

// The driver expands one definition after the other, so that the result does not depend on timing. To use all cores,
// it also begins to expand the next definitions with charts. Such an expansion ends as soon as it has started a
// download or the templates in the background. The real one then finds that work done.

// stage says how far an expansion goes.
type stage int

const (
	complete stage = iota
	startsDownload
	startsTemplates
)

const (
	// downloadsAhead and templatesAhead are the numbers of definitions for which work is started.
	downloadsAhead = 16
	templatesAhead = 6
)

// errStarted ends an expansion in advance.
var errStarted = errors.New("started in advance")

type stageKey struct{}

func stageOf(ctx context.Context) stage {
	s, _ := ctx.Value(stageKey{}).(stage)
	return s
}

// lookAhead starts the work for the new definitions with charts among ids, once the first of them is such a definition.
// An earlier one, such as the Kustomization of flux bootstrap, may still replace them. It starts nothing while the inputs
// are recorded, because a recovery point must have exactly the charts that were used.
func (d *driver) lookAhead(ctx context.Context, ids []manifests.ID) {
	if d.options.Inputs != nil || !d.hasNewChart(ids[0]) {
		return
	}
	d.advance(ctx, ids[:min(len(ids), downloadsAhead)], startsDownload)
	d.advance(ctx, ids[:min(len(ids), templatesAhead)], startsTemplates)
}

func (d *driver) advance(ctx context.Context, ids []manifests.ID, to stage) {
	ctx = context.WithValue(ctx, stageKey{}, to)
	for _, id := range ids {
		if d.stages[id] >= to || !d.hasNewChart(id) {
			continue
		}
		_, err := d.tools.tool(id.GroupKind()).expand(ctx, d.state.objects[id].object, newReads(d.state), true)
		if helm.Temporary(err) { // it ends the real expansion, which must not wait for later servers first
			return
		}
		d.stages[id] = to
	}
}

// resolve fetches a chart as far as the stage says.
func (c *Charts) resolve(ctx context.Context, ref chart.Ref) (*chart.Chart, source.Pin, error) {
	switch stageOf(ctx) {
	case startsDownload:
		c.inBackground(func() { _, _, _ = c.resolver.Prefetch(ctx, ref) })
		return nil, source.Pin{}, errStarted
	case startsTemplates:
		return c.resolver.Prefetch(ctx, ref)
	}
	return c.resolver.Chart(ctx, ref)
}

// inTurn fetches no repository and no artifact in advance. The driver would wait for it.
type inTurn struct{ resolver *source.Resolver }

// Git implements flux.Sources.
func (t inTurn) Git(ctx context.Context, q source.GitRequest) (*git.Snapshot, error) {
	if stageOf(ctx) != complete {
		return nil, errStarted
	}
	return t.resolver.Git(ctx, q)
}

// Layer implements flux.Sources.
func (t inTurn) Layer(ctx context.Context, q source.OCIReference) (*source.OCIArtifact, error) {
	if stageOf(ctx) != complete {
		return nil, errStarted
	}
	return t.resolver.Layer(ctx, q)
}

// inBackground runs work that the real expansion may wait for. A panic is repeated there, where callers recover from it.
func (c *Charts) inBackground(work func()) {
	c.background.Go(func() {
		defer func() { _ = recover() }()
		work()
	})
}

// hasNewChart reports whether a definition has only charts as its sources, and has not been expanded yet.
func (d *driver) hasNewChart(id manifests.ID) bool {
	def, known := d.state.objects[id]
	if !known || d.attempt[id] != nil {
		return false
	}
	spec := nested.Map(def.object.Object, "spec")
	sources := append(nested.Maps(spec, "sources"), nested.Map(spec, "source"))
	needsBuild := func(source map[string]any) bool { return source["path"] != nil && source["helm"] == nil }
	return id.GroupKind() == index.HelmRelease || id.GroupKind() == index.Application && !slices.ContainsFunc(sources, needsBuild)
}
