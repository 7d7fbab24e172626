package repo

import (
	"errors"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/manifests/gitops"
	"github.com/refloat-dev/refloat/manifests/gitops/argocd"
	"github.com/refloat-dev/refloat/recovery/engine"
)

func TestClustersOfArgoCD(t *testing.T) {
	o := &stateFlags{clusters: []string{"eu-1", "https://eu.example.com:6443", "us=https://us.example.com"}}
	policy := &v1beta1.ArgoCDPolicy{Namespace: "gitops", Clusters: []v1beta1.ArgoCDCluster{{Name: "planned"}}}
	o.planned = engine.RequestFor(v1beta1.RecoveryPlanSpec{ArgoCD: policy}, "", "", "", engine.Access{})
	want := gitops.ArgoOptions{Namespace: "gitops", Clusters: []argocd.ClusterName{
		{Name: "planned"}, {Name: "eu-1"}, {Server: "https://eu.example.com:6443"}, {Name: "us", Server: "https://us.example.com"},
	}}
	for range 2 { // a second call returns the same
		got, err := o.argoOptions()
		if diff := cmp.Diff(want, got); err != nil || diff != "" {
			t.Error(err, diff)
		}
	}
	o.planned = engine.RequestFor(v1beta1.RecoveryPlanSpec{}, "", "", "", engine.Access{})
	if got, err := o.argoOptions(); err != nil || !cmp.Equal(got.Clusters, want.Clusters[1:]) {
		t.Errorf("%+v, %v after a plan without settings", got, err)
	}
	for _, wrong := range []string{"", "=", "a=", "=https://x", "a=http://x", "http://x", "a b", "a/b"} {
		o = &stateFlags{clusters: []string{wrong}}
		if got, err := o.argoOptions(); err == nil {
			t.Errorf("%q is taken as %+v", wrong, got)
		}
	}
}

// TestHintFollowsItsAdvice checks the position of the hint when there are several errors.
func TestHintFollowsItsAdvice(t *testing.T) {
	first := errors.New("a.yaml:1: is encrypted: add the Secret with it to spec.bootstrapSecrets of the plan")
	err := withFlag(errors.Join(first, errors.New("b.yaml:1: has no kind")))
	if want := first.Error() + " (here by --bootstrap-file)\nb.yaml:1: has no kind"; err.Error() != want || !errors.Is(err, first) {
		t.Errorf("%q, want %q", err, want)
	}
}
