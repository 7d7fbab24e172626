package backup

import (
	"cmp"
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"slices"
	"sync"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/kubernetes"
	"k8s.io/client-go/rest"
	"k8s.io/utils/clock"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/keys"
	"github.com/refloat-dev/refloat/internal/nested"
	"github.com/refloat-dev/refloat/providers/capi"
	"github.com/refloat-dev/refloat/recovery/controller/heartbeat"
)

const (
	// checkTimeout limits the check of one workload cluster.
	checkTimeout = 30 * time.Second
	// answerTimeout limits the wait for the old management cluster.
	answerTimeout = 5 * time.Second
)

// Checked is the result of the check of a restored Cluster.
type Checked struct {
	// Name is NAMESPACE/NAME.
	Name string
	// Paused is false if the Cluster is managed already. It was then not checked.
	Paused bool
	// Problem says why the Cluster must stay paused. It is empty if there is none.
	Problem string
	// Contested is true if the problem is that another management cluster still manages it.
	Contested bool

	cluster *object
}

// Check compares each restored Cluster that is still paused with the cluster that runs. It changes
// nothing.
func (m *Management) Check(ctx context.Context, b *Backup) ([]Checked, error) {
	progress, err := m.progress(ctx)
	if err != nil {
		return nil, err
	}
	clusters := b.ofKind(clusterKind)
	results := make([]Checked, len(clusters))
	err = each(ctx, clusters, func(ctx context.Context, i int) error {
		results[i] = Checked{Name: keyOf(clusters[i]).String(), cluster: clusters[i]}
		if slices.Contains(incomplete(progress), clusters[i].GetNamespace()) {
			results[i].Problem = "its namespace was not restored"
			return nil
		}
		live, err := m.get(ctx, clusters[i])
		if apierrors.IsNotFound(err) {
			results[i].Problem = "it was deleted after the restore"
			return nil
		}
		if err != nil {
			return err
		}
		if results[i].Paused = isPaused(live); results[i].Paused {
			results[i].Problem = m.problem(ctx, b, clusters[i], live)
		}
		return nil
	})
	return results, err
}

func (b *Backup) ofKind(kind schema.GroupKind) []*object {
	return slices.DeleteFunc(slices.Clone(b.Objects), func(o *object) bool { return kindOf(o) != kind })
}

func (m *Management) problem(ctx context.Context, b *Backup, saved, live *object) string {
	_, pausedByUser := live.GetAnnotations()[clusterv1.PausedAnnotation]
	switch {
	case slices.Contains(b.Unsettled, saved.GetNamespace()):
		return "objects of its namespace were created or deleted all the time while the backup was taken"
	case saved.GetDeletionTimestamp() != nil:
		return "it was being deleted when the backup was taken"
	case saved.GetAnnotations()[keys.AnnotationUnstarted] != "":
		return "it was being created when the backup was taken"
	case isPaused(saved):
		return "it was paused when the backup was taken"
	case live.GetAnnotations()[keys.AnnotationPausedByRestore] == "":
		return "the restore did not pause it"
	case pausedByUser:
		return "it has the annotation " + clusterv1.PausedAnnotation
	}
	nodes, simulated, err := m.nodes(ctx, live)
	if err != nil {
		return "it cannot be checked: " + err.Error()
	}
	return b.differs(saved, nodes, simulated)
}

// differs returns how the Machines and MachinePools of a Cluster differ from the nodes that run.
func (b *Backup) differs(cluster *object, nodes []corev1.Node, simulated bool) string {
	its := func(kind schema.GroupKind) []*object {
		return slices.DeleteFunc(b.ofKind(kind), func(o *object) bool {
			return o.GetNamespace() != cluster.GetNamespace() || nested.String(o.Object, "spec", "clusterName") != cluster.GetName()
		})
	}
	return cmp.Or(mismatch(its(machineKind), nodes, simulated), poolMismatch(its(poolKind), nodes, simulated))
}

func (m *Management) connect(ctx context.Context, cluster *object) (*capi.Clusters, *rest.Config, error) {
	c := capi.AnyVersion(m.Client)
	clusters := &capi.Clusters{Client: c, Reader: c, Clock: m.Clock}
	inc := capi.Incarnation{Namespace: cluster.GetNamespace(), Name: cluster.GetName(), UID: cluster.GetUID()}
	config, err := clusters.Workloads().Connect(ctx, inc)
	return clusters, config, err
}

// Listen watches the clusters that passed the check, for heartbeat.Timeout, and gives those a
// problem that another Refloat still manages. It works if the old management cluster cannot be reached.
func (m *Management) Listen(ctx context.Context, checked []Checked, c clock.Clock) error {
	self, err := m.UID(ctx)
	if err != nil {
		return err
	}
	var all sync.WaitGroup
	for i, one := range checked {
		if !one.Paused || one.Problem != "" || one.cluster.GetAnnotations()[keys.AnnotationPlan] == "" {
			continue
		}
		all.Go(func() {
			switch renewed, err := m.renewed(ctx, one.cluster, self, c); {
			case err != nil:
				checked[i].Problem = "it cannot be checked: " + err.Error()
			case renewed:
				checked[i].Contested, checked[i].Problem = true, "another management cluster still renews its Lease kube-system/"+capi.ManagerLease
			}
		})
	}
	all.Wait()
	return ctx.Err()
}

