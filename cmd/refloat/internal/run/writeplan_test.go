package run

import (
	"context"
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/cmd/refloat/internal/cli"
	"github.com/refloat-dev/refloat/e2e/support/fakeapi"
)

func TestAMissingNamespaceIsTheOnlyMessage(t *testing.T) {
	c := fakeapi.Management(t, interceptor.Funcs{Create: func(context.Context, client.WithWatch, client.Object, ...client.CreateOption) error {
		return apierrors.NewNotFound(corev1.Resource("namespaces"), "fleet")
	}})
	plan := &v1beta1.RecoveryPlan{Namespace: "fleet", Name: "dev"}
	plan.Spec.Cluster.Name = "dev"
	var out strings.Builder
	err := startPlan(t.Context(), cli.Env{Out: &out, Err: &out}, c, plan, Rebuild, &runOptions{file: "dev.yaml"})
	if cli.ExitCode(err) != cli.ExitUsage || !strings.HasSuffix(err.Error(), "kubectl create namespace fleet") || out.Len() > 0 {
		t.Errorf("%v, after %q", err, &out)
	}
}
