package openshift_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"testing/fstest"
	"time"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/yaml"

	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/check/lint"
	"github.com/refloat-dev/refloat/manifests/drill"
	"github.com/refloat-dev/refloat/manifests/gitops"
	"github.com/refloat-dev/refloat/manifests/health"
	"github.com/refloat-dev/refloat/manifests/kinds/openshift"
	"github.com/refloat-dev/refloat/manifests/order"
	"github.com/refloat-dev/refloat/manifests/source/git"
)

// declared are the known kinds of a plan for OpenShift.
var declared = openshift.Complete(map[schema.GroupKind]bool{openshift.ClusterVersion: false})

// doc returns an object in YAML. id is NAME or NAMESPACE/NAME.
func doc(apiVersion, kind, id, rest string) string {
	metadata := "name: " + id
	if namespace, name, ok := strings.Cut(id, "/"); ok {
		metadata = "namespace: " + namespace + ", name: " + name
	}
	return fmt.Sprintf("---\n{apiVersion: %s, kind: %s, metadata: {%s}, %s}\n", apiVersion, kind, metadata, rest)
}

func subscription(id, spec string) string {
	return doc("operators.coreos.com/v1alpha1", "Subscription", id, "spec: {sourceNamespace: openshift-marketplace, "+spec+"}")
}

func group(id string) string { return doc("operators.coreos.com/v1", "OperatorGroup", id, "spec: {}") }

func approver(id string) string {
	return doc("batch/v1", "Job", id, "spec: {template: {spec: {restartPolicy: Never, containers: "+
		"[{name: a, image: 'registry.redhat.io/openshift4/ose-cli:v4.18', command: [oc, patch, installplan]}]}}}")
}

var (
	project = doc("project.openshift.io/v1", "Project", "shop", "spec: {}")
	route   = doc("route.openshift.io/v1", "Route", "default/web", "spec: {}")
)

func parse(t *testing.T, docs ...string) (objects []manifests.Object) {
	t.Helper()
	for i, text := range docs {
		u := &unstructured.Unstructured{}
		if err := yaml.Unmarshal([]byte(text), u); err != nil {
			t.Fatal(err)
		}
		objects = append(objects, manifests.Object{Unstructured: u, Origin: manifests.Origin{File: "a.yaml", Line: i + 1}})
	}
	return objects
}

func knownKind(gvk schema.GroupVersionKind) (namespaced, known bool) {
	namespaced, known = declared[gvk.GroupKind()]
	return namespaced, known
}

func TestSign(t *testing.T) {
	crd := doc("apiextensions.k8s.io/v1", "CustomResourceDefinition", "routes.route.openshift.io", "spec: {group: route.openshift.io}")
	for name, test := range map[string]struct {
		docs []string
		want bool
	}{
		"a Route":              {[]string{route}, true},
		"a Route with its CRD": {[]string{route, crd}, false},
		"the marketplace":      {[]string{subscription("a/a", "name: a")}, true},
		"OLM alone":            {[]string{group("a/a")}, false},
		"a namespace":          {[]string{doc("v1", "Secret", "openshift-config/a", "data: {}")}, true},
		"a similar namespace":  {[]string{doc("v1", "Secret", "openshift-mine/a", "data: {}")}, false},
	} {
		if _, got := openshift.Sign(parse(t, test.docs...)); got != test.want {
			t.Errorf("%s: %v", name, got)
		}
	}
}

func TestOrder(t *testing.T) {
	g, err := order.Build(parse(t, project, group("shop/g"), subscription("shop/acs", "name: rhacs-operator, source: own"),
		doc("operators.coreos.com/v1alpha1", "CatalogSource", "openshift-marketplace/own", "spec: {}"),
		doc("platform.stackrox.io/v1alpha1", "Central", "shop/c", "spec: {}"),
		subscription("openshift-operators/gitops", "name: openshift-gitops-operator"), doc("v1", "ConfigMap", "openshift-gitops/a", "data: {}"),
		doc("security.openshift.io/v1", "SecurityContextConstraints", "root", "users: ['system:serviceaccount:shop:default']"),
		doc("v1", "Pod", "shop/p", "spec: {containers: [{name: a, image: a}]}"),
		subscription("shop/patch", "name: patch-operator, installPlanApproval: Manual"), approver("shop/j"),
	), order.Options{KnownKind: knownKind})
	if err != nil {
		t.Fatal(err)
	}
	var edges []string
	for _, n := range g.Nodes[:g.Len()] {
		for _, e := range n.Needs {
			if from := g.Nodes[e.From]; !from.Virtual() {
				edges = append(edges, fmt.Sprint(n.Object.GetKind(), " after ", from.Object.GetKind(), " ", e.Gate))
			}
		}
	}
	for _, want := range []string{"OperatorGroup after Project Applied", "Subscription after OperatorGroup Applied", "Subscription after CatalogSource Ready",
		"Central after Subscription Ready", "ConfigMap after Subscription Ready", "Pod after SecurityContextConstraints Applied",
		"Job after Subscription Applied"} {
		if !slices.Contains(edges, want) {
			t.Errorf("%q is missing in %q", want, edges)
		}
	}
}

