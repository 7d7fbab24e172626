package capi_test

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"strings"
	"testing"
	"time"

	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	"k8s.io/apimachinery/pkg/types"
	clocktesting "k8s.io/utils/clock/testing"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/refloat-dev/refloat/e2e/support/capi/fake"
	"github.com/refloat-dev/refloat/providers/capi"
	"github.com/refloat-dev/refloat/providers/capi/proof"
	"github.com/refloat-dev/refloat/providers/capi/template"
)

func (w *world) prove(t *testing.T, m *template.Manifests) (proof.Deletion, error) {
	t.Helper()
	obs, err := w.Observe(t.Context(), "fleet", "dev")
	if err != nil {
		t.Fatal(err)
	}
	return w.Catalog().Prove(t.Context(), obs, m)
}

// refusal returns why a preflight would not delete the cluster dev.
func (w *world) refusal(t *testing.T, m *template.Manifests) error {
	t.Helper()
	_, err := w.prove(t, m)
	return cmp.Or(w.Checks().Obstacles(t.Context(), m), err)
}

// TestProve changes the surroundings of a cluster that a plan created. Prove must list what goes with
// it or refuse, and Delete must agree.
func TestProve(t *testing.T) {
	const (
		core         = "apiVersion: cluster.x-k8s.io/v1beta2"
		controlPlane = "apiVersion: controlplane.cluster.x-k8s.io/v1beta2, kind: FakeControlPlane"
		machines     = "apiVersion: infrastructure.cluster.x-k8s.io/v1beta2, kind: FakeMachineTemplate"
		pool         = "apiVersion: ipam.metal3.io/v1alpha1, kind: IPPool"
		ofDev        = "ownerReferences: [{" + core + ", kind: Cluster, name: dev, uid: DEV}]"
		toProd       = `{"spec":{"controlPlaneRef":{"name":"prod"}}}`
		prodCluster  = "{" + core + ", kind: Cluster, metadata: {name: prod, uid: prod, labels: {cni: calico}}, spec: {controlPlaneRef: {kind: FakeControlPlane, name: %s}}}"
		set          = "{apiVersion: addons.cluster.x-k8s.io/v1beta2, kind: ClusterResourceSet, metadata: {name: cni, " + ofDev + "}, spec: {clusterSelector: %s}}"
		// The fake serves no HetznerCluster, so a template stands for it.
		hetzner = "{" + machines + ", metadata: {name: hetzner, uid: h, " + ofDev + "}, spec: {hetznerSecretRef: {name: %s}}}"
		token   = "{apiVersion: v1, kind: Secret, metadata: {name: hcloud, ownerReferences: [{apiVersion: infrastructure.cluster.x-k8s.io/v1beta1, kind: HetznerCluster, name: hetzner, uid: h}]}}"
	)
	for name, test := range map[string]struct {
		// before exists an hour before the Cluster, and after is created later. patch changes the Cluster.
		before, after []string
		patch, inGit  string
		want          string
		refused       bool
	}{
		"as it was created": {want: "Cluster dev (created), FakeCluster dev (created), FakeControlPlane dev (created), FakeMachineTemplate dev-workers (created), Secret dev-cloud (created), Secret dev-kubeconfig (derived)"},
		"workers and their parts": {want: "FakeControlPlane worker (derived), 2 objects of kind Machine (derived)", after: []string{
			"{" + core + ", kind: Machine, metadata: {name: a}, spec: {clusterName: dev}}",
			"{" + core + ", kind: Machine, metadata: {name: b, uid: b}, spec: {clusterName: dev, infrastructureRef: {kind: FakeControlPlane, name: worker}}}",
			"{" + controlPlane + ", metadata: {name: worker, ownerReferences: [{" + core + ", kind: Machine, name: b, uid: b}]}}",
		}},
		"the control plane of another Cluster": {refused: true, patch: toProd, want: "FakeControlPlane fleet/prod would be deleted with Cluster dev, but it belongs to Cluster prod; correct the reference to it in the live Cluster",
			after: []string{"{" + controlPlane + ", metadata: {name: prod, labels: {refloat.dev/cluster: prod}, " + ofDev + "}}"}},
		"one that another Cluster owns": {refused: true, patch: toProd, want: "Cluster fleet/prod owns it, too", after: []string{
			fmt.Sprintf(prodCluster, "other"), "{" + controlPlane + ", metadata: {name: prod, ownerReferences: [{" + core + ", kind: Cluster, name: prod, uid: prod}]}}",
		}},
		"one that another Cluster only refers to": {refused: true, patch: toProd, want: "Cluster fleet/prod uses it",
			after: []string{fmt.Sprintf(prodCluster, "prod"), "{" + controlPlane + ", metadata: {name: prod, " + ofDev + "}}"}},
		"one that nothing has":              {refused: true, patch: toProd, after: []string{"{" + controlPlane + ", metadata: {name: prod}}"}, want: "the plan did not create it"},
		"another Cluster refers to its own": {refused: true, after: []string{fmt.Sprintf(prodCluster, "dev")}, want: "two clusters cannot share it"},
		"the part of a Machine is another's": {refused: true, want: "in the live Machine", after: []string{
			"{" + core + ", kind: Machine, metadata: {name: a}, spec: {clusterName: dev, infrastructureRef: {kind: FakeControlPlane, name: prod}}}",
			"{" + controlPlane + ", metadata: {name: prod, labels: {cluster.x-k8s.io/cluster-name: prod}}}",
		}},
		"it owns another Cluster": {refused: true, after: []string{"{" + core + ", kind: Cluster, metadata: {name: copy, " + ofDev + "}}"}, want: "Cluster fleet/copy would be deleted"},
		"an older object that it came to own": {refused: true, before: []string{"{" + machines + ", metadata: {name: old, uid: old, " + ofDev + "}}"},
			want: "kubectl annotate fakemachinetemplate.infrastructure.cluster.x-k8s.io old -n fleet --field-manager=refloat --overwrite refloat.dev/adopt=old"},
		"the same, adopted":                  {before: []string{"{" + machines + ", metadata: {name: old, uid: old, annotations: {refloat.dev/adopt: old}, " + ofDev + "}}"}, want: "old (handed over)"},
		"the same, a copy of an adopted one": {refused: true, before: []string{"{" + machines + ", metadata: {name: old, annotations: {refloat.dev/adopt: old}, " + ofDev + "}}"}, want: "did not create it"},
		"the same, in Git": {before: []string{"{" + machines + ", metadata: {name: old, " + ofDev + "}}"}, want: "old (handed over)",
			inGit: "{" + machines + `, metadata: {name: old, annotations: {refloat.dev/shared: "true"}}}`},
		"the same, with an adopted Cluster": {before: []string{"{" + machines + ", metadata: {name: old, " + ofDev + "}}"}, want: "old (handed over)",
			patch: `{"metadata":{"annotations":{"refloat.dev/adopt":"DEV"}}}`},
		"the same, with an owner that stays": {want: "dev-workers (created), Secret", before: []string{
			"{" + machines + ", metadata: {name: old, ownerReferences: [{" + core + ", kind: Cluster, name: dev, uid: DEV}, {apiVersion: example.com/v1, kind: Other, name: a, uid: a}]}}",
		}},
		"what an older object owns": {refused: true, want: "Secret fleet/below", before: []string{
			"{" + machines + ", metadata: {name: old, uid: old, annotations: {refloat.dev/adopt: old}, " + ofDev + "}}",
			"{apiVersion: v1, kind: Secret, metadata: {name: below, ownerReferences: [{" + machines + ", name: old, uid: old}]}}",
		}},
		"a token that Hetzner's provider releases": {before: []string{token}, after: []string{fmt.Sprintf(hetzner, "hcloud")}, want: "hetzner (derived)"},
		"a token that it no longer uses":           {refused: true, before: []string{token}, after: []string{fmt.Sprintf(hetzner, "next")}, want: "Secret fleet/hcloud would be deleted"},
		"an address pool":                          {refused: true, after: []string{"{" + pool + ", metadata: {name: nodes, " + ofDev + "}}"}, want: "IPPool fleet/nodes would be deleted"},
		"a pool of an adopted Cluster":             {refused: true, after: []string{"{" + pool + ", metadata: {name: nodes, " + ofDev + "}}"}, want: "IPPool", patch: `{"metadata":{"annotations":{"refloat.dev/adopt":"DEV"}}}`},
		"an adopted pool":                          {refused: true, want: "could not create it again", after: []string{"{" + pool + ", metadata: {name: nodes, uid: a, annotations: {refloat.dev/adopt: a}, " + ofDev + "}}"}},
		"a template that Flux applies":             {want: "old (handed over)", before: []string{"{" + machines + ", metadata: {name: old, labels: {kustomize.toolkit.fluxcd.io/name: platform}, " + ofDev + "}}"}},
		"what its add-on made for a drill":         {want: "of-drill (derived)", after: []string{"{" + machines + ", metadata: {name: of-drill, labels: {cluster.x-k8s.io/cluster-name: dev-drill-0a1b2c}, " + ofDev + "}}"}},
		"newer credentials with a user": {refused: true, want: "FakeMachineTemplate fleet/a uses it", after: []string{
			"{apiVersion: v1, kind: Secret, metadata: {name: cloud, " + ofDev + "}}", "{" + machines + ", metadata: {name: a}, spec: {secretName: cloud}}",
		}},
		"credentials that end like a generated Secret": {refused: true, want: "FakeMachineTemplate fleet/a uses it", after: []string{
			"{apiVersion: v1, kind: Secret, metadata: {name: dev-git-token, " + ofDev + "}}", "{" + machines + ", metadata: {name: a}, spec: {secretName: dev-git-token}}",
		}},
		"a plan needs such credentials": {refused: true, want: "plan b uses it", after: []string{
			"{apiVersion: v1, kind: Secret, metadata: {name: corp-ca, " + ofDev + "}}", fmt.Sprintf(planNaming, "corp-ca"),
		}},
		"a plan needs its access to EKS": {want: "2 objects of kind Secret (derived)", after: []string{
			"{apiVersion: v1, kind: Secret, metadata: {name: dev-user-kubeconfig, " + ofDev + "}}", fmt.Sprintf(planNaming, "dev-user-kubeconfig"),
		}},
		"a plan needs its access":          {after: []string{fmt.Sprintf(planNaming, "dev-kubeconfig")}, want: "dev-kubeconfig (derived)"},
		"a pool without an owner":          {after: []string{"{" + pool + ", metadata: {name: nodes}}"}, want: "dev-workers (created), Secret"},
		"an add-on that selects another":   {refused: true, after: []string{fmt.Sprintf(prodCluster, "prod"), fmt.Sprintf(set, "{matchLabels: {cni: calico}}")}, want: "Cluster fleet/prod uses it"},
		"an add-on that selects no other":  {after: []string{fmt.Sprintf(prodCluster, "prod"), fmt.Sprintf(set, "{matchLabels: {cni: cilium}}")}, want: "ClusterResourceSet cni (derived)"},
		"a set that selects nothing":       {after: []string{fmt.Sprintf(prodCluster, "prod"), fmt.Sprintf(set, "{}")}, want: "ClusterResourceSet cni (derived)"},
		"its Secret has a user":            {refused: true, after: []string{"{" + machines + ", metadata: {name: a}, spec: {secretName: dev-cloud}}"}, want: "FakeMachineTemplate fleet/a uses it"},
		"a namesake elsewhere has a user":  {after: []string{"{" + machines + ", metadata: {name: a}, spec: {secretRef: {name: dev-cloud, namespace: shop}}}"}, want: "Secret dev-cloud (created)"},
		"a drill uses its Secret":          {after: []string{"{" + machines + ", metadata: {name: a, labels: {refloat.dev/cluster: dev-drill-0a1b2c}}, spec: {secretName: dev-cloud}}"}, want: "dev-cloud"},
		"a shared object needs its access": {after: []string{"{" + machines + ", metadata: {name: a}, spec: {secretName: dev-kubeconfig}}"}, want: "dev-kubeconfig (derived)"},
		"another cluster needs its access": {refused: true, want: "uses it",
			after: []string{"{" + machines + ", metadata: {name: a, labels: {cluster.x-k8s.io/cluster-name: prod}}, spec: {secretName: dev-kubeconfig}}"}},
		"handed to another plan": {refused: true, patch: `{"metadata":{"annotations":{"refloat.dev/plan":"other"}}}`, want: "belongs to plan other"},
	} {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t, interceptor.Funcs{})
			w.Clusters = w.For("dev")
			must := func(err error) {
				t.Helper()
				if err != nil {
					t.Fatal(err)
				}
			}
			for _, resource := range []string{"machines.cluster.x-k8s.io", "clusterresourcesets.addons.cluster.x-k8s.io", "ippools.ipam.metal3.io"} {
				must(w.Store.Create(t.Context(), &apiextensionsv1.CustomResourceDefinition{Name: resource}))
			}
			inc := w.made(t)
			clock, _ := w.Management.Clock.(*clocktesting.FakePassiveClock)
			created := clock.Now()
			for offset, objects := range map[time.Duration][]string{-time.Hour: test.before, time.Minute: test.after} {
				clock.SetTime(created.Add(offset))
				for _, object := range objects {
					u := fake.Decode(t, strings.ReplaceAll(object, "DEV", string(inc.UID)))[0].Object
					u.SetNamespace("fleet")
					must(w.Store.Create(t.Context(), u))
				}
			}
			if test.patch != "" {
				cluster := fake.Sources("dev")[0].Object
				cluster.SetNamespace("fleet")
				must(w.Store.Patch(t.Context(), cluster, client.RawPatch(types.MergePatchType, []byte(strings.ReplaceAll(test.patch, "DEV", string(inc.UID))))))
			}
			sources := fake.Sources("dev")
			if test.inGit != "" {
				sources = append(sources, fake.Decode(t, test.inGit)...)
			}
			m, err := template.Parse(sources, "dev", "fleet")
			must(err)
			deletion, err := w.prove(t, m)
			got := strings.Join(deletion.Summary(), ", ")
			if err != nil {
				got = err.Error()
			}
			if (err != nil) != test.refused || !strings.Contains(got, test.want) {
				t.Errorf("got %s\nwant %s, refused: %t", got, test.want, test.refused)
			}
			err = w.Delete(t.Context(), inc, stamp, m)
			obs, observeErr := w.Observe(t.Context(), "fleet", "dev")
			if (err != nil) != test.refused || obs.DeletingSince.IsZero() != test.refused {
				t.Errorf("the deletion: %v, since %s", errors.Join(err, observeErr), obs.DeletingSince)
			}
		})
	}
}

