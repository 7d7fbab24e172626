package drain

import (
	"context"
	"errors"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	dynamicfake "k8s.io/client-go/dynamic/fake"
	"k8s.io/client-go/kubernetes/fake"
	clienttesting "k8s.io/client-go/testing"

	"github.com/refloat-dev/refloat/api/keys"
)

// cluster returns a client for a cluster with the given objects. No controllers run in it.
func cluster(objects ...runtime.Object) (Client, *fake.Clientset) {
	kube := fake.NewClientset(objects...)
	kube.PrependReactor("create", "persistentvolumeclaims", func(clienttesting.Action) (bool, runtime.Object, error) {
		return true, nil, errors.New("Refloat is about to delete this cluster")
	})
	return Client{Kubernetes: kube, Dynamic: dynamicfake.NewSimpleDynamicClientWithCustomListKinds(runtime.NewScheme(),
		map[schema.GroupVersionResource]string{gateways: "GatewayList"})}, kube
}

func quietly(newest time.Time) Options {
	return Options{Newest: newest, Guard: func(context.Context) error { return nil }, Progress: func(_, _ string) {}}
}

// TestDrainReleases runs a complete drain, with simulated workload controllers.
func TestDrainReleases(t *testing.T) { synctest.Test(t, drainReleases) }

func drainReleases(t *testing.T) {
	controller, web := deployment(about("f", "kustomize-controller", flux), 2, 2), service(about("a", "web"), lb)
	web.Status.LoadBalancer.Ingress = []corev1.LoadBalancerIngress{{IP: "192.0.2.1"}}
	kept := volume("w", "a/y", retain)
	c, kube := cluster(&controller, &web, &kept)
	var order []string
	kube.PrependReactor("*", "*", func(a clienttesting.Action) (bool, runtime.Object, error) {
		switch a.GetVerb() {
		case "patch", "delete":
			order = append(order, a.GetVerb()+" "+a.GetResource().Resource)
		}
		if a.Matches("patch", "deployments") { // the pods end at once
			stopped := deployment(about("f", "kustomize-controller", flux), 0, 0)
			stopped.Annotations = map[string]string{keys.AnnotationReplicasBeforeTeardown: "2"}
			return true, &stopped, kube.Tracker().Update(appsv1.SchemeGroupVersion.WithResource("deployments"), &stopped, "f")
		}
		return false, nil, nil
	})
	found, err := c.Survey(t.Context(), Mandate{})
	if err != nil || !found.Needed || !found.Newest.Equal(t0) || len(found.Ledger) != 2 || len(order) != 0 {
		t.Fatalf("%+v, %v, wrote %v", found, err, order)
	}
	out, err := c.Drain(t.Context(), quietly(found.Newest))
	if err != nil || !out.Complete || len(out.Left) != 1 || out.Left[0].ID != "csi.example.com vol-w" {
		t.Errorf("%+v, %v", out, err)
	}
	want := []string{"patch deployments", "patch validatingadmissionpolicies", "patch validatingadmissionpolicybindings", "delete services"}
	if !slices.Equal(order, want) {
		t.Errorf("order %v", order)
	}
	if err := c.Resume(t.Context()); err != nil {
		t.Error(err)
	}
	want = append(want, "delete validatingadmissionpolicybindings", "delete validatingadmissionpolicies", "patch deployments")
	if !slices.Equal(order, want) {
		t.Errorf("order %v", order)
	}
}

// TestOnlyGitOps checks that the step before a last backup stops Flux, and releases nothing.
func TestOnlyGitOps(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		controller, web := deployment(about("f", "kustomize-controller", flux), 2, 2), service(about("a", "web"), lb)
		c, kube := cluster(&controller, &web)
		kube.PrependReactor("patch", "deployments", func(clienttesting.Action) (bool, runtime.Object, error) {
			stopped := deployment(about("f", "kustomize-controller", flux), 0, 0)
			return true, &stopped, kube.Tracker().Update(appsv1.SchemeGroupVersion.WithResource("deployments"), &stopped, "f")
		})
		o := quietly(t0)
		o.OnlyGitOps = true
		if out, err := c.Drain(t.Context(), o); err != nil || !out.Complete {
			t.Errorf("%+v, %v", out, err)
		}
		writes := slices.DeleteFunc(kube.Actions(), func(a clienttesting.Action) bool { return a.GetVerb() != "patch" && a.GetVerb() != "delete" })
		if len(writes) != 1 || !writes[0].Matches("patch", "deployments") {
			t.Errorf("wrote %v", writes)
		}
	})
}

