package backup

import (
	"context"
	"fmt"
	"slices"

	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/manifests"
)

// Live is a copy of a management cluster that runs. It has no client, so a drill cannot write there.
type Live struct {
	uid         types.UID
	definitions []*object
	// objects are those that a backup would have now.
	objects []*object
}

// ReadLive reads all that a drill needs from the management cluster. Unlike Take, it reads once, so
// it also works while objects are created and deleted.
func (m *Management) ReadLive(ctx context.Context) (*Live, error) {
	uid, err := m.UID(ctx)
	if err != nil {
		return nil, err
	}
	k, err := m.kinds(ctx)
	if err != nil {
		return nil, err
	}
	live := &Live{uid: uid}
	if live.definitions, err = m.list(ctx, definitionKind); err != nil {
		return nil, err
	}
	live.objects, err = m.read(ctx, k)
	return live, err
}

// Definitions returns the definitions that a cluster without providers needs to restore and check b.
func (l *Live) Definitions(b *Backup) ([]*apiextensionsv1.CustomResourceDefinition, error) {
	used := map[schema.GroupKind]bool{v1beta1.GroupVersion.WithKind("Hold").GroupKind(): true} // a restore holds plans whose cluster is down
	for _, o := range b.Objects {
		used[kindOf(o)] = true
	}
	var copies []*apiextensionsv1.CustomResourceDefinition
	for _, o := range l.definitions {
		kind := manifests.ReadCRD(o.Object).Kind
		if !used[kind] && kind.Group != clusterKind.Group { // the check also reads kinds without objects
			continue
		}
		d := &apiextensionsv1.CustomResourceDefinition{}
		if err := runtime.DefaultUnstructuredConverter.FromUnstructured(o.Object, d); err != nil {
			return nil, fmt.Errorf("read %s: %w", nameOf(o), err)
		}
		copies = append(copies, standalone(d))
	}
	return copies, nil
}

// standalone removes the conversion webhook from a definition. Without it, other versions than the
// stored one would lose fields, so they are removed, too.
func standalone(d *apiextensionsv1.CustomResourceDefinition) *apiextensionsv1.CustomResourceDefinition {
	d.Spec.Conversion = nil
	d.Spec.Versions = slices.DeleteFunc(d.Spec.Versions, func(v apiextensionsv1.CustomResourceDefinitionVersion) bool { return !v.Storage })
	return &apiextensionsv1.CustomResourceDefinition{
		Name: d.Name, Labels: d.Labels, Annotations: d.Annotations,
		Spec: d.Spec,
	}
}

// Ready returns nil if a new cluster serves all kinds that a restore reads.
func (m *Management) Ready(ctx context.Context) error {
	_, err := m.ReadLive(ctx)
	return err
}
