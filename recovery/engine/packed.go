package engine

import (
	"github.com/refloat-dev/refloat/manifests/gitops"
	"github.com/refloat-dev/refloat/manifests/packed"
)

// Packed is a Rendered that takes little memory, for a run that waits.
type Packed struct {
	rest     Rendered
	state    *packed.List
	expanded *gitops.Packed
}

// Pack returns a packed copy.
func (r *Rendered) Pack() *Packed {
	pool := r.pool
	if pool == nil { // another implementation of Engine
		pool = packed.NewPool()
	}
	p := &Packed{rest: *r, state: pool.Pack(r.State)}
	if r.expanded != nil {
		p.expanded = r.expanded.Pack(pool)
	}
	p.rest.State, p.rest.expanded = nil, nil
	return p
}

// Unpack returns the rendering. Other runs share its objects, so they must not be changed.
func (p *Packed) Unpack() *Rendered {
	r := p.rest
	r.State = p.state.Objects()
	if p.expanded != nil {
		r.expanded = p.expanded.Unpack()
	}
	return &r
}

// Summary returns the rendering without State. Use Unpack for anything that Engine does.
func (p *Packed) Summary() *Rendered { return new(p.rest) }

// Size estimates the memory of the objects when they are unpacked, in bytes.
func (p *Packed) Size() int { return p.state.Size() }

// Objects returns the number of workload objects.
func (p *Packed) Objects() int { return p.state.Len() }
