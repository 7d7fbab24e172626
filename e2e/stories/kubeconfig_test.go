//go:build real

package stories

import (
	"context"
	"encoding/base64"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/kubernetes"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/tools/clientcmd"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/e2e/support/testenv"
	"github.com/refloat-dev/refloat/e2e/support/testenv/user"
	"github.com/refloat-dev/refloat/internal/forwarder"
)

// member is a user of the management cluster who has one of the shipped roles, and nothing else.
type member struct {
	t     *testing.T
	flags []string
	// dir has the user's forwarder and kubeconfig.
	dir string
}

func newMember(t *testing.T, name, role, group string) *member {
	t.Helper()
	if err := buildKubectl(); err != nil {
		t.Fatal(err)
	}
	bindings := kubernetes.NewForConfigOrDie(box.management(t)).RbacV1().RoleBindings("default")
	_, err := bindings.Create(t.Context(), &rbacv1.RoleBinding{
		ObjectMeta: metav1.ObjectMeta{GenerateName: name + "-"}, RoleRef: rbacv1.RoleRef{APIGroup: rbacv1.GroupName, Kind: "ClusterRole", Name: role},
		Subjects: []rbacv1.Subject{{APIGroup: rbacv1.GroupName, Kind: "User", Name: name}},
	}, metav1.CreateOptions{})
	if err != nil {
		t.Fatal(err)
	}
	m := &member{t: t, flags: []string{"-n", "default", "--as", name, "--as-group", group}}
	if m.dir, err = os.MkdirTemp(box.home, name); err != nil { // processes that name this directory end with the tests
		t.Fatal(err)
	}
	t.Cleanup(func() {
		if out, err := exec.Command(box.refloat, "kubeconfig", "--stop", "--state-dir", m.dir).CombinedOutput(); err != nil {
			t.Errorf("stop the forwarder: %v\n%s", err, out)
		}
	})
	return m
}

// says runs refloat, and checks its exit code and a part of its output.
func (m *member) says(code int, want string, args ...string) string {
	m.t.Helper()
	r := box.run(m.t, slices.Concat(args, m.flags)...)
	if r.code != code || !user.Has(r.stdout+r.stderr, want) {
		m.t.Fatalf("refloat %v %v: exit code %d; want %d and %q\n%s%s", args, m.flags, r.code, code, want, r.stdout, r.stderr)
	}
	return r.stdout + r.stderr
}

func (m *member) file() string { return filepath.Join(m.dir, "config") }

// kubeconfig runs refloat kubeconfig for a plan or a drill.
func (m *member) kubeconfig(code int, want, name string) {
	m.t.Helper()
	args := []string{"kubeconfig", name, "--output-file", m.file(), "--state-dir", m.dir}
	if _, err := forwarder.Open(m.dir); err != nil {
		args = append(args, "--port", testenv.Port(m.t))
	}
	m.says(code, want, args...)
}

// kubectl runs kubectl once with the context of a plan or a drill, and checks a part of its output.
func (m *member) kubectl(name string, works bool, want string, args ...string) string {
	m.t.Helper()
	flags := []string{"--kubeconfig", m.file(), "--context", "refloat/default/" + name, "--cache-dir", m.dir}
	out, err := exec.CommandContext(m.t.Context(), filepath.Join(filepath.Dir(box.refloat), "kubectl"), append(flags, args...)...).CombinedOutput()
	if (err == nil) != works || !strings.Contains(string(out), want) {
		m.t.Fatalf("kubectl %v: %v; want success %t and %q\n%s", args, err, works, want, out)
	}
	return string(out)
}

// stored returns the credentials that the user's forwarder has for its only context.
func (m *member) stored() (e forwarder.Entry) {
	m.t.Helper()
	files, _ := filepath.Glob(filepath.Join(m.dir, "credentials", "*.json"))
	if len(files) != 1 {
		m.t.Fatalf("stored credentials: %v", files)
	}
	raw, _ := os.ReadFile(files[0])
	if err := json.Unmarshal(raw, &e); err != nil {
		m.t.Fatal(err)
	}
	return e
}

