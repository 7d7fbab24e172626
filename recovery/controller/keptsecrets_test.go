package controller

import (
	"context"
	"fmt"
	"net/http"
	"net/http/httptest"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"github.com/google/go-cmp/cmp/cmpopts"
	rbacv1 "k8s.io/api/rbac/v1"
	"k8s.io/client-go/rest"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/providers/capi"
)

// keeping returns a world with a cluster that answers with a status when its kept Secret is read. The clusters after
// it do not have the Secret.
func keeping(t *testing.T, status int) *storing {
	w := newStoring(t, func(p *v1beta1.RecoveryPlan) {
		p.Spec.KeptSecrets = []v1beta1.KeptSecret{{Namespace: "shop", Name: "state"}}
	})
	first := w.existing(earlier)
	server := httptest.NewServer(http.HandlerFunc(func(out http.ResponseWriter, _ *http.Request) {
		out.Header().Set("Content-Type", "application/json")
		out.WriteHeader(status)
		fmt.Fprint(out, `{"kind":"Secret","apiVersion":"v1","metadata":{"namespace":"shop","name":"state"},"data":{"key":"Zmlyc3Q="}}`)
	}))
	t.Cleanup(server.Close)
	w.assumeRole = func(_ context.Context, admin *rest.Config, role capi.Role, _ ...rbacv1.PolicyRule) (*rest.Config, error) {
		if role == capi.RoleVerifier && w.uid("dev") == first.UID {
			return &rest.Config{Host: server.URL}, nil
		}
		return admin, nil
	}
	w.replace()
	return w
}

func TestKeptSecretOutlivesEveryKill(t *testing.T) {
	killing{
		begin: func(t *testing.T) *world {
			w := keeping(t, http.StatusOK)
			w.start("run", v1beta1.OperationRebuild, nil)
			return w.world
		},
		but: cmp.Options{cmpopts.IgnoreFields(v1beta1.RecoveryRunStatus{}, "Pinned")}, // each world has its own Git server
		right: func(t *testing.T, w *world, run *v1beta1.RecoveryRun) {
			if got := w.engine.secrets; run.Status.Phase != "Succeeded" || len(got) != 2 || string(got[1].Secret.Data["key"]) != "first" {
				t.Errorf("the run is %s (%+v), and the new cluster got %+v", run.Status.Phase, run.Status.Failure, got)
			}
		},
	}.everywhere(t)
}

func TestClusterStaysIfItsSecretIsNotSaved(t *testing.T) {
	for _, operation := range []v1beta1.Operation{v1beta1.OperationTeardown, v1beta1.OperationRebuild} {
		w := keeping(t, http.StatusForbidden)
		w.retries(w.start("run", operation, nil))
		w.clock.Step(time.Hour)
		w.failsWith("run", v1beta1.ReasonTimedOut, "save the Secrets of spec.keptSecrets")
		if len(w.deletes) > 0 {
			t.Errorf("the %s deleted the cluster", operation)
		}
	}
}
