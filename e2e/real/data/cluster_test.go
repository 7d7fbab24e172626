//go:build real

package data

import (
	"context"
	"crypto/rand"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/wait"
	"k8s.io/client-go/dynamic"
	"k8s.io/client-go/kubernetes"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/tools/clientcmd"

	"github.com/refloat-dev/refloat/e2e/support/testenv/user"
)

// appsOf has the applications of each state path. Each has a namespace and a Service of its name.
var appsOf = map[string][]string{velero: {"shop", "blog"}, postgres: {"orders"}}

// cluster is one incarnation of a cluster. After a rebuild, get it again.
type cluster struct {
	t       testing.TB
	kube    *kubernetes.Clientset
	objects *dynamic.DynamicClient
	apps    []string
}

// cluster returns the cluster that now has this name.
func (b *bed) cluster(name string) *cluster {
	b.t.Helper()
	text, err := b.KubeconfigOf(b.t.Context(), name)
	must(b.t, err)
	return b.connect(text)
}

func (b *bed) connect(kubeconfig []byte) *cluster {
	config, err := clientcmd.RESTConfigFromKubeConfig(kubeconfig)
	must(b.t, err)
	config.QPS, config.Timeout = -1, time.Minute
	c := &cluster{t: b.t, kube: kubernetes.NewForConfigOrDie(config), objects: dynamic.NewForConfigOrDie(config)}
	for _, state := range b.states {
		c.apps = append(c.apps, appsOf[state]...)
	}
	return c
}

// request goes to an application through the proxy of the API server.
func (c *cluster) request(method, app string) *rest.Request {
	return c.kube.CoreV1().RESTClient().Verb(method).Namespace(app).Resource("services").Name(app + ":8080").SubResource("proxy").MaxRetries(0)
}

// rows are the rows of each application, in the order in which they were written.
type rows map[string][]string

func (r rows) counts() map[string]int {
	counts := map[string]int{}
	for app, list := range r {
		counts[app] = len(list)
	}
	return counts
}

// rows returns what the applications have. It waits until each answers.
func (c *cluster) rows() rows {
	c.t.Helper()
	all := rows{}
	for _, app := range c.apps {
		user.Eventually(c.t, "the rows of "+app, func(ctx context.Context) error {
			text, err := c.request("GET", app).DoRaw(ctx)
			all[app] = strings.Fields(string(text))
			return err
		})
	}
	return all
}

// assertHas fails the test if an acknowledged row is missing. There can be more, whose answers were lost.
func (c *cluster) assertHas(acknowledged rows) {
	c.t.Helper()
	found := c.rows()
	c.t.Logf("rows acknowledged: %v, found: %v", acknowledged.counts(), found.counts())
	for app, list := range acknowledged {
		if lost := slices.DeleteFunc(slices.Clone(list), func(row string) bool { return slices.Contains(found[app], row) }); len(lost) > 0 {
			c.t.Errorf("%s has lost %d of %d acknowledged rows", app, len(lost), len(list))
		}
	}
}

// writer writes up to five rows a second to each application, until the first failure of that application.
type writer struct {
	cancel       func()
	running      sync.WaitGroup
	mutex        sync.Mutex
	acknowledged rows
}

// write starts a writer, and returns when each application has acknowledged this number of rows.
func (c *cluster) write(atLeast int) *writer {
	c.t.Helper()
	c.rows() // a Service can lag behind its pod
	ctx, cancel := context.WithCancel(c.t.Context())
	w := &writer{cancel: cancel, acknowledged: rows{}}
	c.t.Cleanup(func() { w.stop() })
	started := make(chan error, len(c.apps))
	for _, app := range c.apps {
		w.running.Go(func() {
			count := 0
			err := wait.PollUntilContextCancel(ctx, 200*time.Millisecond, true, func(ctx context.Context) (bool, error) {
				row := rand.Text()
				if _, err := c.request("POST", app).Body([]byte(row)).DoRaw(ctx); err != nil {
					return false, err
				}
				w.mutex.Lock()
				defer w.mutex.Unlock()
				w.acknowledged[app] = append(w.acknowledged[app], row)
				if count++; count == max(atLeast, 1) {
					started <- nil
				}
				return false, nil
			})
			c.t.Logf("the writer of %s ended after %d rows: %v", app, count, err)
			if count < max(atLeast, 1) {
				started <- err
			}
		})
	}
	for range c.apps {
		must(c.t, <-started)
	}
	return w
}

// stop ends the writer, if it still runs, and returns the acknowledged rows.
func (w *writer) stop() rows {
	w.cancel()
	w.running.Wait()
	return w.acknowledged
}

// logPods shows the warnings of a cluster and the end of the log of each container, if the test has failed.
func (b *bed) logPods(name string) {
	ctx := context.WithoutCancel(b.t.Context())
	text, err := b.KubeconfigOf(ctx, name)
	if !b.t.Failed() || err != nil {
		return
	}
	core := b.connect(text).kube.CoreV1()
	pods, errPods := core.Pods("").List(ctx, metav1.ListOptions{})
	events, errEvents := core.Events("").List(ctx, metav1.ListOptions{FieldSelector: "type=Warning"})
	if errPods != nil || errEvents != nil {
		b.t.Log("the cluster does not answer:", errPods, errEvents)
		return
	}
	for _, e := range events.Items {
		b.t.Logf("%s %s/%s: %s", e.InvolvedObject.Kind, e.Namespace, e.InvolvedObject.Name, e.Message)
	}
	for _, p := range pods.Items {
		for _, c := range slices.Concat(p.Spec.InitContainers, p.Spec.Containers) {
			log, _ := core.Pods(p.Namespace).GetLogs(p.Name, &corev1.PodLogOptions{Container: c.Name, TailLines: new(int64(15))}).DoRaw(ctx)
			b.t.Logf("pod %s/%s is %s; its container %s says:\n%s", p.Namespace, p.Name, p.Status.Phase, c.Name, log)
		}
	}
}