// upgrades opens a watch as a WebSocket, which kubectl exec and port-forward use, too.
func (m *member) upgrades(path string) {
	m.t.Helper()
	config, err := clientcmd.BuildConfigFromFlags("", m.file())
	if err != nil {
		m.t.Fatal(err)
	}
	config.NextProtos = []string{"http/1.1"}
	c, err := rest.HTTPClientFor(config)
	if err != nil {
		m.t.Fatal(err)
	}
	request, _ := http.NewRequestWithContext(m.t.Context(), http.MethodGet, config.Host+path, nil)
	request.Header = http.Header{
		"Connection": {"Upgrade"}, "Upgrade": {"websocket"}, "Origin": {config.Host},
		"Sec-Websocket-Version": {"13"}, "Sec-Websocket-Key": {base64.StdEncoding.EncodeToString(make([]byte, 16))},
	}
	response, err := c.Do(request)
	if err != nil {
		m.t.Fatal(err)
	}
	defer response.Body.Close()
	frame := make([]byte, 20)
	if _, err := io.ReadFull(response.Body, frame); response.StatusCode != http.StatusSwitchingProtocols || !strings.Contains(string(frame), "ADDED") {
		m.t.Errorf("watch over a WebSocket: %s, %q, %v", response.Status, frame, err)
	}
}

// TestKubeconfig writes one context, and uses it through a rebuild, a failover and a change of the plan.
// No user in it may read Secrets on the management cluster.
func TestKubeconfig(t *testing.T) {
	parallel(t)
	const name, spare, password = "commuter", "commuter-spare", "in-git-4711"
	repo := newRepository(t, map[string]string{"state/a.yaml": "apiVersion: v1\nkind: Namespace\nmetadata: {name: a}\n---\n" +
		"apiVersion: v1\nkind: Secret\nmetadata: {name: db, namespace: a}\nstringData: {password: " + password + "}\n"})
	vera, otto, adam := newMember(t, "vera", "refloat-viewer", "dev"), newMember(t, "otto", "refloat-operator", "sre"), newMember(t, "adam", "refloat-administrator", "sales")
	const access = "  access: [{group: dev, clusterRole: view}, {group: sre, clusterRole: edit, namespaces: [a]}]\n"
	box.must(t, "rebuild", "-f", repo.plan(t, name, access, "state"), "--confirm", name)

	adam.kubeconfig(1, "user adam is in none of the groups that plan commuter gives access to (dev, sre)", name)
	vera.kubeconfig(0, "refloat/default/"+name, name)
	otto.kubeconfig(0, "refloat/default/"+name, name)
	written, _ := os.ReadFile(vera.file())
	identity := []string{"get", "namespace", "kube-system", "-o", "jsonpath={.metadata.uid}"}
	first, yesterday := vera.kubectl(name, true, "", identity...), vera.stored()
	vera.kubectl(name, false, `"system:serviceaccount:kube-system:refloat-user-vera-`, "get", "secret", "db", "-n", "a")
	vera.kubectl(name, true, "condition met", "wait", "namespace/a", "--for", "jsonpath={.status.phase}=Active")
	vera.upgrades("/api/v1/namespaces?watch=true")
	otto.kubectl(name, false, "Forbidden", "get", "configmaps", "-n", "kube-system")
	vera.says(0, "nothing would be lost", "loss", name)
	vera.says(0, "", "verify", name) // the accounts of the users are not extra
	forgeAccess(t, name, vera)
	useRoles(t, name, password, vera, otto, adam)

	otto.says(0, "", "teardown", name, "--confirm", name)
	if out := vera.kubectl(name, false, "cluster commuter is not running. To start it: refloat wake commuter", identity...); strings.Count(out, "is not running") != 1 {
		t.Errorf("the reason is repeated:\n%s", out)
	}
	vera.says(0, "nothing to lose", "loss", name)
	otto.says(0, "", "wake", name)
	second := vera.kubectl(name, true, "", identity...)
	if second == first || string(vera.stored().CA) == string(yesterday.CA) {
		t.Errorf("the rebuild did not give a new cluster with a new CA")
	}

	likewise(t, managementClient(t), name, spare)
	otto.says(0, "", "failover", name, "--to", spare, "--graceful", "--confirm", name)
	if third := vera.kubectl(name, true, "", identity...); third == second {
		t.Errorf("the context still leads to the old cluster")
	}
	if now, _ := os.ReadFile(vera.file()); string(now) != string(written) {
		t.Errorf("the kubeconfig was changed")
	}

	token := kubernetes.NewForConfigOrDie(vera.stored().Config())
	patchSpec(t, name, `{"access":[{"group":"dev","clusterRole":"cluster-admin"}]}`) // only the standby's plan counts there
	vera.kubectl(name, false, "Forbidden", "get", "secret", "db", "-n", "a")
	patchSpec(t, spare, `{"access":[{"group":"sre","clusterRole":"view"}]}`)
	eventually(t, "a token that was issued to lose its role", func(ctx context.Context) (bool, error) {
		_, err := token.CoreV1().Namespaces().List(ctx, metav1.ListOptions{})
		return apierrors.IsForbidden(err), nil
	})
	vera.kubectl(name, false, "user vera is in none of the groups", identity...)
	otto.kubectl(name, true, "", identity...)

	patchSpec(t, spare, `{"access":[{"group":"dev","clusterRole":"view"}]}`)
	drill := await(t, start(t, "drill", spare, "-n", "default", "--keep", "1h"), "the copy", inPhase(v1beta1.PhaseKeep))
	vera.kubeconfig(0, "refloat/default/"+drill.Name, drill.Name)
	vera.kubectl(drill.Name, true, string(drill.Status.Target.KubeSystemUID), identity...)
	otto.says(0, "", "run", "cancel", drill.Name, "--reason", "seen")
	await(t, drill.Name, "the end", finished)
	assertGone(t, drill.Status.Target.Name)
	vera.kubectl(drill.Name, false, "has no running copy", identity...)
	// A teardown refuses an active standby, and a failback would take longer.
	check(t, managementClient(t).Delete(t.Context(), &unstructured.Unstructured{Object: map[string]any{
		"apiVersion": "cluster.x-k8s.io/v1beta2", "kind": "Cluster", "metadata": map[string]any{"namespace": "default", "name": spare},
	}}))
}

