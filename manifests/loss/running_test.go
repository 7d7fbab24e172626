//go:build e2e

package loss_test

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/rest"

	"github.com/refloat-dev/refloat/e2e/support/testenv"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/apply"
	"github.com/refloat-dev/refloat/manifests/loss"
	"github.com/refloat-dev/refloat/manifests/order"
)

// ownPlane replaces the shared control plane for one test, because the preview sees every object of a cluster.
func ownPlane(t *testing.T) {
	t.Helper()
	own, err := testenv.Start(t.Context(), testenv.Options{Nodes: 1})
	if err != nil {
		t.Fatal(err)
	}
	shared := plane
	plane = own
	t.Cleanup(func() {
		plane = shared
		if err := own.Stop(context.WithoutCancel(t.Context())); err != nil {
			t.Error(err)
		}
	})
}

func inGit(t *testing.T, texts ...string) []manifests.Object {
	t.Helper()
	objects := []manifests.Object{testenv.Namespace("real")}
	for _, text := range texts {
		objects = append(objects, testenv.Object(object(t, text).Object))
	}
	g, err := order.Build(objects, order.Options{})
	if err != nil {
		t.Fatal(err)
	}
	if _, err := apply.Run(t.Context(), g, apply.Options{Config: plane.Config, Simulated: true, Timeout: time.Minute}); err != nil {
		t.Fatal(err)
	}
	return objects
}

func podsOf(app, image, more string) string {
	return fmt.Sprintf(`{selector: {matchLabels: {app: %s}}, template: {metadata: {labels: {app: %[1]s}},
		spec: {containers: [{name: main, image: "%s"}], %s}}}`, app, image, more)
}

func TestWhatRuns(t *testing.T) {
	ownPlane(t)
	objects := inGit(t,
		`{apiVersion: apps/v1, kind: Deployment, metadata: {namespace: real, name: web}, spec: `+podsOf("web", "registry.example/web:1", "")+`}`,
		`{apiVersion: apps/v1, kind: StatefulSet, metadata: {namespace: real, name: db}, spec: {replicas: 0, selector: {matchLabels: {app: db}},
			template: {metadata: {labels: {app: db}}, spec: {containers: [{name: main, image: registry.example/db:1}]}},
			volumeClaimTemplates: [{metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}]}}`,
		`{apiVersion: v1, kind: Service, metadata: {namespace: real, name: web}, spec: {selector: {app: web}, ports: [{port: 80}]}}`,
		`{apiVersion: apps/v1, kind: DaemonSet, metadata: {namespace: real, name: cache},
			spec: `+podsOf("cache", "registry.example/cache:1", "nodeSelector: {example.com/disk: ssd}")+`}`,
		`{apiVersion: apiextensions.k8s.io/v1, kind: CustomResourceDefinition, metadata: {name: rollouts.argoproj.io},
			spec: {group: argoproj.io, scope: Namespaced, names: {kind: Rollout, plural: rollouts}, versions: [{name: v1alpha1, served: true,
			storage: true, subresources: {status: {}}, schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}}]}}`)
	t.Run("the census", func(t *testing.T) { censusOfTheCluster(t, objects) })
	t.Run("replicas that were set by hand", func(t *testing.T) { scaledByHand(t, objects) })
	t.Run("labels on nodes", func(t *testing.T) { labelsOnNodes(t, objects) })
	t.Run("an aborted release", func(t *testing.T) { abortedRelease(t, objects) })
	t.Run("an API that does not answer", func(t *testing.T) { silentAPI(t, objects) })
}

