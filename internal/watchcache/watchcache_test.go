package watchcache_test

import (
	"context"
	"errors"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/watch"
	"k8s.io/utils/clock"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/internal/watchcache"
)

// server has the ConfigMaps a/one and b/two.
type server struct {
	client.WithWatch
	mu      sync.Mutex
	refuses bool
	lists   int
	from    string // resource version of the last watch
	events  *watch.RaceFreeFakeWatcher
}

var errRefused = errors.New("refused")

func object(namespace, name, version string) *corev1.ConfigMap {
	return &corev1.ConfigMap{Namespace: namespace, Name: name, ResourceVersion: version}
}

func (s *server) List(_ context.Context, list client.ObjectList, _ ...client.ListOption) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.lists++; s.refuses {
		return errRefused
	}
	*list.(*corev1.ConfigMapList) = corev1.ConfigMapList{
		ResourceVersion: "2", Items: []corev1.ConfigMap{*object("a", "one", "1"), *object("b", "two", "2")},
	}
	return nil
}

func (s *server) Watch(_ context.Context, _ client.ObjectList, options ...client.ListOption) (watch.Interface, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.refuses {
		return nil, errRefused
	}
	s.from, s.events = (&client.ListOptions{}).ApplyOptions(options).Raw.ResourceVersion, watch.NewRaceFreeFake()
	return s.events, nil
}

func TestReader(t *testing.T) {
	pass := func(d time.Duration) { <-time.After(d + time.Second) } // the clock of synctest
	for name, test := range map[string]struct {
		then      func(*server)
		namespace string
		want      string
		lists     int
		from      string
	}{
		"from memory":   {func(*server) {}, "", "one two", 1, "2"},
		"one namespace": {func(*server) {}, "b", "two", 1, "2"},
		"changes": {func(s *server) {
			s.events.Add(object("a", "new", "3"))
			s.events.Delete(object("b", "two", "4"))
			s.events.Action(watch.Bookmark, object("", "", "9"))
			pass(watchcache.Renew)
		}, "", "new one", 1, "9"},
		"the watch ends":  {func(s *server) { s.events.Stop() }, "", "one two", 2, "2"},
		"the watch fails": {func(s *server) { s.events.Error(&metav1.Status{Code: 410}) }, "", "one two", 2, "2"},
		"rights are lost": {func(s *server) {
			s.mu.Lock()
			s.refuses = true
			s.mu.Unlock()
			pass(watchcache.Renew)
		}, "", "refused", 2, "2"},
		"idle": {func(*server) { pass(watchcache.Idle) }, "", "one two", 2, "2"},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				s := &server{}
				r := watchcache.New(t.Context(), s, clock.RealClock{})
				names := func(namespace string) string {
					defer synctest.Wait()
					list := &corev1.ConfigMapList{}
					if err := r.List(t.Context(), list, client.InNamespace(namespace)); err != nil {
						return err.Error()
					}
					var all []string
					for _, item := range list.Items {
						all = append(all, item.Name)
					}
					return strings.Join(all, " ")
				}
				names("")
				test.then(s)
				synctest.Wait()
				if got := names(test.namespace); got != test.want || s.lists != test.lists || s.from != test.from {
					t.Errorf("%q after %d lists, watched from %s; want %q, %d, %s", got, s.lists, s.from, test.want, test.lists, test.from)
				}
			})
		})
	}
}
