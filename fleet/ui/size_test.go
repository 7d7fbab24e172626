//go:build e2e

package ui_test

import (
	"context"
	"fmt"
	"net/http"
	"os"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/serializer"
	"k8s.io/client-go/rest"
	clienttesting "k8s.io/client-go/testing"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/fleet/ui"
	"github.com/refloat-dev/refloat/recovery/queue"
)

// largeViews are the views of thousand, each with a text that it must have.
var largeViews = []struct{ name, path, has string }{
	{"clusters", "/?page=2", "51–100 of 1000"},
	{"attention", "/?show=attention&page=99", "51–100 of 100"},
	{"calendar", "/calendar", "more events"},
	{"plan", "/plans/large/" + clusterName(0), "Median 10m"},
	{"run", "/runs/large/" + clusterName(2), "187 of 412 objects"},
	{"objects", "/runs/large/large", "1 failed"},
}

// inMemory returns the options of a page without an API server. It counts the lists that it answers.
func inMemory(f *fleet, lists *atomic.Int32) ui.Options {
	s := scheme()
	tracker := clienttesting.NewObjectTracker(s, serializer.NewCodecFactory(s).UniversalDecoder()) // the default one is much slower
	builder := fake.NewClientBuilder().WithScheme(s).WithObjectTracker(tracker).WithObjects(f.objects...).WithInterceptorFuncs(interceptor.Funcs{
		Create: func(_ context.Context, _ client.WithWatch, review client.Object, _ ...client.CreateOption) error {
			return unstructured.SetNestedField(review.(*unstructured.Unstructured).Object, "ana", "status", "userInfo", "username")
		},
		List: func(ctx context.Context, c client.WithWatch, list client.ObjectList, options ...client.ListOption) error {
			lists.Add(1)
			return c.List(ctx, list, options...)
		},
	})
	for field, value := range queue.Fields() {
		builder.WithIndex(&v1beta1.RecoveryRun{}, field, value)
	}
	o := options(&rest.Config{}, "")
	o.Connect = func(*rest.Config) (client.WithWatch, error) { return builder.Build(), nil }
	return o
}

// TestPreload checks that the first view of a local page is answered from memory.
func TestPreload(t *testing.T) {
	var lists atomic.Int32
	o := inMemory(team(t, "team"), &lists)
	o.Preload = true
	synctest.Test(t, func(t *testing.T) { // so that a busy machine does not reach the limit of the preload
		page := local(t.Context(), o)
		before := lists.Load()
		send(t, page, "/", nil, bearer(key)...).expect(t, "the first view", http.StatusOK, "prod-eu")
		if more := lists.Load() - before; more > 0 {
			t.Errorf("the first view needed %d lists", more)
		}
	})
}

// TestSizeOfViews checks that a view of 1,000 clusters with long names and messages has less than
// 300 kB, including the files that it loads.
func TestSizeOfViews(t *testing.T) {
	page, static := local(t.Context(), inMemory(thousand(t, "large"), new(atomic.Int32))), 0
	for _, file := range []string{"page.css", "page.js", "idiomorph.min.js", "icon.svg"} {
		a := send(t, page, "/static/"+file, nil)
		a.expect(t, file, http.StatusOK, "")
		static += len(a.body)
	}
	for _, view := range largeViews {
		a := send(t, page, view.path, nil, bearer(key)...)
		a.expect(t, view.name, http.StatusOK, view.has)
		if size := len(a.body) + static; size >= 300_000 || strings.Contains(a.body, "<word>") {
			t.Errorf("%s has %d bytes, or a message that is not escaped", view.name, size)
		}
		t.Logf("%s: %d bytes", view.name, len(a.body)+static)
	}
}

// BenchmarkViews prints the median time of each view of 1,000 clusters on a real API server, in the
// format of `make bench`. A cold view lists the objects, as refloat status --web does at its start.
func BenchmarkViews(b *testing.B) {
	seed(b, thousand(b, "large"))
	o := options(plane.Config, "large")
	page := local(b.Context(), o)
	measure := func(path, has string) time.Duration {
		start := time.Now()
		send(b, page, path, nil, bearer(key)...).expect(b, path, http.StatusOK, has)
		return time.Since(start)
	}
	fmt.Fprintf(os.Stdout, "page.1000_cold_view_ms %d ms\n", measure("/", "of 1000").Milliseconds())
	o.Preload = true
	page = local(b.Context(), o)
	fmt.Fprintf(os.Stdout, "page.1000_first_view_ms %d ms\n", measure("/", "of 1000").Milliseconds())
	for _, view := range largeViews {
		times := make([]time.Duration, 21)
		for i := range times {
			times[i] = measure(view.path, view.has)
		}
		slices.Sort(times)
		fmt.Fprintf(os.Stdout, "page.1000_%s_ms %d ms\n", view.name, times[len(times)/2].Milliseconds())
	}
}
