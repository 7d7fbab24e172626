package run

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"strings"
	"testing"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/cmd/refloat/internal/cli"
	"github.com/refloat-dev/refloat/e2e/support/fakeapi"
)

func devPlan() *v1beta1.RecoveryPlan {
	plan := &v1beta1.RecoveryPlan{Namespace: "fleet", Name: "dev", UID: "plan"}
	plan.Spec.Cluster.Name = "dev-eu"
	return plan
}

// newRuns returns the runs that a command created.
func newRuns(t *testing.T, c client.Reader) (specs []v1beta1.RecoveryRunSpec) {
	t.Helper()
	runs := &v1beta1.RecoveryRunList{}
	if err := c.List(t.Context(), runs); err != nil {
		t.Fatal(err)
	}
	for _, run := range runs.Items {
		if run.Spec.Expect.Cluster != "" {
			specs = append(specs, run.Spec)
		}
	}
	return specs
}

// TestConfirmOnlyADeletion checks that no run can delete a cluster unless the user confirmed it.
func TestConfirmOnlyADeletion(t *testing.T) {
	up := &clusterv1.Cluster{Namespace: "fleet", Name: "dev-eu", UID: "live"}
	recorded := &v1beta1.ClusterRecord{Namespace: "fleet", Name: "dev-eu"}
	recorded.Spec.Incarnation.UID = "recorded"
	creating := named(&v1beta1.RecoveryRun{Spec: v1beta1.RecoveryRunSpec{PlanRef: v1beta1.PlanReference{Name: "dev"}, Operation: v1beta1.OperationRebuild}})
	hidden := interceptor.Funcs{Get: func(context.Context, client.WithWatch, client.ObjectKey, client.Object, ...client.GetOption) error {
		return apierrors.NewForbidden(schema.GroupResource{}, "dev-eu", errors.New("no"))
	}}
	const asks = "Confirm with --confirm dev-eu"
	for name, test := range map[string]struct {
		op                    Operation
		objects               []client.Object
		funcs                 interceptor.Funcs
		elsewhere             bool
		confirmed, says, runs string
	}{
		"rebuild, down":                  {op: Rebuild, says: "does not exist; creating it", runs: "names no Cluster"},
		"rebuild, down, confirmed":       {op: Rebuild, confirmed: "dev-eu", runs: "names no Cluster"},
		"rebuild, down, wrong name":      {op: Rebuild, confirmed: "prod", says: "does not match"},
		"rebuild, up":                    {op: Rebuild, objects: []client.Object{up}, says: asks},
		"rebuild, up, confirmed":         {op: Rebuild, objects: []client.Object{up, recorded}, confirmed: "dev-eu", runs: "names live"},
		"teardown, elsewhere, confirmed": {op: Teardown, objects: []client.Object{up, recorded}, elsewhere: true, confirmed: "dev-eu", runs: "names recorded"},
		"rebuild, cannot read":           {op: Rebuild, funcs: hidden, says: "read ClusterRecord fleet/dev-eu: forbidden"},
		"teardown, down":                 {op: Teardown, says: "does not exist; nothing was changed"},
		"teardown, down, confirmed":      {op: Teardown, confirmed: "dev-eu", says: "only deletes objects that it left behind", runs: "names no Cluster"},
		"teardown, being created":        {op: Teardown, objects: []client.Object{creating}, says: asks},
		"teardown, elsewhere":            {op: Teardown, elsewhere: true, says: asks},
		"wake, elsewhere":                {op: Wake, objects: []client.Object{up}, elsewhere: true, runs: "names no Cluster"},
	} {
		plan, c := devPlan(), fakeapi.Management(t, test.funcs, test.objects...)
		if test.elsewhere {
			plan.Spec.Cluster.ManagementClusterSecretRef = &v1beta1.LocalSecretReference{}
		}
		var output strings.Builder
		err := startPlan(t.Context(), cli.Env{Out: io.Discard, Err: &output}, c, plan, test.op, &runOptions{detach: true, confirmed: test.confirmed})
		runs := ""
		for _, spec := range newRuns(t, c) {
			runs += "names " + cmp.Or(string(spec.Expect.ClusterUID), "no Cluster")
		}
		if got := fmt.Sprint(output.String(), err); !strings.Contains(got, test.says) || runs != test.runs {
			t.Errorf("%s: %q, runs %q", name, got, runs)
		}
	}
}

