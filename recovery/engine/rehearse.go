package engine

import (
	"context"

	"k8s.io/client-go/rest"

	"github.com/refloat-dev/refloat/manifests/apply/rehearsal"
	"github.com/refloat-dev/refloat/providers/capi/template"
)

// Rehearse implements Engine.
func (e *engine) Rehearse(ctx context.Context, rendered *Rendered, present *rest.Config) (*rehearsal.Result, error) {
	return rehearsal.Run(ctx, rendered.State, rehearsal.Options{
		Release: template.KubernetesVersion(rendered.Cluster), Present: present, Confidential: rendered.Confidential, Clock: e.Clock,
		Memory: e.rehearsed, Digest: rendered.Digest,
	})
}