// forgeAccess creates a binding that looks like one of refloat kubeconfig, with a role that is not in spec.access.
func forgeAccess(t *testing.T, name string, viewer *member) {
	bindings := kubernetes.NewForConfigOrDie(workload(t, name)).RbacV1().ClusterRoleBindings()
	forged, err := bindings.Create(t.Context(), &rbacv1.ClusterRoleBinding{
		ObjectMeta: metav1.ObjectMeta{Name: "refloat-user-bob.x", Labels: map[string]string{"refloat.dev/access": "true"}},
		RoleRef:    rbacv1.RoleRef{APIGroup: rbacv1.GroupName, Kind: "ClusterRole", Name: "cluster-admin"},
		Subjects:   []rbacv1.Subject{{Kind: "ServiceAccount", Namespace: "kube-system", Name: "refloat-user-bob"}},
	}, metav1.CreateOptions{})
	check(t, err)
	viewer.says(1, forged.Name, "verify", name)
	check(t, bindings.Delete(t.Context(), forged.Name, metav1.DeleteOptions{}))
}

// useRoles runs the commands that messages recommend, with the least role that they are for.
func useRoles(t *testing.T, name, password string, viewer, operator, administrator *member) {
	const changed = "by-hand-0815"
	api := kubernetes.NewForConfigOrDie(operator.stored().Config()).CoreV1()
	patch := []byte(`{"stringData":{"password":"` + changed + `"}}`)
	_, err := api.Secrets("a").Patch(t.Context(), "db", types.MergePatchType, patch, metav1.PatchOptions{})
	check(t, err)
	own := metav1.ObjectMeta{Name: "own"}
	_, err = api.Secrets("a").Create(t.Context(), &corev1.Secret{ObjectMeta: own, StringData: map[string]string{"a": changed}}, metav1.CreateOptions{})
	if _, err2 := api.ConfigMaps("a").Create(t.Context(), &corev1.ConfigMap{ObjectMeta: own}, metav1.CreateOptions{}); err != nil || err2 != nil {
		t.Fatal(err, err2)
	}
	seen := viewer.says(1, `"own"`, "loss", name, "-o", "json") +
		viewer.says(1, "Secret a/db", "verify", name, "--thorough", "-o", "json") +
		viewer.says(1, "~ Secret a/db", "verify", name, "--latest")
	for _, secret := range []string{password, changed} {
		if strings.Contains(seen, secret) || strings.Contains(seen, base64.StdEncoding.EncodeToString([]byte(secret))) {
			t.Errorf("a viewer sees the content of a Secret:\n%s", seen)
		}
	}
	for _, command := range [][]string{{"status"}, {"get", "plans"}, {"get", "budgets"}, {"get", "policies"}, {"get", "points", name}, {"why", name}, {"report", name}, {"plan", name}} {
		viewer.says(0, "", command...)
	}
	viewer.says(0, "can be rebuilt", "check", name, "--now")
	until := time.Now().Add(time.Hour).Format(time.RFC3339)
	patchSpec(t, name, fmt.Sprintf(`{"teardown":{"loss":{"waivers":[{"object":{"namespace":"a"},"reason":"tests","until":%q}]}}}`, until))
	viewer.says(0, "nothing would be lost", "loss", name)

	hub := newSwitchboard(t)
	patchSpec(t, name, fmt.Sprintf(`{"hubs":[{"name":"inventory","type":"Hook","url":%q}]}`, hub.URL))
	viewer.says(1, "needs the role refloat-operator", "cluster", "register", name)
	operator.says(0, "hub inventory: the hook answered", "cluster", "register", name)
	patchSpec(t, name, `{"hubs":null}`)
	administrator.says(0, "follows Git again", "cluster", "release", name)
}
