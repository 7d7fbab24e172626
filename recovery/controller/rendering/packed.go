package rendering

import (
	"k8s.io/apimachinery/pkg/types"

	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/controller/work"
)

// Pack returns the form in which a run holds a Result: Rendered has no workload objects, and Packed has them. Only
// work that was admitted unpacks them for long, so a run that waits for its provider takes almost no memory.
func (m *Result) Pack() *Result {
	packed := m.Rendered.Pack()
	return &Result{Rendered: packed.Summary(), Packed: packed, Cluster: m.Cluster, Repository: m.Repository}
}

// Held returns the packed manifests of a run; an error if this process does not have them.
func Held(pool *work.Pool, run types.UID) (*Result, error) {
	return work.Result[*Result](pool, work.Key{Run: run, What: recovery.JobRender})
}

// Unpacked returns the manifests of a run with their workload objects.
func Unpacked(pool *work.Pool, run types.UID) (*Result, error) {
	held, err := Held(pool, run)
	if err != nil {
		return nil, err
	}
	return &Result{Rendered: held.Packed.Unpack(), Cluster: held.Cluster, Repository: held.Repository}, nil
}
