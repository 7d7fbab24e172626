//go:build e2e

package hub

import (
	"context"
	"encoding/json"
	"errors"
	"maps"
	"os"
	"strings"
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/dynamic"
	"k8s.io/client-go/kubernetes"
	"k8s.io/client-go/rest"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/recovery"
)

const ours = "refloat.dev/registered-by: fleet/dev"

func clusterSecret(name, annotations, server string) string {
	return `{apiVersion: v1, kind: Secret, metadata: {name: ` + name + `, namespace: default, annotations: {` + annotations + `},
  labels: {argocd.argoproj.io/secret-type: cluster, tier: dev}}, stringData: {name: dev, project: shop, server: "` + server + `",
  config: '{"proxyUrl":"http://proxy","execProviderConfig":{"command":"old"},"tlsClientConfig":{"certData":"b2xk"}}'}}`
}

func argo(t *testing.T, secret string) Request {
	return request(t, v1beta1.Hub{Name: "argo", Type: "ArgoCD", Namespace: "default", ObjectName: secret})
}

func TestArgoCD(t *testing.T) {
	app := func(metadata, destination string) string {
		return `{apiVersion: argoproj.io/v1alpha1, kind: Application, metadata: {namespace: default, ` + metadata + `}, spec: {destination: {` + destination + `}}}`
	}
	apply(t, clusterSecret("dev", ours, "https://old"), anyFields("argoproj.io", "v1alpha1", "Application", "applications"),
		app("name: by-name", "name: dev"), app("name: by-address", `server: "https://old/"`), app("name: elsewhere", `server: "https://other"`),
		app("name: generated, ownerReferences: [{apiVersion: argoproj.io/v1alpha1, kind: ApplicationSet, name: all, uid: all, controller: true}]", `server: "https://old"`))
	r, before := argo(t, "dev"), readSecret(t, "default", "dev")

	succeeds(t, r, v1beta1.CallDetach)
	if s := readSecret(t, "default", "dev"); s.Annotations[argoSkip] != "true" || !maps.Equal(s.Labels, before.Labels) || string(s.Data["server"]) != "https://old" {
		t.Errorf("detached: %v", s)
	}
	succeeds(t, r, v1beta1.CallReattach)
	if s := readSecret(t, "default", "dev"); !maps.Equal(s.Annotations, before.Annotations) {
		t.Errorf("reattached: %v", s.Annotations)
	}

	succeeds(t, r, v1beta1.CallDetach)
	result := succeeds(t, r, v1beta1.CallRegister)
	if want := "Applications still use the old address https://old: by-address; set their destination.name to dev"; result.Warning != want {
		t.Errorf("warning %q, want %q", result.Warning, want)
	}
	s := readSecret(t, "default", "dev")
	var config struct {
		BearerToken, ProxyURL string
		ExecProviderConfig    any
		TLSClientConfig       rest.TLSClientConfig
	}
	must(t, json.Unmarshal(s.Data["config"], &config))
	if s.UID != before.UID || !maps.Equal(s.Labels, before.Labels) || string(s.Data["project"]) != "shop" || s.Annotations[argoSkip] != "" ||
		config.ProxyURL != "http://proxy" || config.ExecProviderConfig != nil {
		t.Errorf("registered: %v", s)
	}
	logsIn(t, &rest.Config{Host: string(s.Data["server"]), BearerToken: config.BearerToken, TLSClientConfig: config.TLSClientConfig})
}

func TestRoleOfTheHub(t *testing.T) {
	apply(t, clusterSecret("role", ours, "https://old"))
	r := argo(t, "role")
	r.Hub.Name, r.Hub.ClusterRole = "role", "missing"
	fails(t, r, v1beta1.CallRegister, `ClusterRole "missing" (spec.hubs) does not exist`)
	for _, r.Hub.ClusterRole = range []string{"cluster-admin", "view"} {
		succeeds(t, r, v1beta1.CallRegister)
	}
	binding, err := kubernetes.NewForConfigOrDie(plane.Config).RbacV1().ClusterRoleBindings().Get(t.Context(), "refloat-hub-role", metav1.GetOptions{})
	if must(t, err); binding.RoleRef.Name != "view" {
		t.Errorf("the hub still has the role %s", binding.RoleRef.Name)
	}
}

