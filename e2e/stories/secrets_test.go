//go:build e2e

package stories

import (
	"bytes"
	"encoding/base64"
	"encoding/json"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/dynamic"
	"k8s.io/client-go/kubernetes"
)

// canaries are unique values for every place from which a run reads secrets.
var canaries = map[string]string{
	"bootstrap": "canary-in-a-bootstrap-secret",
	"state":     "canary-in-the-state",
	"refused":   "canary-in-a-refused-secret",
	"changed":   "canary-set-by-hand",
}

var secretWithCanary = "apiVersion: v1\nkind: Secret\nmetadata: {name: inner, namespace: secrets}\nstringData: {key: " + canaries["state"] + "}\n"

func createBootstrapSecret(t *testing.T) {
	t.Helper()
	applyByHand(t, "kubectl", "{apiVersion: v1, kind: Secret, metadata: {name: bootstrap}, stringData: {key: "+canaries["bootstrap"]+"}}", "")
}

// secretsStaySecret searches for the canaries in everything that runs and commands write.
func secretsStaySecret(t *testing.T, s *story) {
	name, repo := s.name, s.repo

	// The bootstrap Secret exists in the new cluster. A changed Secret is reported without its values.
	inner := kubernetes.NewForConfigOrDie(workload(t, name)).CoreV1().Secrets("secrets")
	if got, err := inner.Get(t.Context(), "bootstrap", metav1.GetOptions{}); err != nil || string(got.Data["key"]) != canaries["bootstrap"] {
		t.Errorf("the bootstrap Secret in the new cluster: %v", err)
	}
	setValue := func(value string) {
		_, err := inner.Patch(t.Context(), "inner", types.MergePatchType, []byte(`{"stringData":{"key":"`+value+`"}}`), metav1.PatchOptions{})
		check(t, err)
	}
	setValue(canaries["changed"])
	verified := box.run(t, "verify", name, "-n", "default")
	if verified.code != 1 || !strings.Contains(verified.stdout, "Secret secrets/inner") {
		t.Errorf("verify of a changed Secret: exit code %d\n%s", verified.code, verified.stdout)
	}

	// The error of the API server contains the object.
	repo.commit(t, map[string]string{"secrets/b.yaml": "apiVersion: v1\nkind: Secret\nmetadata: {name: refused, namespace: secrets}\ntype: kubernetes.io/dockerconfigjson\nstringData: {.dockerconfigjson: " + canaries["refused"] + "}\n"})
	refused := box.run(t, "drill", name, "-n", "default")
	if refused.code != 1 || !strings.Contains(refused.stderr, "Secret secrets/refused") {
		t.Errorf("a drill with a Secret that is refused: exit code %d\n%s", refused.code, refused.stderr)
	}

	// Losses are named without their values.
	repo.git(t, "rm", "--quiet", "secrets/b.yaml")
	repo.commit(t, nil)
	lost := box.run(t, "loss", name, "-n", "default")
	kept := box.run(t, "teardown", name, "-n", "default", "--confirm", name)
	for _, r := range []result{lost, kept} {
		if r.code != 1 || !strings.Contains(r.stdout+r.stderr, "Secret secrets/inner") {
			t.Errorf("a Secret that would be lost: exit code %d\n%s%s", r.code, r.stdout, r.stderr)
		}
	}

	written := everythingWritten(t, name)
	written["output"] = []byte(s.first.stdout + s.first.stderr + verified.stdout + verified.stderr + refused.stdout + refused.stderr +
		lost.stdout + lost.stderr + kept.stdout + kept.stderr)
	for place, data := range written {
		for what, canary := range canaries {
			for _, form := range []string{canary, base64.StdEncoding.EncodeToString([]byte(canary))} {
				if bytes.Contains(data, []byte(form)) {
					t.Errorf("%s holds the value of the %s Secret", place, what)
				}
			}
		}
	}
	setValue(canaries["state"])
}

// everythingWritten returns the logs of the sandbox, the objects that runs write on the management
// cluster, and the reports of a plan's runs.
func everythingWritten(t *testing.T, plan string) map[string][]byte {
	t.Helper()
	written := map[string][]byte{}
	err := filepath.WalkDir(box.dir, func(path string, d fs.DirEntry, err error) error {
		if err != nil || d.IsDir() || !strings.Contains(filepath.Base(path), ".log") {
			return nil //nolint:nilerr // files of clusters come and go
		}
		if data, err := os.ReadFile(path); err == nil {
			written[path] = data
		}
		return nil
	})
	if err != nil || len(written) == 0 {
		t.Fatalf("logs of the sandbox: %d, %v", len(written), err)
	}
	client, err := dynamic.NewForConfig(box.management(t))
	if err != nil {
		t.Fatal(err)
	}
	for _, resource := range []schema.GroupVersionResource{
		{Group: "refloat.dev", Version: "v1beta1", Resource: "recoveryruns"},
		{Group: "refloat.dev", Version: "v1beta1", Resource: "recoveryplans"},
		{Version: "v1", Resource: "configmaps"},
		{Group: "events.k8s.io", Version: "v1", Resource: "events"},
		clusters,
	} {
		list, err := client.Resource(resource).List(t.Context(), metav1.ListOptions{})
		if err != nil || len(list.Items) == 0 && resource != clusters {
			t.Fatalf("list %s: %d, %v", resource.Resource, len(list.Items), err)
		}
		data, err := json.Marshal(list)
		if err != nil {
			t.Fatal(err)
		}
		written[resource.Resource] = data
	}
	// Stored reports are compressed, so use the output of the command.
	runs := box.must(t, "get", "runs", "-n", "default", "-o", "json")
	var parsed struct {
		Items []struct {
			Metadata struct {
				Name string `json:"name"`
			} `json:"metadata"`
		} `json:"items"`
	}
	if err := json.Unmarshal([]byte(runs.stdout), &parsed); err != nil {
		t.Fatal(err)
	}
	for _, run := range parsed.Items {
		if !strings.HasPrefix(run.Metadata.Name, plan+"-") {
			continue
		}
		for _, form := range []string{"json", "text", "html", "markdown", "junit"} {
			written[form+" report of "+run.Metadata.Name] = []byte(box.must(t, "report", run.Metadata.Name, "-n", "default", "-v", "-o", form).stdout)
		}
	}
	return written
}
