package repo

import (
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/manifests/gitops"
	"github.com/refloat-dev/refloat/manifests/gitops/argocd"
)

func TestClustersOfArgoCD(t *testing.T) {
	o := &stateFlags{clusters: []string{"eu-1", "https://eu.example.com:6443", "us=https://us.example.com"}}
	policy := &v1beta1.ArgoCDPolicy{Namespace: "gitops", Clusters: []v1beta1.ArgoCDCluster{{Name: "planned"}}}
	want := gitops.ArgoOptions{Namespace: "gitops", Clusters: []argocd.ClusterName{
		{Name: "planned"}, {Name: "eu-1"}, {Server: "https://eu.example.com:6443"}, {Name: "us", Server: "https://us.example.com"},
	}}
	for range 2 { // a second call returns the same
		got, err := o.request(v1beta1.RecoveryPlanSpec{ArgoCD: policy})
		if diff := cmp.Diff(want, got.ArgoCD); err != nil || diff != "" {
			t.Error(err, diff)
		}
	}
	if got, err := o.request(v1beta1.RecoveryPlanSpec{}); err != nil || !cmp.Equal(got.ArgoCD.Clusters, want.Clusters[1:]) {
		t.Errorf("%+v, %v after a plan without settings", got, err)
	}
	for _, wrong := range []string{"", "=", "a=", "=https://x", "a=http://x", "http://x", "a b", "a/b"} {
		o = &stateFlags{clusters: []string{wrong}}
		if got, err := o.request(v1beta1.RecoveryPlanSpec{}); err == nil {
			t.Errorf("%q is taken as %+v", wrong, got)
		}
	}
}