// TestResumeReportsInvalidReplicas checks that an annotation with an invalid number of replicas
// is reported and kept.
func TestResumeReportsInvalidReplicas(t *testing.T) {
	marked := func(name, before string, replicas int32) *appsv1.Deployment {
		d := deployment(about("f", name), replicas, replicas)
		d.Annotations = map[string]string{keys.AnnotationReplicasBeforeTeardown: before}
		return &d
	}
	c, kube := cluster(marked("edited", "many", 0), marked("none", "0", 0), marked("runs", "many", 1), marked("stopped", "2", 0))
	var scaled []string
	kube.PrependReactor("patch", "deployments", func(a clienttesting.Action) (bool, runtime.Object, error) {
		patch := a.(clienttesting.PatchAction)
		scaled = append(scaled, patch.GetName())
		return true, &appsv1.Deployment{}, nil
	})
	err := c.Resume(t.Context())
	if err == nil || !strings.Contains(err.Error(), "Deployment f/edited") || !strings.Contains(err.Error(), "Deployment f/none") {
		t.Errorf("%v", err)
	}
	if slices.Sort(scaled); !slices.Equal(scaled, []string{"runs", "stopped"}) {
		t.Errorf("scaled %v", scaled)
	}
}

func TestNothingToDrain(t *testing.T) {
	controller := deployment(about("f", "kustomize-controller", flux), 1, 1)
	c, _ := cluster(&controller)
	if found, err := c.Survey(t.Context(), Mandate{}); err != nil || found.Needed {
		t.Errorf("Flux alone holds nothing outside: %+v, %v", found, err)
	}
}

// TestDrainEnds checks that a drain ends although the finalizer of one Service is never removed and
// the deletion of another one is refused.
func TestDrainEnds(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		stuck, refused := service(about("a", "stuck", going), lb), service(about("a", "refused"), lb)
		stuck.Finalizers = []string{"service.kubernetes.io/load-balancer-cleanup"}
		stuck.Status.LoadBalancer.Ingress = []corev1.LoadBalancerIngress{{IP: "192.0.2.1"}}
		c, kube := cluster(&stuck, &refused)
		deletions := 0
		kube.PrependReactor("delete", "services", func(clienttesting.Action) (bool, runtime.Object, error) {
			deletions++
			return true, nil, apierrors.NewForbidden(schema.GroupResource{Resource: "services"}, "refused", errors.New("canary"))
		})
		reported := ""
		o := quietly(t0)
		o.Progress = func(reason, waiting string) { reported = reason + ": " + waiting }
		ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
		defer cancel()
		out, err := c.Drain(ctx, o)
		want := "Service a/refused to be released, Service a/stuck to be released"
		if err != nil || out.Complete || out.Waiting != want || reported != "Releasing: "+want {
			t.Errorf("%+v, %v, told %q", out, err, reported)
		}
		if len(out.Left) != 2 || out.Left[0].ID != "192.0.2.1" || len(out.Refused) != 1 || out.Refused[0] != "Service a/refused: Forbidden" {
			t.Errorf("left %+v, refused %v", out.Left, out.Refused)
		}
		if deletions < 2 || deletions > 7 {
			t.Errorf("%d attempts in a minute", deletions)
		}
	})
}

// TestLostAnswerIsNoRefusal checks that an object that is gone does not count as refused, although the
// answer to its deletion was lost.
func TestLostAnswerIsNoRefusal(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := service(about("a", "s"), lb)
		c, kube := cluster(&s)
		kube.PrependReactor("delete", "services", func(clienttesting.Action) (bool, runtime.Object, error) {
			return true, nil, errors.Join(errors.New("EOF"), kube.Tracker().Delete(corev1.SchemeGroupVersion.WithResource("services"), "a", "s"))
		})
		ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
		defer cancel()
		if out, err := c.Drain(ctx, quietly(t0)); err != nil || !out.Complete || len(out.Refused) > 0 {
			t.Errorf("%+v, %v", out, err)
		}
	})
}

// TestStuckAddressDoesNotBlockVolumes checks that claims are deleted although a Service is never
// released, because each step only has its share of the time.
func TestStuckAddressDoesNotBlockVolumes(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		stuck, data, disk := service(about("a", "stuck", going), lb), claim(about("a", "data")), volume("v", "a/data", del)
		stuck.Finalizers = []string{"service.kubernetes.io/load-balancer-cleanup"}
		c, kube := cluster(&stuck, &data, &disk)
		began, after := time.Now(), time.Duration(0)
		kube.PrependReactor("delete", "persistentvolumeclaims", func(clienttesting.Action) (bool, runtime.Object, error) {
			after = time.Since(began)
			return false, nil, kube.Tracker().Delete(corev1.SchemeGroupVersion.WithResource("persistentvolumes"), "", "v")
		})
		o := quietly(t0)
		o.Limit = 3 * time.Minute
		ctx, cancel := context.WithTimeout(t.Context(), o.Limit)
		defer cancel()
		out, err := c.Drain(ctx, o)
		if err != nil || out.Complete || out.Waiting != "Service a/stuck to be released" || len(out.Left) != 1 {
			t.Errorf("%+v, %v", out, err)
		}
		if share := o.Limit * time.Duration(shares[1]) / 100; after < share || after > share+lookAgain {
			t.Errorf("the claim was deleted after %s, want %s", after, share)
		}
	})
}

