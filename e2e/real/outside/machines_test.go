//go:build real

package outside

import (
	"context"
	"errors"
	"fmt"
	"hash/crc32"
	"maps"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/wait"
	"k8s.io/client-go/kubernetes"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/providers/local/assets"
	"github.com/refloat-dev/refloat/providers/local/controlplane"
)

const (
	tagPrefix = "sigs.k8s.io/cluster-api-provider-aws/"
	// etcdMember is the name of the etcd member of every control plane. Its node must have the same name.
	etcdMember = "plane"
)

// machines stands in for what the instances of the emulator would run.
type machines struct {
	*cloud
	binaries assets.Binaries
	// clusters are by the ID of the instance with their control plane.
	clusters map[string]*workload
}

// workload is a real control plane with simulated nodes.
type workload struct {
	name, dir string
	kube      *kubernetes.Clientset
	balancer  *http.Server
}

// startMachines follows the emulator until the test ends. It has no events, so the loop asks it.
func (c *cloud) startMachines() {
	m := &machines{cloud: c, clusters: map[string]*workload{}}
	var err error
	m.binaries, err = assets.Get(c.t.Context(), assets.Options{Only: []assets.Name{assets.Kubernetes, assets.Kwok}})
	must(c.t, err)
	c.t.Setenv("XDG_STATE_HOME", c.Dir) // for the ports of the control planes
	var running sync.WaitGroup
	c.t.Cleanup(running.Wait)
	running.Go(func() {
		var said string
		wait.UntilWithContext(c.t.Context(), func(ctx context.Context) {
			if err := m.follow(ctx); err != nil && ctx.Err() == nil && err.Error() != said {
				said = err.Error()
				c.t.Log("the machines try again:", err)
			}
		}, time.Second)
		for id := range m.clusters {
			_ = m.stop(context.WithoutCancel(c.t.Context()), id) // the directory is removed in any case
		}
	})
}

func (m *machines) follow(ctx context.Context) error {
	var all inventory
	if err := call(ctx, emulator+"/test/inventory", nil, &all); err != nil {
		return err
	}
	err := publish(all)
	for id, tags := range all {
		if strings.HasPrefix(id, "i-") && tags[tagPrefix+"role"] == "control-plane" && m.clusters[id] == nil {
			err = errors.Join(err, m.start(ctx, id, clusterOf(tags)))
		}
	}
	for id, w := range maps.Clone(m.clusters) {
		if all[id] == nil {
			err = errors.Join(err, m.stop(ctx, id))
		} else {
			err = errors.Join(err, w.join(ctx, all), w.provideVolumes(ctx), w.provideBalancers(ctx))
		}
	}
	return err
}

func clusterOf(tags map[string]string) string {
	for key := range tags {
		if name, ok := strings.CutPrefix(key, tagPrefix+"cluster/"); ok {
			return name
		}
	}
	return ""
}

// addressOf returns the loopback address of a load balancer.
func addressOf(host string) string {
	sum := crc32.ChecksumIEEE([]byte(host))
	return fmt.Sprintf("127.%d.%d.%d", 1+byte(sum>>16)%250, byte(sum>>8), 1+byte(sum)%250)
}

// publish lets the names of all load balancers resolve. isolate.sh has mounted a file of its own at /etc/hosts.
func publish(all inventory) error {
	hosts, err := os.ReadFile(os.Getenv("OUTSIDE_HOSTS"))
	before := len(hosts)
	for host := range all {
		if line := addressOf(host) + " " + host + "\n"; strings.HasSuffix(host, ".amazonaws.com") && !strings.Contains(string(hosts), line) {
			hosts = append(hosts, line...)
		}
	}
	if err != nil || len(hosts) == before {
		return err
	}
	return os.WriteFile(os.Getenv("OUTSIDE_HOSTS"), hosts, 0o600)
}

