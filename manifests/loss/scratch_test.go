package loss_test

import (
	"slices"
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/loss"
	"github.com/refloat-dev/refloat/manifests/verify"
)

func TestCacheOfBackupToolIsNotLost(t *testing.T) {
	for _, test := range []struct {
		claim, owner string
		lost         bool
	}{
		{"volsync-src-files-cache", "ReplicationSource", false},
		{"volsync-files-config", "ReplicationSource", true},
		{"volsync-src-files-cache", "Other", true},
	} {
		p := loss.Judge(loss.Contents{Live: []verify.Live{{
			ID:     manifests.ID{Kind: "PersistentVolumeClaim", Namespace: "shop", Name: test.claim},
			Owners: []metav1.OwnerReference{{APIVersion: "volsync.backube/v1alpha1", Kind: test.owner}},
			Object: &unstructured.Unstructured{Object: map[string]any{"status": map[string]any{"phase": "Bound"}}},
		}}}, loss.Rules{})
		if slices.ContainsFunc(p.Lost, func(item loss.Item) bool { return item.What == loss.Data }) != test.lost {
			t.Errorf("%+v: lost are %+v", test, p.Lost)
		}
	}
}
