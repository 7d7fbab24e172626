package loss

import (
	"context"
	"fmt"
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/cluster"
	"github.com/refloat-dev/refloat/manifests/verify"
)

// Options of Inspect.
type Options struct {
	// Options say how to read the cluster and what belongs to it. Inspect sets their Listing.
	verify.Options
	// Save also returns the objects for a snapshot.
	Save bool
	Rules
}

// mostItems and mostFields limit the preview, because it must fit into a Kubernetes object.
const (
	mostItems  = 2000
	mostFields = 50
)

// Inspect reads a cluster and returns what would be lost with it. An error means that this is
// unknown.
func Inspect(ctx context.Context, objects []manifests.Object, o Options) (*Preview, error) {
	c := Contents{Managers: managers(objects), Manifests: objects, Makers: o.Makers}
	saved, count := &saver{contents: map[manifests.ID][]byte{}}, &counter{}
	listing := &verify.Listing{Whole: whole, Keep: needed, All: o.Save, Each: func(l verify.Live) { c.Live = append(c.Live, l) }}
	listing.Read = func(r cluster.Resource, m *metav1.PartialObjectMetadata, u *unstructured.Unstructured) {
		count.add(manifests.ID{Group: r.Group, Kind: r.Kind, Namespace: m.Namespace, Name: m.Name}, m, u)
		if o.Save {
			saved.add(r, m, u)
		}
	}
	if o.DisposableObjects || o.MayBePartial {
		listing.Unanswered = func(gv schema.GroupVersion) { c.Unanswered = append(c.Unanswered, gv) }
	}
	o.Listing = listing
	report, err := verify.Verify(ctx, objects, o.Options)
	if err != nil {
		return nil, fmt.Errorf("check for data loss: %w", err)
	}
	c.Changed, c.Unhealthy, c.ClusterID = report.Changed, report.Unhealthy, report.ClusterID
	c.signs = count.signs
	p := Judge(c, o.Rules)
	if p.Objects, err = saved.finish(p, o.Confidential); err != nil {
		return nil, err
	}
	for i, risk := range p.Risks {
		p.Risks[i] = o.Confidential.Scrub(risk)
	}
	p = p.within(mostItems)
	p.Matches = len(report.Missing)+len(report.Unhealthy) == 0 && !slices.ContainsFunc(c.Changed, c.lags)
	return p, nil
}

// managers returns the field managers that apply the objects.
func managers(objects []manifests.Object) []string {
	out := []string{manifests.FieldManager}
	for _, o := range objects {
		if m := o.Manager(); !slices.Contains(out, m) {
			out = append(out, m)
		}
	}
	return out
}

// within limits the number of items and their fields. It keeps items that count before those
// that are excused.
func (p *Preview) within(most int) *Preview {
	for i := range p.Lost {
		if left := len(p.Lost[i].Fields) - mostFields; left > 0 {
			p.Lost[i].Fields = p.Lost[i].Fields[:mostFields:mostFields]
			p.Lost[i].Reason += fmt.Sprintf("; %d more fields are not shown", left)
		}
	}
	if left := len(p.Lost) - most; left > 0 {
		excused := slices.DeleteFunc(slices.Clone(p.Lost), Item.Counts)
		p.Lost = append(p.Counting(), excused...)
		p.Lost, p.LeftOut = p.Lost[:most:most], left
	}
	if left := len(p.Volumes) - most; left > 0 {
		p.Volumes, p.LeftOut = p.Volumes[:most:most], p.LeftOut+left
	}
	return p
}
