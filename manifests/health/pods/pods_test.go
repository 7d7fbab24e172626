package pods

import (
	"context"
	"errors"
	"strings"
	"testing"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/yaml"

	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/cluster"
	"github.com/refloat-dev/refloat/manifests/redact"
)

// fake has one pod, its events and its log. Only the Secret db exists.
type fake struct{ pod, events, log string }

func (f fake) Get(_ context.Context, r cluster.Resource, _, name string) (*unstructured.Unstructured, error) {
	switch name {
	case "db":
		return &unstructured.Unstructured{Object: map[string]any{"stringData": map[string]any{"a": "hunter2"}}}, nil
	case "forbidden":
		return nil, errors.New("forbidden")
	}
	return nil, apierrors.NewNotFound(r.GroupResource(), name)
}

func (f fake) ListSome(_ context.Context, r cluster.Resource, _ string, _ metav1.ListOptions) (all []unstructured.Unstructured, err error) {
	list := map[string]string{"pods": "{metadata: {name: p}, " + f.pod + "}", "events": f.events}[r.Resource]
	var items []map[string]any
	err = yaml.Unmarshal([]byte("["+list+"]"), &items)
	for _, item := range items {
		all = append(all, unstructured.Unstructured{Object: item})
	}
	return all, err
}

func (f fake) Log(_ context.Context, _, _ string, o cluster.LogOptions) ([]byte, error) {
	return []byte(f.log[:min(len(f.log), o.Bytes)]), nil
}

func inspect(t *testing.T, f fake, logs Logs) Finding {
	t.Helper()
	known := &redact.Texts{}
	known.Add("From-Git-1")
	pod := &unstructured.Unstructured{Object: map[string]any{"apiVersion": "v1", "kind": "Pod",
		"spec": map[string]any{"containers": []any{map[string]any{"image": "own"}}}}}
	found, err := Inspector{Client: f, Confidential: known}.Inspect(t.Context(), manifests.Object{Unstructured: pod}, logs)
	if err != nil {
		t.Fatal(err)
	}
	return found
}

func status(fields string) string {
	return "status: {containerStatuses: [{name: c, image: 'r/i:1', " + fields + "}]}"
}

func event(reason, message string) string {
	return "{involvedObject: {fieldPath: 'spec.containers{c}'}, reason: " + reason + ", message: '" + message + "'},"
}

const crashed = "restartCount: 4, lastState: {terminated: {exitCode: 3, message: hunter2}}, "

func TestCauses(t *testing.T) {
	waits := func(reason, message string) string {
		return status("state: {waiting: {reason: " + reason + ", message: '" + message + "'}}")
	}
	const (
		running = "state: {running: {}}"
		backOff = `Back-off pulling image "r/i:1"`
		secret  = "spec: {volumes: [{name: v, secret: {secretName: db}}]}, "
	)
	for name, tt := range map[string]struct {
		pod, events string
		cause       Cause
		why         string
	}{
		"ready":      {"status: {conditions: [{type: Ready, status: 'True'}]}", "", "", ""},
		"succeeded":  {"status: {phase: Succeeded}", "", "", ""},
		"new":        {waits("ContainerCreating", ""), event("Pulling", "") + event("Pulled", ""), Starting, "no reason reported"},
		"pull hangs": {waits("ContainerCreating", ""), event("Pulling", ""), Starting, "container c waits for the pull of image r/i:1"},
		"no volume":  {waits("ContainerCreating", ""), "{type: Warning, reason: FailedMount, message: no claim}", Starting, "FailedMount: no claim"},
		// Kubernetes 1.37.3 gives a pod whose ResourceClaimTemplate is missing no condition.
		"no device":  {"status: {phase: Pending}", "{type: Warning, reason: FailedResourceClaimCreation, message: no template}", Starting, "FailedResourceClaimCreation: no template"},
		"crash loop": {status(crashed + "state: {waiting: {reason: CrashLoopBackOff}}"), "", Crash, "container c ended with exit code 3 (4 restarts)"},
		"between crashes": {status(crashed + running), event("Unhealthy", "Startup probe failed: refused"), Crash,
			"container c ended with exit code 3 (4 restarts)"},
		"node agent": {"spec: {hostNetwork: true}, " + status(crashed+running), "", NodeAgentCrash, "container c ended with exit code 3 (4 restarts)"},
		"memory":     {status("state: {terminated: {exitCode: 137, reason: OOMKilled}}"), "", Crash, "container c ran out of memory (OOMKilled)"},
		"no program": {secret + status("state: {terminated: {exitCode: 128, reason: StartError, message: bad hunter2}}"), "", Crash, "container c cannot start: bad ***"},
		"init": {"status: {initContainerStatuses: [{name: a, state: {terminated: {exitCode: 0}}}, {name: b, state: {terminated: {exitCode: 1}}}]}", "", Crash,
			"init container b ended with exit code 1"},
		"readiness": {secret + status(running), event("Unhealthy", "Readiness probe failed: got hunter2"), Probe, "container c is not ready: readiness probe failed: got ***"},
		"startup": {status(crashed + running), event("Unhealthy", "Startup probe failed: refused") + event("Killing", "Container c failed startup probe, will be restarted"), Probe,
			"container c was stopped because its startup probe failed (4 restarts): refused"},
		"liveness, no restart": {status("state: {terminated: {exitCode: 2}}"), event("Unhealthy", "Liveness probe failed: 404") + event("Killing", "Stopping container c"), Probe,
			"container c was stopped because its liveness probe failed: 404"},
		"deadline":   {status("state: {terminated: {exitCode: 143}}"), event("Killing", "Stopping container c"), Evicted, "container c was stopped"},
		"config":     {waits("CreateContainerConfigError", "no key From-Git-1"), "", NotStarted, "container c waits: CreateContainerConfigError: no key ***"},
		"never pull": {waits("ErrImageNeverPull", ""), "", ImageNotOnNode, "container c waits: ErrImageNeverPull"},
		"image name": {waits("InvalidImageName", ""), "", ImageInvalid, "container c waits: InvalidImageName"},
		"no image":   {waits("ErrImagePull", `code = NotFound desc = resolve "r/i:1": r/i:1: not found`), "", ImageNotFound, "container c cannot pull image r/i:1: r/i:1: not found"},
		"no registry": {waits("ImagePullBackOff", backOff+`: ErrImagePull: Head "https://r": no such host`), "", ImageNotPulled,
			"container c cannot pull image r/i:1: no such host"},
		"other platform": {waits("ErrImagePull", `code = NotFound desc = unpack "r/i:1": no match for platform in manifest: not found`), "", ImageNotPulled,
			"container c cannot pull image r/i:1: no match for platform in manifest: not found"},
		"older kubelet": {waits("ImagePullBackOff", backOff), event("Failed", `Failed to pull image "r/i:1": manifest unknown`), ImageNotFound,
			"container c cannot pull image r/i:1: manifest unknown"},
		"reason unknown": {waits("ImagePullBackOff", backOff), "", Starting, "container c cannot pull image r/i:1"},
		"throttled":      {waits("ErrImagePull", "pull QPS exceeded"), "", Starting, "container c cannot pull image r/i:1: pull QPS exceeded"},
		"evicted":        {"status: {phase: Failed, reason: Evicted, message: low on ephemeral-storage}", "", Evicted, "Evicted: low on ephemeral-storage"},
		"no node":        {"status: {conditions: [{type: PodScheduled, status: 'False', message: 0/1 nodes}]}", "", Unschedulable, "not scheduled: 0/1 nodes"},
	} {
		got := inspect(t, fake{pod: tt.pod, events: tt.events, log: "a"}, NoLog)
		if got.Cause != tt.cause || strings.TrimPrefix(got.Why, "pod p: ") != tt.why || got.Log != "" || (len(got.Unpulled) > 0) != (tt.cause == ImageNotPulled) {
			t.Errorf("%s: %+v", name, got)
		}
	}
}