func TestPauseOfAUserStays(t *testing.T) {
	apply(t, clusterSecret("paused", ours+", "+argoSkip+": 'true'", "https://old"))
	for _, step := range []v1beta1.CallStep{v1beta1.CallDetach, v1beta1.CallReattach, v1beta1.CallRegister} {
		if succeeds(t, argo(t, "paused"), step); readSecret(t, "default", "paused").Annotations[argoSkip] != "true" {
			t.Errorf("%s ended the pause", step)
		}
	}
}

func TestSecretsOfOthersAreRefused(t *testing.T) {
	apply(t, clusterSecret("unmarked", "", "https://a"), clusterSecret("foreign", "refloat.dev/registered-by: other/dev", "https://b"),
		clusterSecret("local", ours, argoInCluster), `{apiVersion: v1, kind: Secret, metadata: {name: repository, namespace: default, annotations: {`+ours+`}}}`)
	for name, want := range map[string]string{
		"unmarked": "does not belong to this plan", "foreign": "does not belong to this plan", "local": "the cluster that Argo CD runs on",
		"repository": "not a cluster Secret", "missing": "does not exist",
	} {
		r := argo(t, name)
		r.Guard = func(context.Context) error { t.Errorf("%s is written", name); return nil }
		r.Workload = func(context.Context) (*rest.Config, error) { return nil, errors.New("credentials were created") }
		for _, step := range []v1beta1.CallStep{v1beta1.CallDetach, v1beta1.CallRegister} {
			if err := fails(t, r, step, want); recovery.AsFault(err) == nil {
				t.Errorf("%s: %v is not a Fault", name, err)
			}
		}
	}
}

func TestDeposedProcessWritesNothing(t *testing.T) {
	apply(t, clusterSecret("deposed", ours, "https://old"))
	r, before := argo(t, "deposed"), readSecret(t, "default", "deposed")
	r.Guard = func(context.Context) error { return errors.New("deposed") }
	if fails(t, r, v1beta1.CallDetach, "deposed"); readSecret(t, "default", "deposed").ResourceVersion != before.ResourceVersion {
		t.Error("the Secret was written")
	}
}

func TestAnswersOfTheHubAreNotQuoted(t *testing.T) {
	apply(t, clusterSecret("quoted", ours, "https://old"),
		`{apiVersion: admissionregistration.k8s.io/v1, kind: ValidatingAdmissionPolicy, metadata: {name: quote}, spec: {
  matchConstraints: {resourceRules: [{apiGroups: [""], apiVersions: [v1], operations: [UPDATE], resources: [secrets], resourceNames: [quoted]}]},
  validations: [{expression: "false", messageExpression: "'canary ' + string(object.data.config)", message: canary}]}}`,
		`{apiVersion: admissionregistration.k8s.io/v1, kind: ValidatingAdmissionPolicyBinding, metadata: {name: quote}, spec: {policyName: quote, validationActions: [Deny]}}`)
	r := argo(t, "quoted")
	eventually(t, func() error { // until the policy is in force
		r.Step = v1beta1.CallDetach
		if readSecret(t, "default", "quoted").Annotations[argoSkip] != "" {
			r.Step = v1beta1.CallReattach
		}
		_, err := Do(t.Context(), r)
		if err == nil {
			return errors.New("the policy allows the update")
		}
		if want := "cannot update Secret default/quoted on the hub (status 422 Invalid)"; err.Error() != want {
			t.Errorf("%v, want %s", err, want)
		}
		return nil
	})
}

func TestUnsafeKubeconfigIsRefused(t *testing.T) {
	r := argo(t, "dev")
	r.Kubeconfig = []byte(`{current-context: a, contexts: [{name: a, context: {cluster: a, user: a}}], clusters: [{name: a, cluster: {server: "https://kubernetes.default.svc"}}],
users: [{name: a, user: {tokenFile: /var/run/secrets/kubernetes.io/serviceaccount/token}}]}`)
	fails(t, r, v1beta1.CallDetach, "refers to files")
}

