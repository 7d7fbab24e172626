package shard

import (
	"io"
	"net/http"
	"net/http/httptest"
	"sync/atomic"
	"testing"

	"k8s.io/apimachinery/pkg/api/meta/testrestmapper"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"

	"github.com/refloat-dev/refloat/api/v1beta1"
)

func TestShardReadsOnlyItsOwnPlansFromTheCache(t *testing.T) {
	var requests atomic.Int64
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		requests.Add(1)
		w.Header().Set("Content-Type", runtime.ContentTypeJSON)
		_, _ = io.WriteString(w, "{}")
	}))
	defer server.Close()
	scheme := runtime.NewScheme()
	if err := v1beta1.AddToScheme(scheme); err != nil {
		t.Fatal(err)
	}
	own := metav1.ObjectMeta{Namespace: "fleet", Name: "own"}
	cache := fake.NewClientBuilder().WithScheme(scheme).WithObjects(&v1beta1.RecoveryPlan{ObjectMeta: own}, &v1beta1.RecoveryRun{ObjectMeta: own}).Build()
	clientOf := func(role Role) client.Client {
		c, err := role.NewClient(&rest.Config{Host: server.URL}, client.Options{
			Scheme: scheme, Mapper: testrestmapper.TestOnlyStaticRESTMapper(scheme), Cache: &client.CacheOptions{Reader: cache},
		})
		if err != nil {
			t.Fatal(err)
		}
		return c
	}
	c := clientOf(Role{Name: "0"})
	get := func(name string, o client.Object) error {
		return c.Get(t.Context(), client.ObjectKey{Namespace: own.Namespace, Name: name}, o)
	}
	expect := func(what string, want int64, err error) {
		t.Helper()
		if got := requests.Swap(0); got != want || err != nil {
			t.Errorf("reading %s took %d requests, want %d: %v", what, got, want, err)
		}
	}
	expect("its own plan", 0, get("own", &v1beta1.RecoveryPlan{}))
	expect("the plan of another shard", 1, get("other", &v1beta1.RecoveryPlan{}))
	expect("a run", 1, get("own", &v1beta1.RecoveryRun{}))
	expect("all plans", 1, c.List(t.Context(), &v1beta1.RecoveryPlanList{}))
	expect("all runs", 1, c.List(t.Context(), &v1beta1.RecoveryRunList{}))
	expect("all schedules", 1, c.List(t.Context(), &v1beta1.RecoveryScheduleList{}))
	expect("all runs as the coordinator", 0, clientOf(Role{Shards: 2}).List(t.Context(), &v1beta1.RecoveryRunList{}))
}
