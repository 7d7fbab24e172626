package nodes

import (
	"context"
	"encoding/json"
	"fmt"
	"os"
	"slices"
	"strings"
	"syscall"
	"time"

	"github.com/go-logr/logr"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/fields"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/wait"
	corev1client "k8s.io/client-go/kubernetes/typed/core/v1"
	"k8s.io/client-go/tools/cache"
	"k8s.io/client-go/tools/clientcmd"

	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/providers/local/api"
	"github.com/refloat-dev/refloat/providers/local/cgroup"
	"github.com/refloat-dev/refloat/providers/local/controlplane"
)

// restart sets the pauses between the starts of a node that keeps ending.
var restart = wait.Backoff{Duration: time.Second, Factor: 2, Steps: 6}

const requestTimeout = 10 * time.Second

// cluster is the state of one call of runCluster.
type cluster struct {
	options
	dir      string
	log      logr.Logger
	api      corev1client.NodeInterface
	identity controlplane.Identity
	router   *router
	running  map[types.UID]*node
}

// runCluster runs a node for each Node object with api.KubeletAnnotation, until ctx ends. Then it stops
// all nodes. The working directory is that of the control plane.
func runCluster(ctx context.Context, o options, log logr.Logger) error {
	dir, err := os.Getwd()
	if err != nil {
		return err
	}
	config, err := clientcmd.BuildConfigFromFlags("", controlplane.NodesKubeconfig(dir))
	if err != nil {
		return err
	}
	core, err := corev1client.NewForConfig(config)
	if err != nil {
		return err
	}
	c := &cluster{options: o, dir: dir, log: log, api: core.Nodes(), running: map[types.UID]*node{}}
	if c.identity, err = controlplane.ReadIdentity(dir); err != nil {
		return err
	}
	syscall.Umask(0o022) // with a stricter one, only root could read the files of containers
	caller := ctx
	ctx, cancel := context.WithCancelCause(ctx)
	defer cancel(nil)
	if c.router, err = startRouter(ctx, o.Settings, c.identity, cancel); err != nil {
		return fmt.Errorf("create the network of the cluster: %w", err)
	}
	c.watch(ctx, cache.NewListWatchFromClient(core.RESTClient(), "nodes", "", fields.Everything()))
	for _, n := range c.running {
		n.stop()
	}
	if caller.Err() != nil {
		return nil
	}
	return context.Cause(ctx)
}

// watch reconciles after each change of a Node, until ctx ends.
func (c *cluster) watch(ctx context.Context, source cache.ListerWatcher) {
	changed := make(chan struct{}, 1)
	wake := func(any) {
		select {
		case changed <- struct{}{}:
		default:
		}
	}
	store, informer := cache.NewInformerWithOptions(cache.InformerOptions{
		ListerWatcher: source, ObjectType: &corev1.Node{},
		Handler: cache.ResourceEventHandlerFuncs{AddFunc: wake, DeleteFunc: wake, UpdateFunc: func(_, n any) { wake(n) }},
	})
	go informer.RunWithContext(ctx)
	// A partial list would give away the slots of the missing nodes.
	if !cache.WaitForCacheSync(ctx.Done(), informer.HasSynced) {
		return
	}
	for {
		select {
		case <-ctx.Done():
			return
		case <-changed:
		}
		var ours []*corev1.Node
		for _, o := range store.List() {
			if n, ok := o.(*corev1.Node); ok && n.Annotations[api.KubeletAnnotation] != "" {
				ours = append(ours, n)
			}
		}
		slices.SortFunc(ours, func(a, b *corev1.Node) int { return strings.Compare(a.Name, b.Name) })
		c.reconcile(ctx, ours)
	}
}

// reconcile stops nodes first, because new ones can get their slots.
func (c *cluster) reconcile(ctx context.Context, objects []*corev1.Node) {
	for uid, n := range c.running {
		if !slices.ContainsFunc(objects, func(o *corev1.Node) bool { return o.UID == uid && wanted(o) }) {
			n.stop()
			delete(c.running, uid)
		}
	}
	c.removeFiles(objects)
	for i, o := range objects {
		if n := c.running[o.UID]; n != nil { // the cache may not have its pod CIDR yet
			objects[i] = o.DeepCopy()
			objects[i].Spec.PodCIDR = n.slot.podCIDR()
		}
	}
	slots := assignSlots(objects)
	for _, o := range objects {
		if s, ok := slots[o.Name]; ok && c.running[o.UID] == nil && wanted(o) {
			c.running[o.UID] = c.start(ctx, o, s)
		}
	}
}

func wanted(o *corev1.Node) bool { return o.Annotations[api.KubeletAnnotation] == api.KubeletRunning }

// removeFiles removes the directories of nodes that were deleted.
func (c *cluster) removeFiles(objects []*corev1.Node) {
	entries, _ := os.ReadDir(controlplane.NodeDir(c.dir, "")) // the first node creates it
	for _, e := range entries {
		if slices.ContainsFunc(objects, func(o *corev1.Node) bool { return string(o.UID) == e.Name() }) {
			continue
		}
		dir := controlplane.NodeDir(c.dir, e.Name())
		err := cgroup.Remove(dir)
		if err == nil {
			err = os.RemoveAll(dir)
		}
		c.logError(err, "Cannot remove the files of a deleted node", e.Name())
	}
}

// start runs a node in the background, and again whenever it ends.
func (c *cluster) start(ctx context.Context, object *corev1.Node, s slot) *node {
	ctx, cancel := context.WithCancel(ctx)
	done := make(chan struct{})
	n := &node{cluster: c, name: object.Name, slot: s, dir: controlplane.NodeDir(c.dir, string(object.UID)), stop: func() { cancel(); <-done }}
	go func() {
		defer close(done)
		_ = restart.DelayFunc().Until(ctx, true, true, func(ctx context.Context) (bool, error) { // only ctx ends it
			err := c.patch(ctx, n.name, map[string]any{"spec": corev1.NodeSpec{PodCIDR: s.podCIDR()}})
			if err == nil {
				err = controlplane.UntilDiskIsFull(ctx, c.dir, n.run)
			}
			if ctx.Err() == nil {
				c.logError(err, "A node ended and will be restarted", n.name)
				c.logError(c.patch(ctx, n.name, notReady(err), "status"), "Cannot write the status of a node", n.name)
			}
			return false, nil
		})
	}()
	return n
}

// notReady returns the status that tells users why a node does not run.
func notReady(why error) map[string]any {
	return map[string]any{"status": map[string]any{"conditions": []corev1.NodeCondition{{
		Type: corev1.NodeReady, Status: corev1.ConditionFalse, LastTransitionTime: metav1.Now(),
		Reason: api.NodeFailedReason, Message: text.Line(why.Error(), 500),
	}}}}
}

func (c *cluster) patch(ctx context.Context, name string, patch map[string]any, subresource ...string) error {
	ctx, cancel := context.WithTimeout(ctx, requestTimeout)
	defer cancel()
	data, err := json.Marshal(patch)
	if err == nil {
		_, err = c.api.Patch(ctx, name, types.StrategicMergePatchType, data, metav1.PatchOptions{}, subresource...)
	}
	return err
}

func (c *cluster) logError(err error, message, node string) {
	if err != nil {
		c.log.Error(err, message, "node", node)
	}
}