func TestFlux(t *testing.T) {
	apply(t, `{apiVersion: v1, kind: Secret, metadata: {name: flux, namespace: default, annotations: {`+ours+`}}, stringData: {value.yaml: old}}`)
	r := request(t, v1beta1.Hub{Name: "flux", Type: "Flux", Namespace: "default", ObjectName: "flux", ClusterRole: "view"})
	succeeds(t, r, v1beta1.CallDetach)
	if data := readSecret(t, "default", "flux").Data; len(data) != 1 || string(data["detached.value.yaml"]) != "old" {
		t.Errorf("detached: %s", data)
	}
	succeeds(t, r, v1beta1.CallReattach)
	if data := readSecret(t, "default", "flux").Data; len(data) != 1 || string(data["value.yaml"]) != "old" {
		t.Errorf("reattached: %s", data)
	}
	succeeds(t, r, v1beta1.CallDetach)
	succeeds(t, r, v1beta1.CallRegister)
	data := readSecret(t, "default", "flux").Data
	if len(data) != 2 {
		t.Errorf("%d keys", len(data))
	}
	logsInWith(t, data["value"])
	logsInWith(t, data["value.yaml"])
}

func TestDetachClaimsNoPauseThatItDidNotSet(t *testing.T) {
	apply(t, clusterSecret("running", ours+", "+argoSkip+": 'false'", "https://old"),
		`{apiVersion: v1, kind: Secret, metadata: {name: other-key, namespace: default, annotations: {`+ours+`}}, stringData: {config: old}}`)
	succeeds(t, argo(t, "running"), v1beta1.CallDetach)
	if got := readSecret(t, "default", "running").Annotations[argoSkip]; got != "true" {
		t.Errorf("%s is %q", argoSkip, got)
	}
	r := request(t, v1beta1.Hub{Name: "flux", Type: "Flux", Namespace: "default", ObjectName: "other-key"})
	if result := succeeds(t, r, v1beta1.CallDetach); result.Warning == "" {
		t.Errorf("no warning: %+v", result)
	}
}

