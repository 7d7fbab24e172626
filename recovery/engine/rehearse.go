package engine

import (
	"context"

	"k8s.io/client-go/rest"

	"github.com/refloat-dev/refloat/manifests/check/validate"
	"github.com/refloat-dev/refloat/providers/capi/template"
)

// Rehearse implements Engine.
func (e *engine) Rehearse(ctx context.Context, rendered *Rendered, present *rest.Config) (*validate.Result, error) {
	return validate.Rehearse(ctx, rendered.State, validate.Options{
		Release: template.KubernetesVersion(rendered.Cluster), Present: present, Confidential: rendered.Confidential, Clock: e.Clock,
		Memory: e.rehearsed, Digest: rendered.Digest,
	})
}