func TestOwnImage(t *testing.T) {
	for image, want := range map[string]bool{"own": true, "earlier": false} {
		pod := "spec: {containers: [{name: c, image: " + image + "}, {name: d, image: own}]}, " + status("state: {waiting: {reason: InvalidImageName}}")
		if got := inspect(t, fake{pod: pod}, NoLog); got.OwnImage != want {
			t.Errorf("%s: %+v", image, got)
		}
	}
}

func TestLogOfProblem(t *testing.T) {
	for before, want := range map[string]bool{"": false, crashed: true} {
		if got := inspect(t, fake{pod: status(before + "state: {running: {}}"), log: "a"}, LogOfProblem); (got.Log != "") != want {
			t.Errorf("%+v", got)
		}
	}
}

func TestLogs(t *testing.T) {
	const shown, hidden = "its log ends with: ", "its output is not shown, because "
	from := func(ref string) string { return "containers: [{envFrom: [{secretRef: {" + ref + "}}]}]" }
	for name, tt := range map[string]struct{ spec, log, want string }{
		"empty":             {"", "", "its log is empty"},
		"secrets":           {from("name: db"), "a hunter2\n\nb From-Git-1\n", shown + "a *** | b ***"},
		"literal password":  {"containers: [{env: [{name: DB_PASSWORD, value: Literal-1}]}]", "Literal-1", shown + "***"},
		"literal URL":       {"containers: [{env: [{name: DB, value: 'pg://a:Literal-1@db'}]}]", "Literal-1", shown + "***"},
		"literal argument":  {"containers: [{args: [--password, Literal-1]}]", "Literal-1", shown + "***"},
		"optional, absent":  {from("name: absent, optional: true"), "a", shown + "a"},
		"absent":            {from("name: absent"), "a", hidden + "its Secret absent cannot be read"},
		"optional, refused": {from("name: forbidden, optional: true"), "a", hidden + "its Secret forbidden cannot be read"},
		"confidential":      {"containers: [{args: [-x=From-Git-1]}]", "a", hidden + "its manifest contains a confidential value"},
		"secret store":      {"volumes: [{name: v, csi: {driver: secrets-store.csi.k8s.io}}]", "a", hidden + "volume v has secrets that Refloat cannot read"},
		"many lines":        {"", "first\n" + strings.Repeat("a\n", 10), shown + strings.Repeat("a | ", 9) + "a"},
		"cut in a secret":   {from("name: db"), "a\n" + strings.Repeat(" ", maxReadBytes-8) + "hunter2", shown + "a | …"},
		"shortened in one":  {from("name: db"), strings.Repeat(".", 294) + "hunter2", shown + strings.Repeat(".", 294) + "***"},
	} {
		if got := inspect(t, fake{pod: "spec: {" + tt.spec + "}, " + status(crashed+"state: {running: {}}"), log: tt.log}, AnyLog); got.Log != tt.want || got.OutputShown == strings.HasPrefix(tt.want, hidden) {
			t.Errorf("%s: %+v", name, got)
		}
	}
	probe := fake{pod: "spec: {" + from("name: absent") + "}, " + status("state: {running: {}}"), events: event("Unhealthy", "Readiness probe failed: hunter2")}
	if got := inspect(t, probe, NoLog).After(""); strings.Contains(got, "hunter2") {
		t.Errorf("the output of a probe is shown without its Secret: %s", got)
	}
}