// TestOCM uses the real definition of ManagedCluster, and plays the hub's controllers and the agent.
func TestOCM(t *testing.T) {
	definition, err := os.ReadFile("testdata/managedclusters.yaml")
	must(t, err)
	managed := func(name, annotations string) string {
		return `{apiVersion: cluster.open-cluster-management.io/v1, kind: ManagedCluster, metadata: {name: ` + name + `, annotations: {` + annotations + `}}, spec: {hubAcceptsClient: true}}`
	}
	policy := func(name, state string) string {
		return `{apiVersion: policy.open-cluster-management.io/v1, kind: Policy, metadata: {name: ` + name + `, namespace: dev}, status: {compliant: ` + state + `}}`
	}
	heartbeat := func(at string) {
		apply(t, `{apiVersion: coordination.k8s.io/v1, kind: Lease, metadata: {name: managed-cluster-lease, namespace: dev}, spec: {renewTime: "2026-01-01T`+at+`:00.000000Z"}}`)
	}
	apply(t, string(definition), anyFields("policy.open-cluster-management.io", "v1", "Policy", "policies"), managed("foreign", ""), managed("manual", ours))
	clusters := dynamic.NewForConfigOrDie(plane.Config).Resource(managedClusters)
	patch := func(patch string, subresource ...string) *unstructured.Unstructured {
		u, err := clusters.Patch(t.Context(), "dev", types.MergePatchType, []byte(patch), metav1.PatchOptions{}, subresource...)
		must(t, err)
		return u
	}
	ocm := func(spec v1beta1.Hub) Request {
		spec.Name, spec.Type = "acm", "OCM"
		return request(t, spec)
	}

	fails(t, ocm(v1beta1.Hub{ObjectName: "foreign"}), v1beta1.CallRegister, "does not belong to this plan")
	manual := ocm(v1beta1.Hub{ObjectName: "manual", Import: v1beta1.HubImportNone})
	manual.Workload = func(context.Context) (*rest.Config, error) { return nil, errors.New("credentials were created") }
	imported := func() (*unstructured.Unstructured, error) { // as the importer of OCM 1.3.1 does
		condition := `{"type":"` + ocmImported + `","status":"True","reason":"Test","message":"","lastTransitionTime":"2026-01-01T00:00:00Z"}`
		return clusters.Patch(t.Context(), "manual", types.MergePatchType, []byte(`{"status":{"conditions":[`+condition+`]}}`), metav1.PatchOptions{}, "status")
	}
	for _, stays := range []bool{false, true} { // only the first attempt for a cluster asks for another import
		_, err := imported()
		must(t, err)
		fails(t, manual, v1beta1.CallRegister, "HubAcceptedManagedCluster")
		if u, err := clusters.Get(t.Context(), "manual", metav1.GetOptions{}); err != nil || isTrue(u, ocmImported) != stays {
			t.Errorf("the condition of the importer stays: %t, want %t (%v)", !stays, stays, err)
		}
	}

	// The first cluster.
	r := ocm(v1beta1.Hub{Labels: map[string]string{"tier": "dev", ocmClusterSet: "europe"}})
	succeeds(t, r, v1beta1.CallDetach)
	fails(t, r, v1beta1.CallRegister, "the hub has not created namespace dev")
	apply(t, `{apiVersion: v1, kind: Namespace, metadata: {name: dev}}`, policy("a.audit", "Compliant"), policy("a.quota", "NonCompliant"), policy("a.new", "Pending"))
	fails(t, r, v1beta1.CallRegister, "HubAcceptedManagedCluster")
	first := readSecret(t, "dev", ocmImportSecret)
	logsInWith(t, first.Data["kubeconfig"])
	var conditions []string
	for _, c := range []string{"HubAcceptedManagedCluster", "ManagedClusterJoined", "ManagedClusterConditionAvailable"} {
		fails(t, r, v1beta1.CallRegister, c)
		conditions = append(conditions, `{"type":"`+c+`","status":"True","reason":"Test","message":"","lastTransitionTime":"2026-01-01T00:00:00Z"}`)
		patch(`{"status":{"conditions":[`+strings.Join(conditions, ",")+`]}}`, "status")
	}
	heartbeat("10:00")
	want := recovery.Answer{Message: "ManagedCluster dev is joined and available, policies: 1 compliant, 1 not compliant, 1 pending", Warning: "not compliant: a.quota"}
	if got := succeeds(t, r, v1beta1.CallRegister); got != want {
		t.Errorf("%+v, want %+v", got, want)
	}
	const completed = `{"metadata":{"labels":{"vendor":"Other"},"annotations":{"` + ocmImmediateImport + `":"Completed"}}}`
	before := patch(completed)

	// The second one, while the hub still reports the first as available.
	if got, err := Check(t.Context(), r); err != nil || got != (Checked{}) {
		t.Errorf("check of a registered cluster: %+v, %v", got, err)
	}
	succeeds(t, r, v1beta1.CallDetach)
	if got, err := Check(t.Context(), r); err != nil || !got.Detached {
		t.Errorf("check of a detached cluster: %+v, %v", got, err)
	}
	if u := patch("{}"); u.GetAnnotations()[ocmDisableImport] != "true" || u.GetGeneration() != before.GetGeneration() || !maps.Equal(u.GetLabels(), before.GetLabels()) {
		t.Errorf("detached: %v", u)
	}
	r.UID = "second"
	fails(t, r, v1beta1.CallRegister, "has not renewed Lease")
	patch(completed) // as ACM does even if the import failed
	fails(t, r, v1beta1.CallRegister, "has not renewed Lease")
	heartbeat("10:05")
	succeeds(t, r, v1beta1.CallRegister)
	u := patch("{}")
	trigger, triggered := u.GetAnnotations()[ocmImmediateImport]
	addresses, _, _ := unstructured.NestedSlice(u.Object, "spec", "managedClusterClientConfigs")
	if u.GetUID() != before.GetUID() || !triggered || trigger != "" || u.GetAnnotations()[ocmDisableImport] != "" ||
		!maps.Equal(u.GetLabels(), map[string]string{"tier": "dev", "vendor": "Other", ocmClusterSet: "europe"}) ||
		len(addresses) != 1 || addresses[0].(map[string]any)["url"] != plane.Config.Host || addresses[0].(map[string]any)["caBundle"] == nil {
		t.Errorf("registered: %v", u)
	}
	if readSecret(t, "dev", ocmImportSecret).ResourceVersion == first.ResourceVersion {
		t.Error("the hub has the kubeconfig of the first cluster")
	}

	patch(completed)
	if succeeds(t, r, v1beta1.CallRegister); patch("{}").GetAnnotations()[ocmImmediateImport] != "Completed" {
		t.Error("the import was requested again after the agent had reported")
	}

	// A user repeats the import.
	second := readSecret(t, "dev", ocmImportSecret)
	r.Again = "later"
	if fails(t, r, v1beta1.CallRegister, "has not renewed Lease"); readSecret(t, "dev", ocmImportSecret).ResourceVersion == second.ResourceVersion {
		t.Error("the hub has no new token")
	}
}
