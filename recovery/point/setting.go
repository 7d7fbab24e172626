package point

import (
	"cmp"
	"context"
	"encoding/json"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/manifests"
)

// Setting is the part of a point that no run applies.
type Setting struct {
	// Labels and Secrets bring the plan back to an empty management cluster. The Secrets are those that the
	// plan names.
	Labels  map[string]string `json:"labels,omitempty"`
	Secrets []corev1.Secret   `json:"secrets,omitempty"`
	// Spec is the plan as its users wrote it. It is stored only if the point was made from an older point, because
	// Point.Spec is the same otherwise. A Setting from the store always has it.
	Spec *v1beta1.RecoveryPlanSpec `json:"spec,omitempty"`
	// Inventory lists the rendered workloads, and the Secrets that controllers create for them.
	Inventory []manifests.ID `json:"inventory,omitempty"`
}

// Setting reads only that part of a point.
func (l *Library) Setting(ctx context.Context, e Entry) (Setting, error) {
	m, err := l.manifest(ctx, e.file)
	if err != nil {
		return Setting{}, err
	}
	return l.setting(ctx, m)
}

func (l *Library) setting(ctx context.Context, m *manifest) (Setting, error) {
	var s Setting
	content, err := l.blob(ctx, m.SettingBlob)
	if err == nil && json.Unmarshal(content, &s) != nil { // the error could quote a Secret
		err = errDamaged
	}
	s.Spec = cmp.Or(s.Spec, &m.Spec)
	return s, err
}

// Plans returns the plans that have a point, in order. unreadable is the error of a point that does not show its plan.
func (l *Library) Plans(ctx context.Context) (plans []types.NamespacedName, unreadable, err error) {
	entries, err := l.list(ctx, pointPrefix, "")
	for _, e := range entries {
		if e.Err != nil {
			unreadable = e.Err
		} else {
			plans = append(plans, e.plan)
		}
	}
	slices.SortFunc(plans, func(a, b types.NamespacedName) int { return strings.Compare(a.String(), b.String()) })
	return slices.Compact(plans), unreadable, err
}
