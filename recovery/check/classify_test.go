package check

import (
	"context"
	"errors"
	"fmt"
	"testing"

	apierrors "k8s.io/apimachinery/pkg/api/errors"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/providers/capi"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/check/verdict"
)

// TestSorted separates faults of a plan from errors that only prevented a check.
func TestSorted(t *testing.T) {
	own := []verdict.Remote{{URL: "https://own"}}
	for name, test := range map[string]struct {
		err    error
		step   verdict.Check
		check  verdict.Check
		unsure bool
	}{
		"a webhook is down":      {fmt.Errorf("try Cluster dev: %w", apierrors.NewInternalError(errors.New("failed calling webhook \"x\": refused"))), verdict.CheckClusterAPI, verdict.CheckClusterAPI, false},
		"the API server is down": {fmt.Errorf("try Cluster dev: %w", apierrors.NewInternalError(errors.New("etcd"))), verdict.CheckClusterAPI, verdict.CheckClusterAPI, true},
		"it takes too long":      {fmt.Errorf("render: %w", context.DeadlineExceeded), verdict.CheckRendering, verdict.CheckRendering, true},
		"the own repository":     {&manifests.UnreachableError{URL: "https://own"}, verdict.CheckRendering, verdict.CheckGit, false},
		"another repository":     {&manifests.UnreachableError{URL: "https://other"}, verdict.CheckRendering, verdict.CheckSources, false},
		"a bootstrap Secret":     {recovery.Faultf("SecretUnusable", "gone"), verdict.CheckBootstrapSecrets, verdict.CheckBootstrapSecrets, false},
		"another Secret":         {recovery.Faultf("SecretUnusable", "gone"), verdict.CheckRendering, verdict.CheckSecrets, false},
		"a right is missing":     {&capi.RefusedError{Reason: v1beta1.ReasonMissingRights}, verdict.CheckClusterAPI, verdict.CheckRights, false},
		"a defect":               {recovery.Faultf("InternalError", "index out of range"), verdict.CheckLint, verdict.CheckItself, true},
		"a fault of any other":   {recovery.Faultf("StateInvalid", "empty"), verdict.CheckRendering, verdict.CheckRendering, false},
	} {
		if check, unsure := classify(test.err, own, test.step); check != test.check || unsure != test.unsure {
			t.Errorf("%s: %s, unsure %t; want %s, %t", name, check, unsure, test.check, test.unsure)
		}
	}
}
