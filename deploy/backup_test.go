//go:build e2e

package deploy_test

import (
	"context"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/wait"
	"k8s.io/client-go/kubernetes"
	"k8s.io/client-go/rest"
	"k8s.io/utils/clock"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/e2e/support/testenv"
	"github.com/refloat-dev/refloat/fleet/backup"
)

// backsUp applies examples/backup, and checks that its account can take a backup but cannot write,
// and that its pod is allowed.
func backsUp(t *testing.T, admin *rest.Config, clientset kubernetes.Interface) {
	const name, account = "refloat-backup", "refloat-backup/refloat-backup"
	if err := testenv.Apply(t.Context(), admin, built(t, "../examples/backup")); err != nil {
		t.Fatal(err)
	}
	check(t, clientset, []question{
		{account, "list", "secrets", "", "", true},
		{account, "create", "secrets", "fleet", "", false},
		{account, "delete", "clusters.cluster.x-k8s.io", "fleet", "", false},
		{account, "create", "recoveryruns.refloat.dev", "fleet", "", false},
		{account, "list", "pods", "", "", false},
	})
	config := rest.CopyConfig(admin)
	config.Impersonate.UserName, config.QPS = "system:serviceaccount:"+name+":"+name, -1
	c, err := client.NewWithWatch(config, client.Options{})
	if err != nil {
		t.Fatal(err)
	}
	m := &backup.Management{Client: c, Clock: clock.RealClock{}}
	var last error
	if wait.PollUntilContextTimeout(t.Context(), time.Second, testenv.Timeout, true, func(ctx context.Context) (bool, error) {
		if _, last = m.Take(ctx); last == nil { // it fails while objects come and go
			_, last = m.Changed(ctx)
		}
		return last == nil, nil
	}) != nil {
		t.Errorf("the account cannot take a backup: %v", last)
	}

	d, err := clientset.AppsV1().Deployments(name).Get(t.Context(), name, metav1.GetOptions{})
	if err != nil {
		t.Fatal(err)
	}
	pod := &corev1.Pod{ObjectMeta: metav1.ObjectMeta{Name: name}, Spec: d.Spec.Template.Spec}
	if _, err := clientset.CoreV1().Pods(name).Create(t.Context(), pod, metav1.CreateOptions{DryRun: []string{metav1.DryRunAll}}); err != nil {
		t.Error(err)
	}
}
