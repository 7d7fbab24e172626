package work

import (
	"cmp"
	"maps"
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/internal/ctrlopts"
	"github.com/refloat-dev/refloat/recovery"
)

// Work with manifests needs much memory, so it is admitted while the estimates of all such work fit into a budget.

var (
	waitingWork = ctrlopts.Gauge("refloat_admission_waiting_runs",
		"Number of runs that wait for memory of the controller.").WithLabelValues()
	admittedBytes = ctrlopts.Gauge("refloat_admission_used_bytes",
		"Estimated memory of the work that was admitted.").WithLabelValues()
	budgetBytes = ctrlopts.Gauge("refloat_admission_budget_bytes",
		"Memory for the work of runs.").WithLabelValues()
)

// demand is a request for memory.
type demand struct {
	run client.ObjectKey
	// outage is true if the work is admitted at once, even if that exceeds the budget.
	outage bool
	bytes  int
	// started is when the run did. Older runs come first, because their clusters may be down.
	started  time.Time
	admitted bool
	// used is true once the work has begun.
	used bool
}

// admit admits the demands whose turn it is, and returns them. If the next one does not fit into the budget, all behind it
// wait, so that small ones cannot starve a large one.
func admit(all []*demand, budget int) (admitted []*demand) {
	var waiting []*demand
	used := 0
	for _, d := range all {
		if d.outage && !d.admitted {
			d.admitted = true
			admitted = append(admitted, d)
		}
		if d.admitted {
			used += d.bytes
		} else {
			waiting = append(waiting, d)
		}
	}
	slices.SortFunc(waiting, func(a, b *demand) int {
		return cmp.Or(a.started.Compare(b.started), cmp.Compare(a.run.String(), b.run.String()))
	})
	for _, d := range waiting {
		used += d.bytes
		if used > budget {
			break
		}
		d.admitted = true
		admitted = append(admitted, d)
	}
	return admitted
}

// Admit reports whether work that needs this many bytes may begin. If not, the work counts as running and waits
// for memory, and the run is notified when it is its turn. Work that needs more than half of the budget counts as
// half, so that it gets a turn and does not stop all others.
func (w *Pool) Admit(key Key, run *v1beta1.RecoveryRun, bytes int) bool {
	if w.Budget == 0 {
		return true
	}
	w.mu.Lock()
	d := w.demands[key]
	if d == nil {
		d = &demand{run: client.ObjectKeyFromObject(run), outage: recovery.IntentOf(run).Urgent, bytes: min(bytes, w.Budget/2)}
		if run.Status.StartedAt != nil {
			d.started = run.Status.StartedAt.Time
		}
		w.demands[key] = d
	}
	w.mu.Unlock()
	w.readmit(d)
	w.mu.Lock()
	defer w.mu.Unlock()
	return d.admitted
}

// Resize changes the estimate of work that was admitted. The work continues even if that exceeds the budget.
func (w *Pool) Resize(key Key, bytes int) {
	w.mu.Lock()
	if d := w.demands[key]; d != nil && d.used {
		d.bytes = min(bytes, w.Budget/2)
	}
	w.mu.Unlock()
	w.readmit(nil)
}

// Decline gives back the memory that a run was granted and has not used, and its places in the queue. It is for a run
// that waits for something else now.
func (w *Pool) Decline(run types.UID) {
	w.release(func(key Key, d *demand) bool { return key.Run == run && !d.used })
}

// release ends demands, and admits others in their place.
func (w *Pool) release(ends func(Key, *demand) bool) {
	w.mu.Lock()
	before := len(w.demands)
	maps.DeleteFunc(w.demands, ends)
	changed := len(w.demands) < before
	w.mu.Unlock()
	if changed {
		w.readmit(nil)
	}
}

// readmit notifies the runs whose turn has come, except that of the caller.
func (w *Pool) readmit(caller *demand) {
	w.mu.Lock()
	admitted := admit(slices.Collect(maps.Values(w.demands)), w.Budget)
	waiting, used := 0, 0
	for _, d := range w.demands {
		if d.admitted {
			used += d.bytes
		} else {
			waiting++
		}
	}
	waitingWork.Set(float64(waiting))
	admittedBytes.Set(float64(used))
	budgetBytes.Set(float64(w.Budget))
	w.mu.Unlock()
	for _, d := range admitted {
		if d != caller {
			w.notify(d.run)
		}
	}
}