func censusOfTheCluster(t *testing.T, objects []manifests.Object) {
	ingresses := schema.GroupVersionResource{Group: "networking.k8s.io", Version: "v1", Resource: "ingresses"}
	create(t, ingresses, "kubectl-create",
		`{apiVersion: networking.k8s.io/v1, kind: Ingress, metadata: {namespace: real, name: demo}, spec: {rules: [{host: demo.example.com}]}}`)
	// As with the work agent of Open Cluster Management 1.3, only a plan may know where an object comes from.
	create(t, ingresses, "work-agent",
		`{apiVersion: networking.k8s.io/v1, kind: Ingress, metadata: {namespace: real, name: hub}, spec: {rules: [{host: hub.example.com}]}}`)
	// The StatefulSet has no replicas, so a new cluster is right not to have the claim that it has left.
	create(t, core("persistentvolumes"), "provisioner", `{apiVersion: v1, kind: PersistentVolume, metadata: {name: disk}, spec: {capacity: {storage: 1Gi},
		accessModes: [ReadWriteOnce], storageClassName: manual, csi: {driver: ebs.csi.aws.com, volumeHandle: vol-1}}}`)
	create(t, core("persistentvolumeclaims"), "kube-controller-manager", `{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {namespace: real,
		name: data-db-0, labels: {app: db}}, spec: {accessModes: [ReadWriteOnce], storageClassName: manual, resources: {requests: {storage: 1Gi}}}}`)
	await(t, core("persistentvolumeclaims"), "data-db-0", []string{"status", "phase"}, "Bound")
	const host, endpoints, pods = "host demo.example.com", "the endpoints of Service real/web", "the pods of Deployment.apps real/web"
	var census loss.Census
	missing := func(removed string) (all []string, mayCome bool) {
		all, mayCome = census.Missing(nil, func(id manifests.ID) bool { return id.Kind == removed })
		return slices.DeleteFunc(all, func(s string) bool { return strings.Contains(s, "default/kubernetes") }), mayCome
	}
	testenv.Eventually(t, "the endpoints", func() error {
		census = inspected(t, objects, true).Census
		if got, _ := missing(""); !slices.Equal(got, []string{host, endpoints, pods}) {
			return fmt.Errorf("an empty cluster would lack %q", got)
		}
		return nil
	})
	if got, _ := missing("Deployment"); !slices.Equal(got, []string{host}) {
		t.Errorf("after a commit has removed the Deployment, %q is missing", got)
	}
	traced := loss.Census{"host hub.example.com": {}}
	if got, _ := traced.Missing(census, func(manifests.ID) bool { return false }); len(got) > 0 {
		t.Errorf("%q runs, but is missing because its source is unknown here", got)
	}
	if !census[host].NotInGit || census[pods].NotInGit {
		t.Errorf("a run must wait for the pods, and not for the host: %+v", census)
	}
	if got, _ := census.Missing(census, func(manifests.ID) bool { return false }); len(got) > 0 {
		t.Errorf("the same cluster lacks %q", got)
	}
}

// scaledByHand does what kubectl scale does. Kubernetes 1.36.3 records no field manager for that if no other one owns the
// replicas: see findings/scale-leaves-no-field-manager.sh.
func scaledByHand(t *testing.T, objects []manifests.Object) {
	for resource, name := range map[string]string{"deployments": "web", "statefulsets": "db"} {
		workloads := client(t).Resource(schema.GroupVersionResource{Group: "apps", Version: "v1", Resource: resource}).Namespace("real")
		options := metav1.PatchOptions{FieldManager: "kubectl"}
		if _, err := workloads.Patch(t.Context(), name, types.MergePatchType, []byte(`{"spec":{"replicas":2}}`), options, "scale"); err != nil {
			t.Fatal(err)
		}
	}
	stoppedInGit := func(id manifests.ID) bool { return id.Name == "db" }
	testenv.Eventually(t, "the replicas", func() error {
		got, _ := inspected(t, objects, true).Census.Missing(nil, stoppedInGit)
		if !slices.Contains(got, "all but one replica of Deployment.apps real/web") || !slices.Contains(got, "the pods of StatefulSet.apps real/db") {
			return fmt.Errorf("an empty cluster would lack %q", got)
		}
		return nil
	})
	scaler := testenv.Object(object(t, `{apiVersion: autoscaling/v2, kind: HorizontalPodAutoscaler, metadata: {namespace: real, name: web},
		spec: {maxReplicas: 3, scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: web}}}`).Object)
	got, _ := inspected(t, append(slices.Clip(objects), scaler), true).Census.Missing(nil, stoppedInGit)
	if strings.Contains(fmt.Sprint(got), "replica") {
		t.Errorf("with an autoscaler, an empty cluster would lack %q", got)
	}
}

func labelsOnNodes(t *testing.T, objects []manifests.Object) {
	nodes := client(t).Resource(core("nodes"))
	list, err := nodes.List(t.Context(), metav1.ListOptions{})
	if err != nil {
		t.Fatal(err)
	}
	node := list.Items[0].GetName()
	for _, label := range []string{"example.com/note", "example.com/disk"} {
		body := fmt.Appendf(nil, `{"metadata":{"labels":{%q:"ssd"}}}`, label)
		if _, err := nodes.Patch(t.Context(), node, types.MergePatchType, body, metav1.PatchOptions{FieldManager: "kubectl-label"}); err != nil {
			t.Fatal(err)
		}
		p, selected := inspected(t, objects, true), label == "example.com/disk"
		if slices.Contains(lostOf(p), "Fields Node "+node) != selected || strings.Contains(fmt.Sprint(p.Risks), label) != selected {
			t.Errorf("with the label %s, %q would be lost, and the risks are %q", label, lostOf(p), p.Risks)
		}
	}
}

