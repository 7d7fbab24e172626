package rendering

import (
	"k8s.io/apimachinery/pkg/types"

	"github.com/refloat-dev/refloat/providers/capi"
	"github.com/refloat-dev/refloat/recovery/controller/work"
	"github.com/refloat-dev/refloat/recovery/engine"
)

// Packed is the form in which a run holds its Result. Only work that was admitted unpacks it for long, so a run
// that waits for its provider takes almost no memory.
type Packed struct {
	*engine.Packed
	Cluster *capi.Manifests
}

// Pack returns a packed copy.
func (m *Result) Pack() *Packed { return &Packed{Packed: m.Rendered.Pack(), Cluster: m.Cluster} }

// Unpack returns the whole Result.
func (p *Packed) Unpack() *Result { return &Result{Rendered: p.Packed.Unpack(), Cluster: p.Cluster} }

// Summary returns the Result without the workload objects.
func (p *Packed) Summary() *Result { return &Result{Rendered: p.Packed.Summary(), Cluster: p.Cluster} }

// Held returns the manifests of a run; an error if this process does not have them.
func Held(pool *work.Pool, run types.UID) (*Packed, error) {
	return work.Result[*Packed](pool, work.RenderKey(run))
}

// Unpacked returns the whole Result of Held.
func Unpacked(pool *work.Pool, run types.UID) (*Result, error) {
	held, err := Held(pool, run)
	if err != nil {
		return nil, err
	}
	return held.Unpack(), nil
}

// Summary returns the summary of Held.
func Summary(pool *work.Pool, run types.UID) (*Result, error) {
	held, err := Held(pool, run)
	if err != nil {
		return nil, err
	}
	return held.Summary(), nil
}
