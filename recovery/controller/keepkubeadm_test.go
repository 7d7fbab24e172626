package controller

import (
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/secret"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/v1beta1"
)

// TestKubeadmTakesTheKeptKeys looks for the keys of a new cluster with the code that
// KubeadmControlPlane uses before its first machine. It does so at the earliest possible moment,
// when the Cluster is created. The code finds all keys, so it generates none.
func TestKubeadmTakesTheKeptKeys(t *testing.T) {
	for name, test := range map[string]struct {
		plan func(*v1beta1.RecoveryPlan)
		kept bool
	}{"Keep": {keep, true}, "Rotate": {nil, false}} {
		t.Run(name, func(t *testing.T) {
			w, _ := newKeeping(t)
			w.plan(test.plan)
			w.identity(w.existing(earlier), "ca", "etcd", "proxy", "sa")
			w.requestRun("run", v1beta1.OperationRebuild)
			looked := 0
			w.fail = func(verb string, o client.Object) error {
				if verb != "create" || o == nil || o.GetObjectKind().GroupVersionKind().Kind != "Cluster" {
					return nil
				}
				looked++
				certificates := secret.NewCertificatesForInitialControlPlane(nil)
				owner := metav1.OwnerReference{APIVersion: clusterv1.GroupVersion.String(), Kind: "Cluster", Name: "dev", UID: "new"}
				dry := client.NewDryRunClient(w.store.Store) // generated keys are not stored
				if err := certificates.LookupOrGenerate(t.Context(), dry, types.NamespacedName{Namespace: namespace, Name: "dev"}, owner); err != nil {
					t.Error(err)
				}
				for _, c := range certificates {
					if c.Generated == test.kept || string(c.KeyPair.Key) == "key of "+string(c.Purpose) != test.kept {
						t.Errorf("the %s is generated: %t, want it kept: %t", c.Purpose, c.Generated, test.kept)
					}
				}
				return nil
			}
			w.succeeds("run")
			if looked != 1 {
				t.Errorf("the Cluster was created %d times", looked)
			}
		})
	}
}
