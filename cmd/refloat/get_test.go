//go:build e2e

package main

import (
	"bytes"
	"context"
	"errors"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/rest"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/api/v1beta1/crds"
	"github.com/refloat-dev/refloat/cmd/refloat/internal/cli"
	"github.com/refloat-dev/refloat/cmd/refloat/internal/run"
	"github.com/refloat-dev/refloat/e2e/support/testenv"
)

// TestGet uses a real API server, because that makes the tables.
func TestGet(t *testing.T) {
	plane, err := testenv.Start(t.Context(), testenv.Options{Bare: true})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		if err := plane.Stop(context.Background()); err != nil {
			t.Error(err)
		}
	})
	kubeconfig := adminKubeconfig(t, plane.Config)
	get := func(args string, code int, pattern string) {
		t.Helper()
		var out bytes.Buffer
		got := execute(t.Context(), append(strings.Fields("get "+args), "--kubeconfig", kubeconfig), cli.Env{Out: &out, Err: &out})
		if got != code || !regexp.MustCompile(pattern).Match(out.Bytes()) {
			t.Errorf("get %s: exit code %d, want %d and %q\n%s", args, got, code, pattern, &out)
		}
	}
	get("plans", cli.ExitFailed, "does not serve Refloat's API")
	get("plans dev", cli.ExitFailed, "does not serve Refloat's API")

	definitions, err := crds.All()
	if err != nil {
		t.Fatal(err)
	}
	if err := testenv.InstallCRDs(t.Context(), plane.Config, definitions); err != nil {
		t.Fatal(err)
	}
	for _, noun := range run.NewGetCommand(cli.Env{Access: &cli.Access{}}).ValidArgs {
		if noun == "points" { // they are no objects of the API
			continue
		}
		get(noun, 0, `^no `+noun+` found in namespace "default"`)
		get(noun+" nope", cli.ExitUsage, `"nope" not found in namespace "default"`)
	}
	get("holds -A", 0, "no holds found in any namespace")
	get("holds nope -A", cli.ExitUsage, "Use --namespace")
	get("pods", cli.ExitUsage, `unknown resource "pods"`)

	c, err := cli.ClientFor(plane.Config)
	if err != nil {
		t.Fatal(err)
	}
	name := metav1.ObjectMeta{Namespace: "kube-public", Name: "dev"}
	hold := &v1beta1.Hold{ObjectMeta: name, Spec: v1beta1.HoldSpec{PlanRef: &v1beta1.PlanReference{Name: "qa"}, Reason: "load\ttest"}}
	run := &v1beta1.RecoveryRun{ObjectMeta: name}
	run.Spec.PlanRef.Name, run.Spec.Operation = "qa", v1beta1.OperationDrill
	if err := errors.Join(c.Create(t.Context(), hold), c.Create(t.Context(), run)); err != nil {
		t.Fatal(err)
	}
	get("holds -A", 0, `^NAMESPACE +NAME +PLAN .*\nkube-public   dev    qa .* load test .*\n$`)
	get("runs dev -n kube-public", 0, `^NAME +PLAN +OPERATION +PHASE +SUCCEEDED +REASON +AGE\ndev +qa +Drill +<none> `)
	get("runs -A -o json", 0, `"items": \[\s+\{\s+"apiVersion"`)
	get("runs dev -n kube-public -o yaml", 0, "\nkind: RecoveryRun\n")
}

func adminKubeconfig(t *testing.T, config *rest.Config) string {
	t.Helper()
	content, err := testenv.Kubeconfig(config)
	if err != nil {
		t.Fatal(err)
	}
	file := filepath.Join(t.TempDir(), "kubeconfig")
	if err := os.WriteFile(file, content, 0o600); err != nil {
		t.Fatal(err)
	}
	return file
}
