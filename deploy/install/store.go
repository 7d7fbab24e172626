package install

import (
	"context"
	"fmt"
	"slices"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/refloat-dev/refloat/deploy"
)

var storageClassKind = schema.GroupKind{Group: "storage.k8s.io", Kind: "StorageClass"}

// checkClaim leaves out the claim of the store if it exists, because users choose its class and
// size, or if the controller has another volume. It refuses a new claim that would stay pending.
func (i *Installer) checkClaim(ctx context.Context, objects []*unstructured.Unstructured) ([]*unstructured.Unstructured, error) {
	claim, deployment := objects[slices.IndexFunc(objects, is(kindClaim))], last(objects)
	live, err := i.existing(ctx, []*unstructured.Unstructured{claim, deployment})
	if err != nil {
		return nil, err
	}
	if len(live) > 0 && (live[0].GetKind() == kindClaim || hasOtherVolume(live[0], claim)) {
		return slices.DeleteFunc(slices.Clone(objects), is(kindClaim)), nil
	}
	hasDefault := false
	err = i.each(ctx, storageClassKind, func(class *unstructured.Unstructured) error {
		hasDefault = hasDefault || class.GetAnnotations()["storageclass.kubernetes.io/is-default-class"] == "true"
		return nil
	})
	if err == nil && !hasDefault {
		err = fmt.Errorf("the recovery points need a volume, but the cluster has no default StorageClass. Create one, or create the %s yourself", nameOf(claim))
	}
	return objects, err
}

func hasOtherVolume(deployment, claim *unstructured.Unstructured) bool {
	volume := deploy.Volume(deployment, "store")
	name, _, _ := unstructured.NestedString(volume, "persistentVolumeClaim", "claimName")
	return volume != nil && name != claim.GetName()
}
