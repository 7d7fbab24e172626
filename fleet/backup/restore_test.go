package backup

import (
	"context"
	"slices"
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/keys"
	"github.com/refloat-dev/refloat/api/v1beta1"
)

// classFleet has a cluster with a ClusterClass and add-ons, and a plan whose cluster is down.
const classFleet = `
{apiVersion: v1, kind: Namespace, metadata: {name: fleet, uid: "@0"}}
{apiVersion: cluster.x-k8s.io/v1beta2, kind: ClusterClass, metadata: {name: class, namespace: fleet, uid: "@1"}, spec: {infrastructure: {templateRef: {apiVersion: infrastructure.cluster.x-k8s.io/v1beta2, kind: DevClusterTemplate, name: a}}, controlPlane: {templateRef: {apiVersion: controlplane.cluster.x-k8s.io/v1beta2, kind: KubeadmControlPlaneTemplate, name: a}}}}
{apiVersion: cluster.x-k8s.io/v1beta2, kind: Cluster, metadata: {name: up, namespace: fleet, uid: "@2"}, spec: {topology: {classRef: {name: class}, version: v1.34.0}}}
{apiVersion: cluster.x-k8s.io/v1beta2, kind: MachineDeployment, metadata: {name: up-workers, namespace: fleet, uid: "@3", labels: {cluster.x-k8s.io/cluster-name: up}, ownerReferences: [{apiVersion: cluster.x-k8s.io/v1beta2, kind: Cluster, name: up, uid: "@2"}], managedFields: [{manager: capi-topology, operation: Apply, apiVersion: cluster.x-k8s.io/v1beta2, fieldsType: FieldsV1, fieldsV1: {"f:spec": {"f:replicas": {}}}}]}, spec: {clusterName: up, replicas: 2, selector: {matchLabels: {a: b}}, template: {spec: {clusterName: up, bootstrap: {dataSecretName: a}, infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: DevMachineTemplate, name: a}}}}}
{apiVersion: addons.cluster.x-k8s.io/v1beta2, kind: ClusterResourceSet, metadata: {name: cni, namespace: fleet, uid: "@4"}, spec: {clusterSelector: {matchLabels: {a: b}}, resources: [{kind: ConfigMap, name: cni}]}}
{apiVersion: v1, kind: Secret, metadata: {name: up-ca, namespace: fleet, uid: "@5", ownerReferences: [{apiVersion: cluster.x-k8s.io/v1beta2, kind: Cluster, name: up, uid: "@2"}]}, data: {tls.key: b2xk}}
{apiVersion: v1, kind: Secret, metadata: {name: git, namespace: fleet, uid: "@6"}, data: {tls.key: b2xk}}
{apiVersion: refloat.dev/v1beta1, kind: RecoveryPlan, metadata: {name: down, namespace: fleet, uid: "@7", generation: 1}, spec: {source: {url: "https://git.example.com/a", ref: {branch: main}}, cluster: {name: down, path: c, ca: Keep}, state: [{path: s}]}}
{apiVersion: refloat.dev/v1beta1, kind: RecoveryRun, metadata: {name: night, namespace: fleet, uid: "@8"}, spec: {planRef: {name: down}, operation: Teardown, schedule: {name: nights, uid: "@e", nominal: "2020-01-01T00:00", due: "2020-01-01T00:00:00.000000Z", authors: [ana]}}, status: {finishedAt: "2020-01-01T00:01:00.000000Z", pinned: {planUID: "@7", planGeneration: 1, commit: abc, clusterDigest: a, renderDigest: a, objects: 1, waves: 1, plan: {}}}}
{apiVersion: refloat.dev/v1beta1, kind: RecoveryPlan, metadata: {name: up, namespace: fleet, uid: "@a", generation: 1}, spec: {source: {url: "https://git.example.com/a", ref: {branch: main}}, cluster: {name: up, path: c}, state: [{path: s}]}}`

// racing creates the Secrets up-ca and git just before the restore does, like a controller.
type racing struct{ client.WithWatch }

func (r racing) Create(ctx context.Context, o client.Object, options ...client.CreateOption) error {
	if o.GetName() == "up-ca" || o.GetName() == "git" {
		first := &corev1.Secret{Namespace: o.GetNamespace(), Name: o.GetName(), StringData: map[string]string{"tls.key": "new"}}
		if err := r.WithWatch.Create(ctx, first, client.FieldOwner("provider")); err != nil {
			return err
		}
	}
	return r.WithWatch.Create(ctx, o, options...)
}

// TestRefusedObjectCostsOnlyItsNamespace has a run and a schedule whose annotations leave no room for
// those of a restore.

// TestAuthorCannotLeaveThroughALongList has an author who put their own name last in a full list. One
// user restores the schedule, and another one unpauses it.
func TestAuthorCannotLeaveThroughALongList(t *testing.T) {
	schedule := parse(t, `{apiVersion: refloat.dev/v1beta1, kind: RecoverySchedule, metadata: {name: nights, annotations: {refloat.dev/changed-by: ada}}}`)[0]
	annotate(schedule, keys.AnnotationEarlierAuthors, strings.ReplaceAll("a b c d e f g h i j k l m n o ada", " ", "\n"))
	sign(schedule, "root")
	sign(schedule, "grace")
	if got := v1beta1.EarlierAuthors(schedule.GetAnnotations()); !slices.Equal(got[:3], []string{"root", "ada", "a"}) {
		t.Errorf("the earlier authors are %q", got)
	}
}

// TestSignPromotedPlan checks that a restored plan has the names that admission requires, and keeps
// the ones that they replace.
func TestSignPromotedPlan(t *testing.T) {
	const (
		ada, both = "refloat.dev/changed-by: ada", "refloat.dev/changed-by: ada, refloat.dev/promoted-by: bob"
		guarded   = "teardown: {policy: NeedsApproval}, "
		promoted  = "source: {promotedFrom: {plan: qa}, ref: {commit: a}}"
	)
	for name, c := range map[string]struct{ annotations, spec, promotedBy, earlier string }{
		"two users":              {both, guarded + promoted, "root", "ada\nbob"},
		"one user":               {ada + ", refloat.dev/promoted-by: ada", guarded + promoted, "root", "ada"},
		"from before an upgrade": {ada, guarded + promoted, "root", "ada"},
		"no commit yet":          {ada, guarded + "source: {promotedFrom: {plan: qa}}", "", "ada"},
		"promotedFrom removed":   {both, guarded + "source: {}", "root", "ada\nbob"},
		"no approval":            {both, promoted, "root", "ada\nbob"},
	} {
		plan := parse(t, "{apiVersion: refloat.dev/v1beta1, kind: RecoveryPlan, metadata: {name: prod, annotations: {"+c.annotations+"}}, spec: {"+c.spec+"}}")[0]
		sign(plan, "root")
		if a := plan.GetAnnotations(); a[keys.AnnotationChangedBy] != "root" || a[keys.AnnotationPromotedBy] != c.promotedBy || a[keys.AnnotationEarlierAuthors] != c.earlier {
			t.Errorf("%s: annotations %q", name, a)
		}
	}
}
