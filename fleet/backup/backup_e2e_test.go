//go:build e2e

package backup

import (
	"context"
	"errors"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	clientgoscheme "k8s.io/client-go/kubernetes/scheme"
	clocktesting "k8s.io/utils/clock/testing"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/keys"
	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/api/v1beta1/admission"
	"github.com/refloat-dev/refloat/e2e/support/testenv"
	"github.com/refloat-dev/refloat/internal/nested"
)

func emptyManagement(t *testing.T) *Management {
	ctx := t.Context()
	plane, err := testenv.Start(ctx, testenv.Options{})
	must(t, err)
	t.Cleanup(func() { must(t, plane.Stop(context.WithoutCancel(ctx))) })
	plane.Config.QPS = -1
	definitions, err := testenv.Kustomize("../../api/v1beta1/crds")
	must(t, err)
	rules, err := admission.All()
	must(t, err)
	must(t, testenv.Apply(ctx, plane.Config, append(definitions, rules...)))
	must(t, testenv.InstallClusterAPI(ctx, plane.Config))
	scheme := runtime.NewScheme()
	must(t, errors.Join(clientgoscheme.AddToScheme(scheme), clusterv1.AddToScheme(scheme), v1beta1.AddToScheme(scheme)))
	c, err := client.NewWithWatch(plane.Config, client.Options{Scheme: scheme})
	must(t, err)
	m := &Management{Client: c, Server: plane.Config.Host, CA: plane.Config.CAData, Clock: clocktesting.NewFakePassiveClock(time.Unix(1e9, 0))}
	testenv.Eventually(t, "all kinds to be served", func() error {
		_, err := m.Take(ctx)
		return err
	})
	return m
}

func TestRestore(t *testing.T) {
	ctx, m, objects := t.Context(), emptyManagement(t), parse(t, fleet)
	b := &Backup{Format: format, TakenAt: m.Clock.Now(), Objects: objects[:kept]}
	read := func(i int) *object {
		t.Helper()
		live, err := m.get(ctx, objects[i])
		must(t, err)
		return live
	}

	taken := &corev1.Secret{ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: "owned"}}
	must(t, m.Client.Create(ctx, taken))
	clash := objects[2].DeepCopy()
	clash.SetNamespace("default")
	if _, err := m.Restore(ctx, &Backup{Objects: []*object{clash}}); err == nil || !strings.Contains(err.Error(), "not empty") {
		t.Fatalf("restore over an existing Secret: %v", err)
	}

	for writes := int32(2); ; writes++ {
		killed, left := *m, &atomic.Int32{}
		left.Store(writes)
		killed.Client = dying{m.Client, left}
		if _, err := killed.Restore(ctx, b); !errors.Is(err, errKilled) {
			must(t, err)
			break
		}
		if run, err := m.get(ctx, objects[4]); err == nil && nested.String(run.Object, "status", "finishedAt") == "" && run.GetLabels()[keys.LabelPast] == "" {
			t.Fatal("the controller can see the old run as a new one")
		}
	}
	cluster, owners, plan, run := read(1), read(2).GetOwnerReferences(), read(3), read(4)
	uid := string(cluster.GetUID())
	if len(owners) != 1 || owners[0].UID != cluster.GetUID() {
		t.Errorf("owners are %v, want only Cluster %s", owners, uid)
	}
	for what, is := range map[string][2]string{
		"mark":                  {cluster.GetAnnotations()["refloat.dev/incarnation"], uid + "/system"},
		"provider's annotation": {cluster.GetAnnotations()["provider.example/id"], uidPrefix + "1"},
		"cluster of the plan":   {nested.String(plan.Object, "status", "active", "cluster"), "dev"},
		"cluster of the record": {nested.String(read(8).Object, "spec", "incarnation", "uid"), uid},
		"time of the backup":    {plan.GetAnnotations()[keys.AnnotationRestored], "2001-09-09T01:46:40Z"},
		"earlier author":        {plan.GetAnnotations()["refloat.dev/earlier-authors"], "ana"},
		"failure of the run":    {nested.String(run.Object, "status", "failure", "reason"), v1beta1.ReasonRestored},
		"first UID of the run":  {run.GetAnnotations()[keys.AnnotationRequestUID], uidPrefix + "4"},
		"label of the run":      {run.GetLabels()[keys.LabelPast], ""},
		"password":              {nested.String(read(6).Object, "data", "password"), "Y2FuYXJ5"},
	} {
		if is[0] != is[1] {
			t.Errorf("%s is %q, want %q", what, is[0], is[1])
		}
	}
	if !isPaused(cluster) || !isPaused(read(5)) {
		t.Error("the Cluster or the schedule is not paused")
	}

	checked := []Checked{{Problem: "no answer", cluster: objects[1]}}
	must(t, m.Unpause(ctx, b, checked))
	if !isPaused(read(1)) || isPaused(read(5)) {
		t.Error("want the Cluster with a problem paused, and the schedule resumed")
	}
	checked[0].Problem = ""
	must(t, m.Unpause(ctx, b, checked))
	if isPaused(read(1)) {
		t.Error("the Cluster is still paused")
	}

	changed, err := m.Changed(ctx)
	must(t, err)
	for _, o := range objects[kept:] {
		must(t, m.Client.Create(ctx, renamed{}.fresh(o)))
	}
	<-changed
	again, err := m.Take(ctx)
	must(t, err)
	if len(again.Objects) != kept {
		t.Errorf("a new backup has %d objects, want %d", len(again.Objects), kept)
	}
	if _, err := m.Restore(ctx, again); err == nil {
		t.Error("a second backup was restored over the first")
	}
	if !(&Management{}).OldAnswers(ctx, again) {
		t.Error("the running management cluster was not noticed")
	}
}
