package run

import (
	"bytes"
	"strings"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/cmd/refloat/internal/cli"
	"github.com/refloat-dev/refloat/e2e/support/fakeapi"
)

// TestCancel checks that the message only says that a run ends if it does.
func TestCancel(t *testing.T) {
	at := metav1.NewMicroTime(time.Now())
	for name, test := range map[string]struct {
		reason string
		status v1beta1.RecoveryRunStatus
		want   string
	}{
		"under way":  {"enough", v1beta1.RecoveryRunStatus{}, "recoveryrun/dev-1 cancelled"},
		"no reason":  {"", v1beta1.RecoveryRunStatus{}, "--reason"},
		"verified":   {"enough", v1beta1.RecoveryRunStatus{RecoveredAt: &at}, "can no longer be cancelled"},
		"failed":     {"enough", v1beta1.RecoveryRunStatus{Failure: &v1beta1.Failure{Reason: "TimedOut"}}, "can no longer be cancelled"},
		"has ended":  {"enough", v1beta1.RecoveryRunStatus{RecoveredAt: &at, FinishedAt: &at}, "already finished"},
		"cleaned up": {"enough", v1beta1.RecoveryRunStatus{Phases: []v1beta1.PhaseRecord{{Name: v1beta1.PhaseCleanup, StartedAt: at}}}, "can no longer be cancelled"},
	} {
		t.Run(name, func(t *testing.T) {
			run := named(&v1beta1.RecoveryRun{Status: test.status})
			c := fakeapi.Management(t, interceptor.Funcs{}, run)
			var out bytes.Buffer
			err := cancel(t.Context(), cli.Env{Out: &out}, c, run, test.reason)
			message := out.String()
			if err != nil {
				message = err.Error()
			}
			if !strings.Contains(message, test.want) || (err == nil) != (name == "under way") || err != nil && cli.ExitCode(err) != cli.ExitUsage {
				t.Errorf("%v: it says %q, want %q", err, message, test.want)
			}
		})
	}
}
