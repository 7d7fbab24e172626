package gitops

import (
	"context"
	"errors"
	"slices"

	"github.com/refloat-dev/refloat/internal/nested"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/index"
)

// The driver expands one definition after the other, so that the result does not depend on timing. To use all cores,
// it also begins to expand the next definitions with charts. Such an expansion ends as soon as it has started a
// download or the templates in the background. The real one then finds that work done.

// stage is what an expansion in advance starts. The zero value is the real expansion.
type stage int

const (
	startsDownload stage = iota + 1
	startsTemplates
)

const (
	// templatesAhead limits the charts whose output waits in memory. Downloads stay there anyway.
	templatesAhead = 6
	// parallelDownloads limits the downloads of one expansion at a time.
	parallelDownloads = 4
)

// errStarted ends an expansion in advance.
var errStarted = errors.New("started in advance")

type stageKey struct{}

func stageOf(ctx context.Context) stage {
	s, _ := ctx.Value(stageKey{}).(stage)
	return s
}

// lookAhead starts the work for the new definitions with charts among ids, once the first of them is such a definition.
// An earlier one, such as the Kustomization of flux bootstrap, may still replace them.
func (d *driver) lookAhead(ctx context.Context, ids []manifests.ID) {
	if !d.hasNewChart(ids[0]) {
		return
	}
	next := slices.DeleteFunc(slices.Clone(ids), func(id manifests.ID) bool { return !d.hasNewChart(id) })
	d.advance(ctx, next, startsDownload)
	d.advance(ctx, next[:min(len(next), templatesAhead)], startsTemplates)
}

func (d *driver) advance(ctx context.Context, ids []manifests.ID, to stage) {
	ctx = context.WithValue(ctx, stageKey{}, to)
	for _, id := range ids {
		if d.stages[id] < to {
			d.stages[id] = to
			_, _ = d.tools.tool(id.GroupKind()).expand(ctx, d.state.objects[id].object, d.state, true) // the real expansion reports errors
		}
	}
}

// hasNewChart reports whether a definition names a chart, and has not been expanded yet.
func (d *driver) hasNewChart(id manifests.ID) bool {
	def, known := d.state.objects[id]
	if !known || d.attempt[id] != nil {
		return false
	}
	spec := nested.Map(def.object.Object, "spec")
	sources := append(nested.Maps(spec, "sources"), nested.Map(spec, "source"))
	isChart := func(source map[string]any) bool { return source["chart"] != nil || source["helm"] != nil }
	return id.GroupKind() == index.HelmRelease || slices.ContainsFunc(sources, isChart)
}
