//go:build real

package stories

import (
	"context"
	"encoding/json"
	"strings"
	"testing"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/v1beta1"
)

const (
	olmAPI, machineConfigAPI = "operators.coreos.com/v1alpha1", "machineconfiguration.openshift.io/v1"
	grafanaCSV               = "grafana-operator.v5.21.2"
)

// TestOpenShift rebuilds examples/openshift. The test plays OLM and the controllers of OpenShift. It
// takes each step only when the run reports that it waits for it. It freezes the controller, so it runs alone.
func TestOpenShift(t *testing.T) {
	const name = "openshift"
	files := filesOf(t, "../../examples/openshift", "")
	files["cluster/cluster.yaml"] = pausedCluster
	plan := newRepository(t, files).plan(t, name, "  knownKinds: [{group: config.openshift.io, kind: ClusterVersion, clusterScoped: true}]\n", "state")
	box.run(t, "lint", "-f", plan).says(t, 0, "0 errors")

	o := &openShiftActor{t: t, run: start(t, "rebuild", "-f", plan, "--confirm", name)}
	beforeFirstContact(t, awaitProvision(t, o.run), func() { o.install(name, files["stand-ins/openshift.yaml"]) })
	created := strings.Split(files["stand-ins/created.yaml"], "\n---\n")
	o.rollOut()
	o.serveProject(created[0])
	o.installOperator(created[1])
	if r := await(t, o.run, "the end", finished); !succeeded(r) {
		t.Fatalf("the rebuild failed: %+v", r.Status.Failure)
	}
	assertVerified(t, parseReport(t, box.must(t, "report", o.run, "-o", "json").stdout))

	o.report("olm", olmAPI, "ClusterServiceVersion", "shop", grafanaCSV, `{"phase":"Failed"}`)
	o.report("openshift-router", "route.openshift.io/v1", "Route", "shop", "web", `{"ingress":[{"routerName":"default","conditions":[{"type":"Admitted","status":"False"}]}]}`)
	o.report("openshift-controller-manager", "apps.openshift.io/v1", "DeploymentConfig", "shop", "web", `{"availableReplicas":0}`)
	o.report("machine-config-controller", machineConfigAPI, "MachineConfigPool", "", "worker", `{"conditions":[{"type":"Degraded","status":"True"}]}`)
	box.run(t, "verify", name).says(t, 1, `its phase is "Failed"`, "router default does not admit it", "0 of 1 replicas", "the pool is degraded")

	// The teardown would refuse if it counted the objects of OLM or OpenShift as lost.
	box.must(t, "teardown", name, "--confirm", name)
	assertNoClusters(t, name)
}

// openShiftActor writes to a cluster with the field managers of OpenShift and OLM.
type openShiftActor struct {
	t      *testing.T
	run    string
	client client.Client
}

// install turns the new cluster into a stand-in for OpenShift.
func (o *openShiftActor) install(name, definitions string) {
	t := o.t

	var err error
	o.client, err = client.New(workload(t, name), client.Options{})
	check(t, err)
	// A run does not wait for operators on a simulated cluster.
	system := o.await("the mark of the sandbox", "v1", "Namespace", "", "kube-system", func(u *unstructured.Unstructured) bool {
		return u.GetLabels()["refloat.dev/simulated"] != ""
	})
	check(t, o.client.Patch(t.Context(), system, client.RawPatch(types.MergePatchType, []byte(`{"metadata":{"labels":{"refloat.dev/simulated":"false"}}}`))))
	o.create("cluster-version-operator", definitions)
	o.create("cluster-bootstrap", "{apiVersion: config.openshift.io/v1, kind: ClusterVersion, metadata: {name: version}, spec: {channel: stable-4.20}}")
	o.create("machine-config-operator", "{apiVersion: "+machineConfigAPI+", kind: MachineConfigPool, metadata: {name: worker}, "+
		"spec: {machineConfigSelector: {matchLabels: {machineconfiguration.openshift.io/role: worker}}}}")
	o.report("machine-config-controller", machineConfigAPI, "MachineConfigPool", "", "worker", `{"conditions":[{"type":"Updated","status":"True"}]}`)
}

func (o *openShiftActor) rollOut() {
	o.awaitRun("MachineConfigPool worker has not rolled it out yet")
	o.assertAbsent("project.openshift.io/v1", "Project", "", "shop")
	o.report("machine-config-controller", machineConfigAPI, "MachineConfigPool", "", "worker", `{"configuration":{"source":[{"name":"50-worker-audit"}]}}`)
}

func (o *openShiftActor) serveProject(namespace string) {
	o.await("the Project", "project.openshift.io/v1", "Project", "", "shop", nil)
	o.create("openshift-apiserver", namespace)
	o.await("the Route", "route.openshift.io/v1", "Route", "shop", "web", nil)
	o.report("openshift-router", "route.openshift.io/v1", "Route", "shop", "web", `{"ingress":[{"routerName":"default","conditions":[{"type":"Admitted","status":"True"}]}]}`)
	o.await("the DeploymentConfig", "apps.openshift.io/v1", "DeploymentConfig", "shop", "web", nil)
	check(o.t, o.get(openShiftObject("security.openshift.io/v1", "SecurityContextConstraints", "", "shop")))
	o.report("openshift-controller-manager", "apps.openshift.io/v1", "DeploymentConfig", "shop", "web", `{"availableReplicas":1,"updatedReplicas":1}`)
}