// gatesOn returns how other nodes wait for the objects of a kind.
func gatesOn(t *testing.T, kind string, docs ...string) (gates []order.Gate) {
	t.Helper()
	g, err := order.Build(parse(t, docs...), order.Options{KnownKind: knownKind})
	if err != nil {
		t.Fatal(err)
	}
	for _, n := range g.Nodes {
		for _, e := range n.Needs {
			if from := g.Nodes[e.From]; !from.Virtual() && from.Object.GetKind() == kind {
				gates = append(gates, e.Gate)
			}
		}
	}
	return gates
}

func TestApproverInALaterWave(t *testing.T) {
	job := approver("default/j, annotations: {argocd.argoproj.io/sync-wave: '1'}")
	for approval, want := range map[string]bool{"Manual": false, "Automatic": true} {
		gates := gatesOn(t, "Subscription", subscription("default/a", "name: a, installPlanApproval: "+approval), job)
		if len(gates) == 0 || slices.Contains(gates, order.Ready) != want {
			t.Errorf("%s: %v", approval, gates)
		}
	}
}

func TestOperatorsThatShareAGroup(t *testing.T) {
	gates := gatesOn(t, "Subscription", subscription("default/a", "name: group-sync-operator"), subscription("default/b", "name: patch-operator"),
		doc("redhatcop.redhat.io/v1alpha1", "Patch", "default/p", "spec: {}"))
	if !slices.Equal(gates, []order.Gate{order.Ready, order.Ready}) {
		t.Errorf("%v, want a wait for both", gates)
	}
}

// A cluster must not be deleted because one object suggests that it runs OpenShift.
func TestOpenShiftMustBeDeclared(t *testing.T) {
	for text, want := range map[string]string{
		route: "config.openshift.io/ClusterVersion", doc("v1", "ConfigMap", "openshift-config/a", "data: {}"): "namespace openshift-config not found",
	} {
		if _, err := order.Build(parse(t, text), order.Options{}); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%v, want %s", err, want)
		}
	}
	if openshift.Complete(nil) != nil {
		t.Error("a plan without known kinds has those of OpenShift")
	}
}

func TestLint(t *testing.T) {
	const redHat = "name: a, source: redhat-operators"
	pod := doc("v1", "Pod", "shop/p", "spec: {containers: [{name: a, image: 'example.com/a:1', envFrom: [{secretRef: {name: s}}]}]}")
	acs := subscription("openshift-operators/a", "name: rhacs-operator, source: redhat-operators")
	for name, test := range map[string]struct {
		docs []string
		want string
	}{
		"complete":          {[]string{project, group("shop/g"), subscription("shop/a", redHat), route}, ""},
		"global":            {[]string{subscription("openshift-operators/a", redHat)}, ""},
		"no group":          {[]string{project, subscription("shop/a", redHat)}, "error operator-group"},
		"a second group":    {[]string{group("openshift-operators/g"), subscription("openshift-operators/a", redHat)}, "error operator-group"},
		"no catalog":        {[]string{subscription("openshift-operators/a", "name: a, source: own")}, "warning missing-catalog"},
		"manual":            {[]string{subscription("openshift-operators/a", redHat+", installPlanApproval: Manual")}, "warning manual-install-plan"},
		"manual and pinned": {[]string{subscription("openshift-operators/a", redHat+", installPlanApproval: Manual, startingCSV: a.v1")}, ""},
		"beside a manual one": {[]string{subscription("openshift-operators/a", redHat+", installPlanApproval: Manual, startingCSV: a.v1"),
			subscription("openshift-operators/b", redHat)}, "warning manual-install-plan"},
		"manual with a Job":    {[]string{subscription("openshift-operators/a", redHat+", installPlanApproval: Manual"), approver("openshift-operators/j")}, ""},
		"a subgroup":           {[]string{subscription("openshift-operators/a", "name: rhods-operator, source: redhat-operators"), doc("mlflow.opendatahub.io/v1", "MLflow", "rhods-notebooks/m", "spec: {}")}, "warning missing-definition"},
		"no Secret":            {[]string{project, acs, pod}, "error missing-secret"},
		"an operator's Secret": {[]string{project, acs, doc("platform.stackrox.io/v1alpha1", "Central", "shop/c", "spec: {}"), pod}, "warning missing-definition, warning missing-secret"},
		"no namespace":         {[]string{doc("v1", "ConfigMap", "openshift-logging/a", "data: {}")}, "error missing-namespace"},
	} {
		report, err := lint.Run(lint.Input{Objects: parse(t, test.docs...), KnownKinds: declared, Now: time.Date(2026, 12, 1, 0, 0, 0, 0, time.UTC)})
		if err != nil {
			t.Fatal(err)
		}
		var got []string
		for _, f := range report.Findings {
			got = append(got, string(f.Severity)+" "+f.Rule)
		}
		if strings.Join(got, ", ") != test.want {
			t.Errorf("%s: %q, want %q", name, got, test.want)
		}
	}
}