func TestLate(t *testing.T) {
	for _, test := range []struct {
		limit, left time.Duration
		want        int
	}{
		{100 * time.Second, 100 * time.Second, 0}, {100 * time.Second, 81 * time.Second, 0}, {100 * time.Second, 80 * time.Second, 1}, {100 * time.Second, 55 * time.Second, 2},
		{100 * time.Second, 20 * time.Second, 3}, {100 * time.Second, time.Second, 4}, {100 * time.Second, -time.Hour, 4}, {100 * time.Second, time.Hour, 0}, {0, time.Minute, 0},
	} {
		if got := late(test.limit, test.left); got != test.want {
			t.Errorf("%s of %s left: %d steps had their time, want %d", test.left, test.limit, got, test.want)
		}
	}
}

// TestSilentCluster checks that a cluster that does not answer is reported as unreadable, not as empty.
func TestSilentCluster(t *testing.T) {
	c, kube := cluster()
	ctx, cancel := context.WithDeadline(t.Context(), time.Now().Add(-time.Second))
	defer cancel()
	kube.PrependReactor("list", "*", func(clienttesting.Action) (bool, runtime.Object, error) { return true, nil, ctx.Err() })
	out, err := c.Drain(ctx, quietly(t0))
	if err != nil || out.Complete || !out.Unreadable || out.Waiting == "" {
		t.Errorf("%+v, %v", out, err)
	}
}

// TestDrainGuarded checks that nothing is written when the guard fails, and that the drain returns
// the guard's error.
func TestDrainGuarded(t *testing.T) {
	web := service(about("a", "web"), lb)
	c, kube := cluster(&web)
	deposed := errors.New("deposed")
	o := quietly(t0)
	o.Guard = func(context.Context) error { return deposed }
	if _, err := c.Drain(t.Context(), o); !errors.Is(err, deposed) {
		t.Errorf("%v", err)
	}
	if _, err := kube.CoreV1().Services("a").Get(t.Context(), "web", metav1.GetOptions{}); err != nil {
		t.Error(err)
	}
}

// TestPreconditions checks that every write only applies to the version of the object that was
// read.
func TestPreconditions(t *testing.T) { synctest.Test(t, preconditions) }

func preconditions(t *testing.T) {
	web := service(about("a", "web"), lb)
	c, kube := cluster(&web)
	kube.PrependReactor("delete", "services", func(a clienttesting.Action) (bool, runtime.Object, error) {
		p := a.(clienttesting.DeleteActionImpl).DeleteOptions.Preconditions
		if p == nil || p.UID == nil || *p.UID != "a/web" || p.ResourceVersion == nil || *p.ResourceVersion != "7" {
			t.Errorf("preconditions %+v", p)
		}
		return false, nil, nil
	})
	if out, err := c.Drain(t.Context(), quietly(t0)); err != nil || !out.Complete {
		t.Errorf("%+v, %v", out, err)
	}
}

func TestGuardOutlivesALostAnswer(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		web := service(about("a", "web"), lb)
		c, kube := cluster(&web)
		lost := false
		kube.PrependReactor("patch", "validatingadmissionpolicies", func(clienttesting.Action) (bool, runtime.Object, error) {
			lost = !lost
			return lost, nil, errors.New("connection reset")
		})
		if out, err := c.Drain(t.Context(), quietly(t0)); err != nil || !out.Complete || len(out.Refused) > 0 {
			t.Errorf("%+v, %v", out, err)
		}
	})
}

func TestGuardOutlivesAnOutage(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		web := service(about("a", "web"), lb)
		c, kube := cluster(&web)
		back := time.Now().Add(3 * time.Second)
		guarded := false
		kube.PrependReactor("*", "*", func(a clienttesting.Action) (bool, runtime.Object, error) {
			if a.GetVerb() != "list" && time.Now().Before(back) {
				return true, nil, errors.New("connection refused")
			}
			guarded = guarded || a.Matches("patch", "validatingadmissionpolicybindings")
			if a.GetVerb() == "delete" && !guarded {
				t.Error("the drain deletes without its policy")
			}
			return false, nil, nil
		})
		if out, err := c.Drain(t.Context(), quietly(t0)); err != nil || !out.Complete || len(out.Refused) > 0 {
			t.Errorf("%+v, %v", out, err)
		}
	})
}
