//go:build e2e

package apply_test

import (
	"context"
	"errors"
	"net/http"
	"path"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/util/wait"
	"k8s.io/client-go/rest"

	"github.com/refloat-dev/refloat/e2e/support/testenv"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/apply"
	"github.com/refloat-dev/refloat/manifests/health"
)

var jobs = schema.GroupVersionResource{Group: "batch", Version: "v1", Resource: "jobs"}

// migration returns a Job with a generateName.
func migration(namespace string, spec map[string]any) manifests.Object {
	pod := map[string]any{"restartPolicy": "Never", "containers": []any{map[string]any{"name": "main", "image": "registry.example/migrate:1"}}}
	all := map[string]any{"template": map[string]any{"spec": pod}}
	for k, v := range spec {
		all[k] = v
	}
	return testenv.Object(map[string]any{"apiVersion": "batch/v1", "kind": "Job",
		"metadata": map[string]any{"namespace": namespace, "generateName": "migrate-"}, "spec": all})
}

func hooked(namespace string) []manifests.Object {
	return []manifests.Object{testenv.Namespace(namespace),
		ruled(migration(namespace, nil), manifests.Rules{Phase: manifests.PhaseBefore, Hook: &manifests.Hook{DeleteSucceeded: true}}),
		ruled(testenv.ConfigMap(namespace, "main", "x"), manifests.Rules{})}
}

func jobWrites(t *testing.T, namespace string) int {
	t.Helper()
	n := 0
	for _, k := range writes(t, "jobs "+namespace+"/migrate-") {
		n += k
	}
	return n
}

func jobsIn(t *testing.T, namespace string) int {
	t.Helper()
	list, err := client(t).Resource(jobs).Namespace(namespace).List(t.Context(), metav1.ListOptions{})
	if err != nil {
		t.Fatal(err)
	}
	n := 0
	for _, j := range list.Items {
		if j.GetDeletionTimestamp() == nil {
			n++
		}
	}
	return n
}

// A hook runs, is deleted, and is not run again by the next process.
func TestHooksRunOnce(t *testing.T) {
	for round, adopted := range []bool{false, true} {
		r, err := apply.Run(t.Context(), build(t, hooked("hooks")), options())
		if err != nil {
			t.Fatal(err)
		}
		for _, o := range r.Objects {
			if o.Status != health.Healthy || o.Adopted != adopted {
				t.Errorf("round %d: %+v", round, o)
			}
		}
		if n := jobsIn(t, "hooks"); n != 0 {
			t.Errorf("round %d: %d Jobs are left", round, n)
		}
	}
	if n := jobWrites(t, "hooks"); n != 1 {
		t.Errorf("the Job was written %d times", n)
	}
}

// meddling is the configuration of a client that deletes the ConfigMap helped/settings before
// it writes a Job. It adds the resources that the run deletes to removed.
func meddling(t *testing.T, removed *[]string) *rest.Config {
	var mu sync.Mutex
	config := rest.CopyConfig(plane.Config)
	config.Wrap(func(next http.RoundTripper) http.RoundTripper {
		return roundTripper(func(r *http.Request) (*http.Response, error) {
			resource := path.Base(path.Dir(r.URL.Path))
			switch {
			case r.Method == http.MethodDelete:
				mu.Lock()
				defer mu.Unlock()
				*removed = append(*removed, resource)
			case r.Method == http.MethodPatch && resource == "jobs":
				err := client(t).Resource(configMaps).Namespace("helped").Delete(r.Context(), "settings", metav1.DeleteOptions{})
				if err != nil && !apierrors.IsNotFound(err) {
					t.Error(err)
				}
			}
			return next.RoundTrip(r)
		})
	})
	return config
}