// start starts a control plane with the keys that the kubeadm providers have created.
func (m *machines) start(ctx context.Context, id, name string) error {
	keys := map[string]controlplane.Pair{}
	for _, purpose := range []string{"ca", "proxy", "sa", "etcd"} {
		s, err := m.Management().CoreV1().Secrets("default").Get(ctx, name+"-"+purpose, metav1.GetOptions{})
		if err != nil {
			return err
		}
		keys[purpose] = controlplane.Pair{Cert: s.Data["tls.crt"], Key: s.Data["tls.key"]}
	}
	kubeconfig, err := m.KubeconfigOf(ctx, name)
	if err != nil {
		return err
	}
	w := &workload{name: name, dir: filepath.Join(m.Dir, id)}
	plane, err := controlplane.Start(ctx, controlplane.Options{Dir: w.dir, Name: name, Role: controlplane.Workload, Binaries: m.binaries,
		Authorities: &controlplane.Authorities{CA: keys["ca"], FrontProxy: keys["proxy"], ServiceAccount: keys["sa"]}})
	if err != nil {
		return err
	}
	w.kube = kubernetes.NewForConfigOrDie(plane.AdminConfig())
	if err := w.initialize(ctx); err != nil {
		return err
	}
	if w.balancer, err = startBalancer(ctx, kubeconfig, plane, keys, w.dir); err == nil {
		m.clusters[id] = w
	}
	return err
}

func (m *machines) stop(ctx context.Context, id string) error {
	w := m.clusters[id]
	delete(m.clusters, id)
	return errors.Join(w.balancer.Close(), controlplane.Purge(ctx, w.dir))
}

// initialize creates what KubeadmControlPlane expects from kubeadm init.
func (w *workload) initialize(ctx context.Context) error {
	_, err := w.kube.CoreV1().ConfigMaps("kube-system").Create(ctx, &corev1.ConfigMap{ObjectMeta: metav1.ObjectMeta{Name: "kubeadm-config"},
		Data: map[string]string{"ClusterConfiguration": "{apiVersion: kubeadm.k8s.io/v1beta4, kind: ClusterConfiguration}"}}, metav1.CreateOptions{})
	return client.IgnoreAlreadyExists(err)
}

// join creates a Node for each instance of the cluster.
func (w *workload) join(ctx context.Context, all inventory) (err error) {
	for id, tags := range all {
		if !strings.HasPrefix(id, "i-") || clusterOf(tags) != w.name {
			continue
		}
		node := &corev1.Node{
			ObjectMeta: metav1.ObjectMeta{Name: id, Annotations: map[string]string{"kwok.x-k8s.io/node": "fake"}},
			Spec:       corev1.NodeSpec{ProviderID: "aws:///eu-west-1a/" + id},
			Status:     corev1.NodeStatus{NodeInfo: corev1.NodeSystemInfo{KubeletVersion: assets.KubernetesVersion}},
		}
		if tags[tagPrefix+"role"] == "control-plane" {
			node.Name, node.Labels = etcdMember, map[string]string{"node-role.kubernetes.io/control-plane": ""}
			node.Spec.Taints = []corev1.Taint{{Key: "node-role.kubernetes.io/control-plane", Effect: corev1.TaintEffectNoSchedule}}
		}
		created, failed := w.kube.CoreV1().Nodes().Create(ctx, node, metav1.CreateOptions{})
		if err = errors.Join(err, client.IgnoreAlreadyExists(failed)); failed == nil && node.Name == etcdMember {
			err = errors.Join(err, w.mirrorPods(ctx, created))
		}
	}
	return err
}

func (w *workload) mirrorPods(ctx context.Context, node *corev1.Node) (err error) {
	for _, component := range []string{"etcd", "kube-apiserver", "kube-controller-manager", "kube-scheduler"} {
		_, failed := w.kube.CoreV1().Pods("kube-system").Create(ctx, &corev1.Pod{
			ObjectMeta: metav1.ObjectMeta{
				Name: component + "-" + node.Name, Labels: map[string]string{"tier": "control-plane", "component": component},
				Annotations:     map[string]string{corev1.MirrorPodAnnotationKey: "1"},
				OwnerReferences: []metav1.OwnerReference{*metav1.NewControllerRef(node, corev1.SchemeGroupVersion.WithKind("Node"))},
			},
			Spec: corev1.PodSpec{NodeName: node.Name, Containers: []corev1.Container{{Name: component, Image: "example.com/" + component}}},
		}, metav1.CreateOptions{})
		err = errors.Join(err, failed)
	}
	return err
}
