package controller_test

import (
	"context"
	"net"
	"net/http"
	"testing"
	"testing/synctest"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/api/meta/testrestmapper"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/serializer"
	"k8s.io/apimachinery/pkg/util/uuid"
	"k8s.io/apimachinery/pkg/watch"
	"k8s.io/client-go/rest"
	clienttesting "k8s.io/client-go/testing"
	toolscache "k8s.io/client-go/tools/cache"
	"k8s.io/client-go/tools/events"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/recovery/queue"
)

// A fake watch panics when its buffer is full, and the policies of a fleet write their status at the same instant.
func init() { watch.DefaultChanSize = 4096 }

// inMemory runs a test on the clock of synctest. The manager, its informers and the probes are the real ones, but the
// management cluster is a fake client, which neither validates nor sets defaults, and connections are pipes.
func inMemory(t *testing.T, test func(t *testing.T, w *world)) {
	synctest.Test(t, func(t *testing.T) {
		w := emptyWorld(t)
		w.ns, w.c = "fleet", w.newFakeClient()
		w.newManager, w.serve = w.newFakeManager, servePipes
		w.sleep = func(d time.Duration) {
			time.Sleep(d) //nolint:forbidigo // it only advances the virtual clock
			synctest.Wait()
		}
		test(t, w)
	})
}

func (w *world) newFakeClient() client.WithWatch {
	scheme := w.newScheme()
	w.must(clusterv1.AddToScheme(scheme))
	builder := fake.NewClientBuilder().WithScheme(scheme)
	builder.WithStatusSubresource(&v1beta1.FailoverPolicy{}, &v1beta1.RecoveryPlan{}, &v1beta1.RecoveryRun{})
	// The default tracker keeps managed fields, which is slow.
	builder.WithObjectTracker(clienttesting.NewObjectTracker(scheme, serializer.NewCodecFactory(scheme).UniversalDecoder()))
	for field, value := range queue.Fields() {
		builder.WithIndex(&v1beta1.RecoveryRun{}, field, value)
	}
	return interceptor.NewClient(builder.Build(), interceptor.Funcs{
		Create: func(ctx context.Context, c client.WithWatch, o client.Object, options ...client.CreateOption) error {
			if review, ok := o.(*unstructured.Unstructured); ok && review.GetKind() == "SelfSubjectReview" {
				return unstructured.SetNestedField(review.Object, "scheduler", "status", "userInfo", "username")
			}
			o.SetUID(uuid.NewUUID())
			o.SetCreationTimestamp(metav1.Now())
			o.SetGeneration(1)
			return c.Create(ctx, o, options...)
		},
		Update: func(ctx context.Context, c client.WithWatch, o client.Object, options ...client.UpdateOption) error {
			o.SetGeneration(o.GetGeneration() + 1)
			return c.Update(ctx, o, options...)
		},
	})
}

// fakeManager replaces the parts of a manager that send requests to an API server.
type fakeManager struct {
	ctrl.Manager
	c client.Client
}

func (m fakeManager) GetClient() client.Client                     { return m.c }
func (m fakeManager) GetAPIReader() client.Reader                  { return m.c }
func (m fakeManager) GetEventRecorder(string) events.EventRecorder { return &events.FakeRecorder{} }

func (w *world) newFakeManager(o ctrl.Options) ctrl.Manager {
	o.MapperProvider = func(*rest.Config, *http.Client) (meta.RESTMapper, error) {
		return testrestmapper.TestOnlyStaticRESTMapper(o.Scheme), nil
	}
	o.Cache.NewInformer = w.newInformer
	mgr, err := ctrl.NewManager(&rest.Config{Host: closedPort}, o)
	w.must(err)
	return fakeManager{Manager: mgr, c: w.c}
}

// newInformer returns an informer that lists and watches the fake client.
func (w *world) newInformer(
	_ toolscache.ListerWatcher, kind runtime.Object, _ time.Duration, indexers toolscache.Indexers,
) toolscache.SharedIndexInformer {
	var list client.ObjectList
	switch kind.(type) {
	case *v1beta1.FailoverPolicy:
		list = &v1beta1.FailoverPolicyList{}
	case *v1beta1.RecoveryPlan:
		list = &v1beta1.RecoveryPlanList{}
	case *v1beta1.RecoveryRun:
		list = &v1beta1.RecoveryRunList{}
	case *v1beta1.Hold:
		list = &v1beta1.HoldList{}
	default: // the metadata of Clusters, which a fake watch returns as whole objects
		list, kind = &clusterv1.ClusterList{}, &clusterv1.Cluster{}
	}
	var changes watch.Interface
	source := &toolscache.ListWatch{
		// A fake watch cannot start at a resource version, so it starts before the list.
		ListWithContextFunc: func(ctx context.Context, _ metav1.ListOptions) (_ runtime.Object, err error) {
			if changes, err = w.c.Watch(ctx, list); err != nil {
				return nil, err
			}
			return list, w.c.List(ctx, list)
		},
		WatchFuncWithContext: func(context.Context, metav1.ListOptions) (watch.Interface, error) { return changes, nil },
	}
	return toolscache.NewSharedIndexInformer(listThenWatch{source}, kind, 0, indexers)
}

// listThenWatch keeps an informer from expecting the existing objects in its watch.
type listThenWatch struct{ *toolscache.ListWatch }

func (listThenWatch) IsWatchListSemanticsUnSupported() bool { return true }

// servePipes serves each connection on a pipe, until the client's end is closed.
func servePipes(handler http.Handler) endpoint {
	return endpoint{
		config: rest.Config{Host: "http://" + closedPort},
		connect: func() (net.Conn, error) {
			clientEnd, serverEnd := net.Pipe()
			go func() { _ = http.Serve(&oneConnection{conn: serverEnd}, closeAfterWatch(handler)) }()
			return clientEnd, nil
		},
	}
}

// closeAfterWatch keeps a client from reusing the connection of a watch. In Go 1.27, net/http drains a response
// before it reuses the connection. That can wait for a mutex, and the clock of synctest then stands still forever.
func closeAfterWatch(handler http.Handler) http.HandlerFunc {
	return func(w http.ResponseWriter, r *http.Request) {
		if r.URL.Query().Has("watch") {
			w.Header().Set("Connection", "close")
		}
		handler.ServeHTTP(w, r)
	}
}

// oneConnection is a listener that is closed after its first connection.
type oneConnection struct {
	conn     net.Conn
	accepted bool
}

func (l *oneConnection) Accept() (net.Conn, error) {
	if l.accepted {
		return nil, net.ErrClosed
	}
	l.accepted = true
	return l.conn, nil
}

func (l *oneConnection) Close() error   { return nil }
func (l *oneConnection) Addr() net.Addr { return l.conn.LocalAddr() }