// An object that a Job needs, such as its ServiceAccount, stays until the Job is done, and is
// created again for the Job of a later commit. It is not an error if another client deletes it
// earlier.
func TestHookHelpersAreDeletedLast(t *testing.T) {
	helper := func(object manifests.Object) manifests.Object {
		return ruled(object, manifests.Rules{Phase: manifests.PhaseBefore, Hook: &manifests.Hook{DeleteSucceeded: true}})
	}
	account := testenv.Object(map[string]any{"apiVersion": "v1", "kind": "ServiceAccount", "metadata": map[string]any{"namespace": "helped", "name": "robot"}})
	for _, parallelism := range []int64{1, 2} {
		job := migration("helped", map[string]any{"parallelism": parallelism})
		if err := unstructured.SetNestedField(job.Object, "robot", "spec", "template", "spec", "serviceAccountName"); err != nil {
			t.Fatal(err)
		}
		var removed []string
		o := options()
		o.Config = meddling(t, &removed)
		objects := []manifests.Object{testenv.Namespace("helped"), helper(account), helper(testenv.ConfigMap("helped", "settings", "x")),
			ruled(job, manifests.Rules{Phase: manifests.PhaseBefore, Wave: 1, Hook: &manifests.Hook{DeleteSucceeded: true}})}
		if _, err := apply.Run(t.Context(), build(t, objects), o); err != nil {
			t.Fatal(err)
		}
		if len(removed) != 3 || removed[0] != "jobs" || !slices.Contains(removed, "serviceaccounts") {
			t.Errorf("removed %v, want the Job before its helpers", removed)
		}
	}
}

// The hook runs only once, wherever the first process is interrupted.
func TestHooksSurviveAKill(t *testing.T) {
	isRecord := func(r *http.Request) bool { return strings.HasSuffix(r.URL.Path, "/configmaps/refloat-hooks") }
	cuts := map[string]func(r *http.Request) (before, after bool){
		"before it is recorded": func(r *http.Request) (bool, bool) { return isRecord(r) && r.Method == http.MethodPatch, false },
		"after it was recorded": func(r *http.Request) (bool, bool) { return false, isRecord(r) && r.Method == http.MethodPatch },
		"after it was removed":  func(r *http.Request) (bool, bool) { return false, r.Method == http.MethodDelete },
		"after it was written": func(r *http.Request) (bool, bool) {
			return false, r.Method == http.MethodPatch && strings.Contains(r.URL.Path, "/jobs/")
		},
	}
	for name, cut := range cuts {
		t.Run(name, func(t *testing.T) {
			namespace := "kill-" + strings.ReplaceAll(name, " ", "-")
			ctx, cancel := context.WithCancel(t.Context())
			defer cancel()
			o := options()
			o.Config = rest.CopyConfig(plane.Config)
			o.Config.Wrap(func(next http.RoundTripper) http.RoundTripper {
				return roundTripper(func(r *http.Request) (*http.Response, error) {
					before, after := cut(r)
					if before {
						cancel()
						return nil, context.Canceled
					}
					response, err := next.RoundTrip(r)
					if after {
						cancel()
					}
					return response, err
				})
			})
			// The removal is the last request, so the run can still succeed after it.
			if _, err := apply.Run(ctx, build(t, hooked(namespace)), o); err != nil && !errors.Is(err, context.Canceled) {
				t.Fatal(err)
			}
			if ctx.Err() == nil {
				t.Fatal("the run was not interrupted")
			}
			if _, err := apply.Run(t.Context(), build(t, hooked(namespace)), options()); err != nil {
				t.Fatal(err)
			}
			if n := jobWrites(t, namespace); n != 1 {
				t.Errorf("the Job was written %d times", n)
			}
			if n := jobsIn(t, namespace); n != 0 {
				t.Errorf("%d Jobs are left", n)
			}
		})
	}
}

// A Job with a TTL counts as done after it was seen as complete, even if the next process does
// not find it.
func TestJobWithATimeToLive(t *testing.T) {
	job := migration("ttl", map[string]any{"ttlSecondsAfterFinished": int64(0)})
	job.SetGenerateName("")
	job.SetName("migrate-ttl")
	objects := []manifests.Object{testenv.Namespace("ttl"), ruled(job, manifests.Rules{}), ruled(testenv.ConfigMap("ttl", "later", "x"), manifests.Rules{Wave: 1})}
	for round := range 2 {
		r, err := apply.Run(t.Context(), build(t, objects), options())
		if err != nil {
			t.Fatal(err)
		}
		if got := resultsByName(r)["migrate-ttl"]; got.Status != health.Healthy || got.Adopted != (round == 1) {
			t.Errorf("round %d: %+v", round, got)
		}
		err = wait.PollUntilContextTimeout(t.Context(), 50*time.Millisecond, testenv.Timeout, true, func(ctx context.Context) (bool, error) {
			_, err := client(t).Resource(jobs).Namespace("ttl").Get(ctx, "migrate-ttl", metav1.GetOptions{})
			return apierrors.IsNotFound(err), nil
		})
		if err != nil {
			t.Fatal(err)
		}
	}
	if n := jobWrites(t, "ttl"); n != 1 {
		t.Errorf("the Job was written %d times", n)
	}
}

