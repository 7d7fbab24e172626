package preflight

import (
	"context"
	"errors"
	"fmt"
	"testing"

	apierrors "k8s.io/apimachinery/pkg/api/errors"

	"github.com/refloat-dev/refloat/manifests/source"
	"github.com/refloat-dev/refloat/providers/capi"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/readiness"
)

// TestSorted separates faults of a plan from errors that only prevented a check.
func TestSorted(t *testing.T) {
	own := []readiness.Remote{{URL: "https://own"}}
	for name, test := range map[string]struct {
		err    error
		step   readiness.Check
		check  readiness.Check
		unsure bool
	}{
		"a webhook is down":      {fmt.Errorf("try Cluster dev: %w", apierrors.NewInternalError(errors.New("failed calling webhook \"x\": refused"))), readiness.CheckClusterAPI, readiness.CheckClusterAPI, false},
		"the API server is down": {fmt.Errorf("try Cluster dev: %w", apierrors.NewInternalError(errors.New("etcd"))), readiness.CheckClusterAPI, readiness.CheckClusterAPI, true},
		"it takes too long":      {fmt.Errorf("render: %w", context.DeadlineExceeded), readiness.CheckRendering, readiness.CheckRendering, true},
		"the own repository":     {&source.UnreachableError{URL: "https://own"}, readiness.CheckRendering, readiness.CheckGit, false},
		"another repository":     {&source.UnreachableError{URL: "https://other"}, readiness.CheckRendering, readiness.CheckSources, false},
		"a bootstrap Secret":     {recovery.Faultf("SecretNotFound", "gone"), readiness.CheckBootstrapSecrets, readiness.CheckBootstrapSecrets, false},
		"another Secret":         {recovery.Faultf("SecretNotFound", "gone"), readiness.CheckRendering, readiness.CheckSecrets, false},
		"a right is missing":     {&capi.RefusedError{Reason: capi.ReasonRights}, readiness.CheckClusterAPI, readiness.CheckRights, false},
		"a defect":               {recovery.Faultf("InternalError", "index out of range"), readiness.CheckLint, readiness.CheckItself, true},
		"a fault of any other":   {recovery.Faultf("NothingToApply", "empty"), readiness.CheckRendering, readiness.CheckRendering, false},
	} {
		if check, unsure := classify(test.err, own, test.step); check != test.check || unsure != test.unsure {
			t.Errorf("%s: %s, unsure %t; want %s, %t", name, check, unsure, test.check, test.unsure)
		}
	}
}
