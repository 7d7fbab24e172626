package engine

import "github.com/refloat-dev/refloat/manifests/handover"

// handover returns how a rendering gets to a cluster and to its GitOps tool.
func (e *engine) handover(r *Rendered, target Target) handover.Plan {
	p := handover.Plan{
		Objects: r.State, Commit: r.Commit, Suspended: r.Suspended, Simulated: target.Simulated,
		Order: e.OrderOptions(r.BootstrapSecretNamespaces, r.KnownKinds, r.Units),
		// A restore has to hold back the objects that use the data.
		ApplyAll: r.fromCopy || r.Data != nil,
	}
	if !r.forDrill {
		p.Rendering = r.expanded
	}
	return p
}