func TestHealth(t *testing.T) {
	const olm, pool = "operators.coreos.com/v1alpha1", "machineconfiguration.openshift.io/v1"
	is := func(kind, more string) string {
		return "conditions: [{type: " + kind + ", status: 'True', " + more + "}]"
	}
	for _, test := range []struct{ apiVersion, kind, status, want string }{
		{olm, "Subscription", "", "Progressing OLM has not installed"},
		{olm, "Subscription", "installPlanRef: {name: p}, " + is("InstallPlanPending", "reason: RequiresApproval"), "Progressing its InstallPlan needs approval: oc -n a patch installplan p "},
		{olm, "Subscription", is("InstallPlanFailed", "reason: r"), "Failed"},
		{olm, "Subscription", is("ResolutionFailed", "reason: r"), "Progressing OLM reports ResolutionFailed: r"},
		{olm, "CatalogSource", "connectionState: {lastObservedState: CONNECTING}", "Progressing"},
		{olm, "CatalogSource", "connectionState: {lastObservedState: READY}", "Healthy"},
		{"olm.operatorframework.io/v1", "ClusterExtension", is("Progressing", "reason: r"), "Progressing"},
		{"olm.operatorframework.io/v1", "ClusterExtension", is("Installed", "reason: r"), "Healthy"},
		{"route.openshift.io/v1", "Route", "ingress: [{routerName: r, conditions: [{type: Admitted, status: 'False'}]}]", "Progressing router r"},
		{"route.openshift.io/v1", "Route", "ingress: [{" + is("Admitted", "reason: r") + "}]", "Healthy"},
		{"apps.openshift.io/v1", "DeploymentConfig", "availableReplicas: 1, updatedReplicas: 0", "Progressing 0 of 1"},
		{"apps.openshift.io/v1", "DeploymentConfig", "availableReplicas: 1, updatedReplicas: 1", "Healthy"},
		{"apps.openshift.io/v1", "DeploymentConfig", "replicas: 2, availableReplicas: 1, updatedReplicas: 1", "Progressing 1 old"},
		{pool, "MachineConfigPool", "machineCount: 3", "Progressing 0 of 3"},
		{pool, "MachineConfigPool", is("Updated", "reason: r"), "Healthy"},
	} {
		a := health.Assess(parse(t, doc(test.apiVersion, test.kind, "a/a", "status: {"+test.status+"}"))[0].Unstructured, health.Environment{})
		if got := string(a.Status) + " " + a.Message; !strings.HasPrefix(got, test.want) {
			t.Errorf("%s with %s: %s, want %s", test.kind, test.status, got, test.want)
		}
	}
}

func TestDrill(t *testing.T) {
	r, err := drill.Apply(parse(t, route, doc("machine.openshift.io/v1beta1", "MachineSet", "openshift-machine-api/a", "spec: {}"),
		doc("build.openshift.io/v1", "BuildConfig", "default/push", "spec: {output: {to: {kind: DockerImage}}}"),
		doc("build.openshift.io/v1", "BuildConfig", "default/local", "spec: {output: {to: {kind: ImageStreamTag}}}"),
		doc("v1", "ConfigMap", "openshift-monitoring/a", "data: {}")), nil, drill.Options{})
	if err != nil {
		t.Fatal(err)
	}
	for object, want := range map[string]bool{
		"MachineSet openshift-machine-api/a": false, "BuildConfig default/push": false, "BuildConfig default/local": true,
		"NetworkPolicy default/" + drill.EgressName: true, "NetworkPolicy openshift-monitoring/" + drill.EgressName: false,
	} {
		if got := slices.ContainsFunc(r.Objects, func(o manifests.Object) bool { return o.GetKind()+" "+o.GetNamespace()+"/"+o.GetName() == object }); got != want {
			t.Errorf("%s is in the drill: %v", object, got)
		}
	}
}

// OLM installs Argo CD, and an ApplicationSet generates the Application that manages it.
func TestOpenShiftGitOps(t *testing.T) {
	set := doc("argoproj.io/v1alpha1", "ApplicationSet", "openshift-gitops/cluster", `spec: {generators: [{list: {elements: [{dir: boot}, {dir: web}]}}],
  template: {metadata: {name: '{{dir}}'}, spec: {project: default, syncPolicy: {automated: {}}, destination: {server: 'https://kubernetes.default.svc'},
  source: {repoURL: 'https://git.example.com/fleet.git', path: '{{dir}}'}}}}`)
	files := fstest.MapFS{
		"boot/a.yaml": {Data: []byte(subscription("openshift-operators/gitops", "name: openshift-gitops-operator") + set)},
		"web/a.yaml":  {Data: []byte(route)},
	}
	r, err := gitops.Expand(t.Context(), &git.Snapshot{FS: files}, []string{"boot"}, gitops.Options{DetectOpenShift: true})
	if err != nil {
		t.Fatal(err)
	}
	if !openshift.Declared(r.Detected) || len(r.Objects) != 3 {
		t.Errorf("%d objects, %d kinds, warnings %q", len(r.Objects), len(r.Detected), r.Warnings)
	}
	if _, err := order.Build(r.Objects, order.Options{Units: r.Units, KnownKind: knownKind}); err != nil {
		t.Error(err)
	}
}