func TestRetryWithoutACluster(t *testing.T) {
	pinned := &v1beta1.PinnedInputs{PlanUID: "plan"}
	for says, status := range map[string]v1beta1.RecoveryRunStatus{
		"it never started":             {},
		"before it created a cluster":  {Pinned: pinned},
		"its cluster no longer exists": {Pinned: pinned, Target: &v1beta1.Incarnation{Name: "dev-eu", UID: "gone"}},
	} {
		status.FinishedAt, status.Failure = new(metav1.NowMicro()), &v1beta1.Failure{Phase: v1beta1.PhasePreflight}
		failed := named(&v1beta1.RecoveryRun{Spec: v1beta1.RecoveryRunSpec{PlanRef: v1beta1.PlanReference{Name: "dev"}, Operation: v1beta1.OperationRebuild}, Status: status})
		c := fakeapi.Management(t, interceptor.Funcs{}, devPlan(), failed)
		err := retryRun(t.Context(), cli.Env{Out: io.Discard, Err: io.Discard}, c, client.ObjectKeyFromObject(failed), &runOptions{detach: true})
		if cli.ExitCode(err) != cli.ExitUsage || !strings.Contains(err.Error(), says+". Start a new one: refloat rebuild dev") || len(newRuns(t, c)) > 0 {
			t.Errorf("%s: %v", says, err)
		}
	}
}

func TestFileWithThreePlans(t *testing.T) {
	content := "# the fleet\n---\n{apiVersion: v1, kind: Secret}\n"
	for _, name := range []string{"a", "b", "c"} {
		content += fmt.Sprintf("---\n{apiVersion: refloat.dev/v1beta1, kind: RecoveryPlan, metadata: {name: %s}, spec: {cluster: {name: %[1]s}}}\n", name)
	}
	file := filepath.Join(t.TempDir(), "plans.yaml")
	if err := os.WriteFile(file, []byte(content), 0o600); err != nil {
		t.Fatal(err)
	}
	for name, test := range map[string]struct {
		op         Operation
		ofB        error // the answer to the creation of the second run
		says       string
		runs, code int
	}{
		"drill":      {Drill, nil, "3 drills: a started, b started, c started", 3, cli.ExitDone},
		"one fails":  {Drill, apierrors.NewInternalError(errRefused), "a started, b failed, c started", 2, cli.ExitFailed},
		"no answer":  {Drill, errRefused, "a started, b is still running, c not started", 1, cli.ExitStillRunning},
		"rebuild":    {Rebuild, nil, "has 3 plans, but this command takes one", 0, cli.ExitUsage},
		"the Secret": {Teardown, nil, "not its Secret", 0, cli.ExitUsage},
	} {
		c := fakeapi.Management(t, interceptor.Funcs{
			Create: func(ctx context.Context, c client.WithWatch, o client.Object, opts ...client.CreateOption) error {
				if run, ok := o.(*v1beta1.RecoveryRun); ok && test.ofB != nil && run.Spec.Expect.Cluster == "b" {
					return test.ofB
				}
				return c.Create(ctx, o, opts...)
			},
			Get: func(context.Context, client.WithWatch, client.ObjectKey, client.Object, ...client.GetOption) error {
				return errRefused
			},
		})
		var output strings.Builder
		err := startFile(t.Context(), cli.Env{Out: io.Discard, Err: &output}, c, "fleet", test.op, &runOptions{detach: true, file: file})
		if got := fmt.Sprint(output.String(), err); !strings.Contains(got, test.says) || len(newRuns(t, c)) != test.runs || cli.ExitCode(err) != test.code {
			t.Errorf("%s: %q, %d runs, exit code %d", name, got, len(newRuns(t, c)), cli.ExitCode(err))
		}
	}
}

func TestFileGetsTheStatementOfItsStoredPlan(t *testing.T) {
	for path, volumes := range map[string]string{"": "orders/db", "changed": "volumes are not known"} {
		stored := devPlan()
		stored.Generation = 3
		stored.Status = v1beta1.RecoveryPlanStatus{
			Conditions: []metav1.Condition{{Type: v1beta1.ConditionRecoverable, ObservedGeneration: 3}},
			LastRuns:   []v1beta1.LastRun{{Name: "monday", Proves: true}},
			Check:      &v1beta1.CheckStatus{Volumes: &v1beta1.Volumes{Empty: []string{"orders/db"}}},
		}
		c := fakeapi.Management(t, interceptor.Funcs{}, stored, &clusterv1.Cluster{ObjectMeta: inFleet("dev-eu")})
		file := devPlan()
		file.Spec.Cluster.Path = path
		var output strings.Builder
		err := startPlan(t.Context(), cli.Env{Out: io.Discard, Err: &output}, c, file, Rebuild, &runOptions{file: "plan.yaml"})
		if got := fmt.Sprint(output.String(), err); !strings.Contains(got, "by run monday") || !strings.Contains(got, volumes) {
			t.Errorf("path %q: %s", path, got)
		}
	}
}