// installOperator first offers a version that Git does not name. Refloat must approve only the second.
func (o *openShiftActor) installOperator(definition string) {
	const label = "labels: {operators.coreos.com/grafana-operator.shop: ''}, "
	subscription := o.await("the Subscription", olmAPI, "Subscription", "shop", "grafana", nil)
	check(o.t, o.get(openShiftObject("operators.coreos.com/v1", "OperatorGroup", "shop", "shop")))
	offer := func(plan, version string) {
		o.create("catalog", "{apiVersion: "+olmAPI+", kind: InstallPlan, metadata: {name: "+plan+", namespace: shop, ownerReferences: [{apiVersion: "+olmAPI+
			", kind: Subscription, name: grafana, uid: '"+string(subscription.GetUID())+"'}]}, spec: {approved: false, clusterServiceVersionNames: ["+version+"]}}")
		o.report("catalog", olmAPI, "Subscription", "shop", "grafana",
			`{"installPlanRef":{"name":"`+plan+`"},"conditions":[{"type":"InstallPlanPending","status":"True","reason":"RequiresApproval"}]}`)
	}
	approved := func(u *unstructured.Unstructured) bool { return fieldOf(u, "spec.approved") == "true" }
	offer("newer", "grafana-operator.v6.0.0")
	o.awaitRun("oc -n shop patch installplan newer")
	offer("pinned", grafanaCSV)
	o.await("the approval", olmAPI, "InstallPlan", "shop", "pinned", approved)

	o.create("catalog", strings.Replace(definition, "metadata: {", "metadata: {"+label, 1))
	o.create("catalog", "{apiVersion: "+olmAPI+", kind: ClusterServiceVersion, metadata: {"+label+"name: "+grafanaCSV+", namespace: shop}}")
	o.report("olm", olmAPI, "ClusterServiceVersion", "shop", grafanaCSV, `{"phase":"Installing"}`)
	o.report("catalog", olmAPI, "Subscription", "shop", "grafana", `{"installedCSV":"`+grafanaCSV+`","conditions":null}`)
	o.awaitRun("Installing")
	o.assertAbsent("grafana.integreatly.org/v1beta1", "Grafana", "shop", "shop")
	if approved(o.await("the other InstallPlan", olmAPI, "InstallPlan", "shop", "newer", nil)) {
		o.t.Error("Refloat approved a version that Git does not name")
	}
	o.report("olm", olmAPI, "ClusterServiceVersion", "shop", grafanaCSV, `{"phase":"Succeeded"}`)
}

func openShiftObject(apiVersion, kind, namespace, name string) *unstructured.Unstructured {
	return &unstructured.Unstructured{Object: map[string]any{"apiVersion": apiVersion, "kind": kind, "metadata": map[string]any{"namespace": namespace, "name": name}}}
}

func (o *openShiftActor) get(u *unstructured.Unstructured) error {
	return o.client.Get(o.t.Context(), client.ObjectKeyFromObject(u), u)
}

// await returns an object when it exists and holds is nil or true.
func (o *openShiftActor) await(what, apiVersion, kind, namespace, name string, holds func(*unstructured.Unstructured) bool) *unstructured.Unstructured {
	o.t.Helper()
	u := openShiftObject(apiVersion, kind, namespace, name)
	eventually(o.t, what, func(context.Context) (bool, error) { return o.get(u) == nil && (holds == nil || holds(u)), nil })
	return u
}

func (o *openShiftActor) assertAbsent(apiVersion, kind, namespace, name string) {
	o.t.Helper()
	if o.get(openShiftObject(apiVersion, kind, namespace, name)) == nil {
		o.t.Errorf("%s %s was applied too early", kind, name)
	}
}

// awaitRun waits until the status of the run contains a text.
func (o *openShiftActor) awaitRun(text string) {
	o.t.Helper()
	r := await(o.t, o.run, text, func(r *v1beta1.RecoveryRun) bool {
		status, err := json.Marshal(r.Status)
		return finished(r) || err == nil && strings.Contains(string(status), text)
	})
	if finished(r) {
		o.t.Fatalf("the run ended before it reported %q: %+v", text, r.Status.Failure)
	}
}

// create retries, because the API server serves a new kind only after a moment.
func (o *openShiftActor) create(manager, documents string) {
	o.t.Helper()
	for _, s := range sourcesOf(o.t, documents, "") {
		eventually(o.t, "the creation of "+s.Object.GetName(), func(ctx context.Context) (bool, error) {
			err := o.client.Create(ctx, s.Object, client.FieldOwner(manager))
			if err != nil {
				o.t.Log(err)
			}
			return err == nil, nil
		})
	}
}

// report merges into the status of an object.
func (o *openShiftActor) report(manager, apiVersion, kind, namespace, name, status string) {
	o.t.Helper()
	patch := client.RawPatch(types.MergePatchType, []byte(`{"status":`+status+`}`))
	check(o.t, o.client.Status().Patch(o.t.Context(), openShiftObject(apiVersion, kind, namespace, name), patch, client.FieldOwner(manager)))
}