// TestDiscardWhatALeftoverOwns interrupts a creation after which one of its objects came to own another,
// as a ClusterClass does with its templates.
func TestDiscardWhatALeftoverOwns(t *testing.T) {
	w, m := newWorld(t, interceptor.Funcs{}), parsed(t, "dev")
	calls, interrupted := 0, errors.New("interrupted")
	_, err := w.CreateWhile(t.Context(), m, stamp, func(context.Context) error {
		if calls++; calls == len(m.Sources()) {
			return interrupted
		}
		return nil
	})
	owner, owned := m.Sources()[0].Object.DeepCopy(), m.Sources()[1].Object.DeepCopy()
	if !errors.Is(err, interrupted) || w.Store.Get(t.Context(), client.ObjectKeyFromObject(owner), owner) != nil {
		t.Fatal(err)
	}
	patch := fmt.Appendf(nil, `{"metadata":{"ownerReferences":[{"apiVersion":"v1","kind":"Secret","name":%q,"uid":%q}]}}`, owner.GetName(), owner.GetUID())
	if err := errors.Join(w.Store.Patch(t.Context(), owned, client.RawPatch(types.MergePatchType, patch)), w.Discard(t.Context(), capi.Incarnation{Namespace: "fleet", Name: "dev"}, stamp)); err != nil {
		t.Error(err)
	}
}

func TestSummaryIsBounded(t *testing.T) {
	for _, objects := range []int{proof.MaxSummary, proof.MaxSummary + 1} {
		summary := make(proof.Deletion, objects).Summary()
		if last := summary[len(summary)-1]; len(summary) != proof.MaxSummary || (last == "2 more") != (objects > proof.MaxSummary) {
			t.Errorf("%d objects: %d entries, the last is %q", objects, len(summary), last)
		}
	}
}

const planNaming = "{apiVersion: refloat.dev/v1beta1, kind: RecoveryPlan, metadata: {name: b}, spec: {source: {secretRef: {name: %s}}}}"