func TestAFailedHookIsRemovedAndEndsTheRun(t *testing.T) {
	job := migration("failing", map[string]any{"backoffLimit": int64(0), "activeDeadlineSeconds": int64(1)})
	job = unschedulable(t, job)
	objects := []manifests.Object{testenv.Namespace("failing"),
		ruled(job, manifests.Rules{Phase: manifests.PhaseBefore, Hook: &manifests.Hook{DeleteFailed: true}}),
		ruled(testenv.ConfigMap("failing", "main", "x"), manifests.Rules{})}
	_, err := apply.Run(t.Context(), build(t, objects), options())
	var failed *apply.Error
	if !errors.As(err, &failed) || len(failed.Failed) != 1 || failed.Skipped != 1 || !strings.Contains(err.Error(), "DeadlineExceeded") {
		t.Errorf("error %v", err)
	}
	if n := jobsIn(t, "failing"); n != 0 {
		t.Errorf("%d Jobs are left", n)
	}
}

// setContainers sets the status of all pods in a namespace, like a kubelet.
func setContainers(t *testing.T, namespace string, waiting map[string]any) {
	t.Helper()
	c := client(t).Resource(schema.GroupVersionResource{Version: "v1", Resource: "pods"}).Namespace(namespace)
	err := wait.PollUntilContextTimeout(t.Context(), 50*time.Millisecond, testenv.Timeout, true, func(ctx context.Context) (bool, error) {
		list, err := c.List(ctx, metav1.ListOptions{})
		if err != nil || len(list.Items) == 0 {
			return false, nil
		}
		for _, p := range list.Items {
			status := map[string]any{"name": "main", "image": "x", "imageID": "", "ready": false, "restartCount": int64(7),
				"state":     map[string]any{"waiting": waiting},
				"lastState": map[string]any{"terminated": map[string]any{"exitCode": int64(3), "message": "hunter2"}}}
			if err := unstructured.SetNestedSlice(p.Object, []any{status}, "status", "containerStatuses"); err != nil {
				return false, err
			}
			if _, err := c.UpdateStatus(ctx, &p, metav1.UpdateOptions{}); err != nil {
				return false, nil
			}
		}
		return true, nil
	})
	if err != nil {
		t.Error(err)
	}
}

// The message about a failed workload contains the reason from its pods.
func TestFailedWorkloadReportsItsPods(t *testing.T) {
	tests := map[string]struct {
		timeout time.Duration
		waiting map[string]any
		want    []string
	}{
		"crashing": {6 * time.Second, map[string]any{"reason": "CrashLoopBackOff", "message": "back-off 5m0s"},
			[]string{"not healthy within 6s", "pod web-", "container main ended with exit code 3 (7 restarts)"}},
		"hopeless": {20 * time.Second, map[string]any{"reason": "InvalidImageName", "message": "no such form"},
			[]string{"waiting does not help", "container main waits: InvalidImageName: no such form"}},
	}
	for name, tt := range tests {
		t.Run(name, func(t *testing.T) {
			web := unschedulable(t, testenv.Deployment("pods-"+name, "web", 1))
			// The time limit starts with the answer to the Deployment's write, which waits for the pod's status.
			o, writes := options(), 0
			o.Config = wrapped(func() {
				if writes++; writes == 2 {
					setContainers(t, "pods-"+name, tt.waiting)
				}
			})
			graph := build(t, []manifests.Object{testenv.Namespace("pods-" + name), ruled(web, manifests.Rules{Timeout: tt.timeout})})
			_, err := apply.Run(t.Context(), graph, o)
			if name == "hopeless" { // the pods of an adopted workload are checked too
				if _, err := apply.Run(t.Context(), graph, options()); err == nil || !strings.Contains(err.Error(), tt.want[0]) {
					t.Errorf("adopted: error %v, want %q", err, tt.want[0])
				}
			}
			for _, part := range tt.want {
				if err == nil || !strings.Contains(err.Error(), part) || strings.Contains(err.Error(), "hunter2") {
					t.Errorf("error %v, want %q", err, part)
				}
			}
		})
	}
}