func (m *Management) renewed(ctx context.Context, saved *object, self types.UID, c clock.Clock) (bool, error) {
	live, err := m.get(ctx, saved)
	if err != nil {
		return false, err
	}
	_, config, err := m.connect(ctx, live)
	if err != nil {
		return false, err
	}
	workload, err := kubernetes.NewForConfig(config)
	if err != nil {
		return false, errors.New("the kubeconfig has invalid credentials")
	}
	return heartbeat.RenewedByAnother(ctx, workload.CoordinationV1().Leases(metav1.NamespaceSystem), self, c)
}

// nodes lists the nodes of a workload cluster. It fails if the cluster has another kube-system UID
// than Refloat recorded on the Cluster.
func (m *Management) nodes(ctx context.Context, cluster *object) (nodes []corev1.Node, simulated bool, err error) {
	ctx, cancel := context.WithTimeout(ctx, checkTimeout)
	defer cancel()
	clusters, config, err := m.connect(ctx, cluster)
	if err != nil {
		return nil, false, err
	}
	health, err := clusters.Workloads().Identify(ctx, config)
	if err != nil {
		return nil, false, err
	}
	workload, err := kubernetes.NewForConfig(config)
	if err != nil {
		return nil, false, errors.New("the kubeconfig has invalid credentials")
	}
	for next := ""; ; {
		page, err := workload.CoreV1().Nodes().List(ctx, metav1.ListOptions{Limit: pageSize, Continue: next})
		if err != nil {
			return nil, false, fmt.Errorf("list its nodes: %w", err)
		}
		if nodes, next = append(nodes, page.Items...), page.Continue; next == "" {
			return nodes, health.Simulated, nil
		}
	}
}

// mismatch returns how the Machines of a backup differ from the nodes that run. With a difference,
// Cluster API would create or replace machines. Simulated nodes need not have the IDs of Machines.
func mismatch(machines []*object, nodes []corev1.Node, simulated bool) string {
	running, known := map[string]bool{}, map[string]bool{}
	for i := range nodes {
		running[nodes[i].Spec.ProviderID] = true
	}
	for _, machine := range machines {
		id := nested.String(machine.Object, "spec", "providerID")
		switch {
		case machine.GetDeletionTimestamp() != nil:
			return fmt.Sprintf("Machine %s was being deleted when the backup was taken", machine.GetName())
		case id == "":
			return fmt.Sprintf("Machine %s was being created when the backup was taken", machine.GetName())
		case !running[id] && !simulated:
			return fmt.Sprintf("Machine %s has no node; it may have been replaced after the backup", machine.GetName())
		}
		known[machine.GetName()] = true
	}
	for i := range nodes {
		if machine := nodes[i].Annotations[clusterv1.MachineAnnotation]; machine != "" && !known[machine] {
			return fmt.Sprintf("node %s belongs to Machine %s, which is not in the backup", nodes[i].Name, machine)
		}
	}
	return ""
}

// Unpause unpauses the Clusters without a problem, and then resumes schedules and policies. It
// leaves alone what was paused in the backup. Refloat does not delete a Cluster that stays paused.
func (m *Management) Unpause(ctx context.Context, b *Backup, checked []Checked) error {
	user, err := m.user(ctx)
	if err != nil {
		return err
	}
	progress, err := m.progress(ctx)
	if err != nil {
		return err
	}
	var clusters []*object
	for _, c := range checked {
		if c.Problem == "" {
			clusters = append(clusters, c.cluster)
		}
	}
	for _, objects := range [][]*object{b.ofKind(classKind), b.ofKind(addonsKind), clusters, b.ofKind(scheduleKind), b.ofKind(policyKind)} {
		objects = slices.DeleteFunc(objects, func(o *object) bool { return slices.Contains(incomplete(progress), o.GetNamespace()) })
		err := each(ctx, objects, func(ctx context.Context, i int) error {
			err := m.change(ctx, objects[i], func(live *object) error {
				if !unpause(live) {
					return nil
				}
				sign(live, user)
				return m.Client.Update(ctx, live, fieldOwner)
			})
			return client.IgnoreNotFound(err)
		})
		if err != nil {
			return err
		}
	}
	return nil
}

// OldAnswers reports whether the API server that a backup is from still answers. If it does not,
// it may still run where this machine cannot reach it.
func (m *Management) OldAnswers(ctx context.Context, b *Backup) bool {
	if b.Source.Server == m.Server {
		return false // this cluster has its address now
	}
	old, err := kubernetes.NewForConfig(&rest.Config{
		Host:    b.Source.Server,
		Timeout: answerTimeout,
		CAData:  b.Source.CA,
	})
	if err != nil {
		return false
	}
	err = old.Discovery().RESTClient().Get().AbsPath("/version").Do(ctx).Error()
	_, refused := errors.AsType[*apierrors.StatusError](err)
	// The backup has only the address and the CA, not tls-server-name or insecure-skip-tls-verify.
	_, unverified := errors.AsType[*tls.CertificateVerificationError](err)
	return err == nil || refused || unverified
}
