package controller

import (
	"errors"
	"strings"
	"testing"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/providers/capi"
	"github.com/refloat-dev/refloat/providers/capi/owners"
	"github.com/refloat-dev/refloat/recovery/teardown/destroyer"
)

// fluxWorld has a cluster that a Kustomization applies. The test fails if the Cluster is deleted
// while Flux is active.
func fluxWorld(t *testing.T, spec string) *world {
	w := newWorld(t)
	w.plan(nil)
	w.existing(capi.Stamp{Run: "earlier", Epoch: 1})
	w.appliedByFlux(spec)
	return w
}

func (w *world) appliedByFlux(spec string) {
	t, owner := w.t, &unstructured.Unstructured{}
	w.must(yaml.Unmarshal([]byte(`{apiVersion: kustomize.toolkit.fluxcd.io/v1, kind: Kustomization, metadata: {name: clusters, namespace: flux-system}, spec: `+spec+`,
  status: {lastHandledReconcileAt: refloat-1, inventory: {entries: [{id: fleet_dev_cluster.x-k8s.io_Cluster}]}}}`), owner))
	w.must(w.store.Store.Create(t.Context(), owner))
	w.must(w.store.Store.Patch(t.Context(), &clusterv1.Cluster{Namespace: namespace, Name: "dev"}, client.RawPatch(types.MergePatchType,
		[]byte(`{"metadata":{"labels":{"kustomize.toolkit.fluxcd.io/name":"clusters","kustomize.toolkit.fluxcd.io/namespace":"flux-system"}}}`))))
	w.fail = func(verb string, o client.Object) error {
		if _, cluster := o.(*clusterv1.Cluster); cluster && verb == "delete" && !w.owner().Suspended() {
			t.Error("the Cluster is deleted while Flux applies it")
		}
		return nil
	}
}

func (w *world) owner() *owners.Owner {
	owner, err := owners.Client{Reader: w.store.Store}.Get(w.t.Context(), owners.Ref{Kind: owners.Kustomization, Namespace: "flux-system", Name: "clusters"})
	w.must(err)
	return owner
}

func TestOwnerIsResumedAfterEveryKill(t *testing.T) {
	begin := func(t *testing.T) *world {
		w := fluxWorld(t, "{}")
		w.requestRun("run", v1beta1.OperationRebuild)
		return w
	}
	killing{begin: begin, right: func(t *testing.T, w *world, run *v1beta1.RecoveryRun) {
		if run.Status.Failure != nil || w.owner().Suspended() || len(run.Status.GitOpsOwners) != 1 {
			t.Errorf("%+v, owners %+v", run.Status.Failure, run.Status.GitOpsOwners)
		}
	}}.everywhere(t)
	deletedAtEveryWrite(t, begin, func(t *testing.T, w *world) {
		if gone := len(w.clusters()) == 0; w.owner().Suspended() != gone {
			t.Errorf("clusters %v, but suspended is %t", w.clusters(), !gone)
		}
	})
}

func TestOwnerThatAUserSuspendedStaysSuspended(t *testing.T) {
	w := fluxWorld(t, "{suspend: true}")
	w.requestRun("run", v1beta1.OperationRebuild)
	if w.succeeds("run"); w.owner().GetResourceVersion() != "1" {
		t.Errorf("the Kustomization was changed: %v", w.owner())
	}
}

func TestOwnerThatCannotBeSuspendedStopsTheRun(t *testing.T) {
	for want, change := range map[string]func(*world){
		"suspend it yourself: flux suspend kustomization clusters -n flux-system": func(w *world) {
			w.fail = func(_ string, o client.Object) error {
				if o != nil && o.GetName() == "clusters" {
					return apierrors.NewForbidden(schema.GroupResource{}, "clusters", errors.New("no right"))
				}
				return nil
			}
		},
		"does not list the Cluster": func(w *world) {
			w.must(w.store.Store.Patch(t.Context(), w.owner().Unstructured, client.RawPatch(types.MergePatchType, []byte(`{"status":null}`))))
		},
	} {
		w := fluxWorld(t, "{}")
		change(w)
		w.requestRun("run", v1beta1.OperationTeardown)
		if f := w.finish("run").Status.Failure; f == nil || f.Phase != v1beta1.PhasePreflight || !strings.Contains(f.Message, want) || len(w.deletes) > 0 || w.owner().Suspended() {
			t.Errorf("%+v, want %q", f, want)
		}
	}
}

func TestDeletionWaitsForABusyOwner(t *testing.T) {
	w := fluxWorld(t, "{}")
	w.must(w.store.Store.Patch(t.Context(), w.owner().Unstructured, client.RawPatch(types.MergePatchType, []byte(`{"status":{"lastHandledReconcileAt":null}}`))))
	w.requestRun("run", v1beta1.OperationTeardown)
	w.succeeds("run")
	if s := w.run("run").Status; s.Deletion.RequestedAt.Sub(s.StartedAt.Time) < destroyer.BusyOwnerTimeout {
		t.Errorf("the run started at %v and deleted at %v", s.StartedAt, s.Deletion.RequestedAt)
	}
}

// TestOwnerGetsItsOwnRetries lets a run give up on its drained workloads before it resumes Flux.
func TestOwnerGetsItsOwnRetries(t *testing.T) {
	w := fluxWorld(t, "{}")
	waitsWith := func(text string) {
		w.until("run", text, func(run *v1beta1.RecoveryRun) bool {
			return run.Status.Waiting != nil && strings.Contains(run.Status.Waiting.For, text)
		})
	}
	w.drains.drainErr, w.drains.resumeErr = errors.New("overloaded"), errors.New("connection refused")
	w.requestRun("run", v1beta1.OperationTeardown)
	waitsWith("overloaded")
	w.revise("run", func(s *v1beta1.RecoveryRunSpec) { s.Cancel = &v1beta1.Cancellation{Reason: "no"} })
	waitsWith("restart the stopped workloads")
	w.clock.Step(destroyer.ResumeRetryTimeout)
	failed := false
	w.fail = func(verb string, o client.Object) error {
		if failed || verb != "patch" || o.GetName() != "clusters" {
			return nil
		}
		failed = true
		return errors.New("etcd has no leader")
	}
	if run := w.finish("run"); !failed || w.owner().Suspended() {
		t.Errorf("a request failed: %t; the owners are %+v", failed, run.Status.GitOpsOwners)
	}
}