// abortedRelease stands in for Argo Rollouts 1.8, which keeps the stable ReplicaSet after an abort.
func abortedRelease(t *testing.T, objects []manifests.Object) {
	rollouts := schema.GroupVersionResource{Group: "argoproj.io", Version: "v1alpha1", Resource: "rollouts"}
	text := `{apiVersion: argoproj.io/v1alpha1, kind: Rollout, metadata: {namespace: real, name: api}, spec: ` + podsOf("api", "registry.example/api:2", "") + `}`
	create(t, rollouts, manifests.FieldManager, text)
	aborted := []byte(`{"status":{"abort":true,"phase":"Degraded","message":"RolloutAborted","observedGeneration":"1"}}`)
	rollout, err := client(t).Resource(rollouts).Namespace("real").Patch(t.Context(), "api", types.MergePatchType, aborted, metav1.PatchOptions{}, "status")
	if err != nil {
		t.Fatal(err)
	}
	create(t, deployments.GroupVersion().WithResource("replicasets"), "rollouts-controller", `{apiVersion: apps/v1, kind: ReplicaSet,
		metadata: {namespace: real, name: api-1, ownerReferences: [{apiVersion: argoproj.io/v1alpha1, kind: Rollout, name: api, controller: true,
		uid: `+string(rollout.GetUID())+`}]}, spec: `+podsOf("api", "registry.example/api:1", "")+`}`)
	objects = append(slices.Clone(objects), testenv.Object(object(t, text).Object))
	testenv.Eventually(t, "the warning", func() error {
		risks := fmt.Sprint(inspected(t, objects, true).Risks)
		if !strings.Contains(risks, "Rollout.argoproj.io real/api") || !strings.Contains(risks, "which still runs registry.example/api:1") {
			return fmt.Errorf("the risks are %s", risks)
		}
		return nil
	})
}

// failingList has an API that answers discovery, and no list.
func failingList(t *testing.T, objects []manifests.Object) {
	config := rest.CopyConfig(plane.Config)
	config.Wrap(func(next http.RoundTripper) http.RoundTripper {
		return roundTripper(func(r *http.Request) (*http.Response, error) {
			if strings.HasSuffix(r.URL.Path, "/traps") {
				return nil, errors.New("no answer in time")
			}
			return next.RoundTrip(r)
		})
	})
	definitions := schema.GroupVersionResource{Group: "apiextensions.k8s.io", Version: "v1", Resource: "customresourcedefinitions"}
	create(t, definitions, "kubectl-create", `{apiVersion: apiextensions.k8s.io/v1, kind: CustomResourceDefinition, metadata: {name: traps.example.net},
		spec: {group: example.net, scope: Cluster, names: {kind: Trap, plural: traps}, versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}]}}`)
	testenv.Eventually(t, "the list to fail", func() error {
		if _, err := loss.Inspect(t.Context(), objects, loss.Options{Config: config, Simulated: true}); !strings.Contains(fmt.Sprint(err), "traps") {
			return fmt.Errorf("the error is %q", fmt.Sprint(err))
		}
		return nil
	})
	p, err := loss.Inspect(t.Context(), objects, loss.Options{Config: config, Simulated: true, Save: true, Rules: loss.Rules{MayBePartial: true}})
	if err != nil {
		t.Fatal(err)
	}
	named := slices.ContainsFunc(p.Lost, func(i loss.Item) bool {
		return i.ID.Name == "v1.example.net" && strings.Contains(i.Reason, "in no snapshot")
	})
	if !p.Partial || !named || len(p.Objects) < len(objects) {
		t.Errorf("%d objects are saved, and this is lost: %+v", len(p.Objects), p.Lost)
	}
}

type roundTripper func(*http.Request) (*http.Response, error)

func (f roundTripper) RoundTrip(r *http.Request) (*http.Response, error) { return f(r) }

func silentAPI(t *testing.T, objects []manifests.Object) {
	failingList(t, objects)
	services := schema.GroupVersionResource{Group: "apiregistration.k8s.io", Version: "v1", Resource: "apiservices"}
	create(t, services, "kubectl-create", `{apiVersion: apiregistration.k8s.io/v1, kind: APIService, metadata: {name: v1.wardle.example.com},
		spec: {group: wardle.example.com, version: v1, groupPriorityMinimum: 100, versionPriority: 1, insecureSkipTLSVerify: true,
		service: {namespace: real, name: none}}}`)
	inspect := func(rules loss.Rules) (*loss.Preview, error) {
		return loss.Inspect(t.Context(), objects, loss.Options{Config: plane.Config, Simulated: true, Save: true, Rules: rules})
	}
	testenv.Eventually(t, "the API to be missed", func() error {
		if _, err := inspect(loss.Rules{}); !strings.Contains(fmt.Sprint(err), "wardle.example.com") {
			return fmt.Errorf("the error is %q", fmt.Sprint(err))
		}
		return nil
	})
	for _, rules := range []loss.Rules{{DisposableObjects: true}, {MayBePartial: true}} {
		p, err := inspect(rules)
		if err != nil {
			t.Fatal(err)
		}
		named := slices.ContainsFunc(p.Lost, func(i loss.Item) bool { return strings.Contains(i.Reason, "in no snapshot") })
		if !p.Partial || !named || len(p.Objects) < len(objects) {
			t.Errorf("with %+v, %d objects are saved, and this is lost: %+v", rules, len(p.Objects), p.Lost)
		}
	}
}
