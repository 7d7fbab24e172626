package schedules

import (
	"fmt"
	"time"

	"github.com/prometheus/common/model"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/internal/text"
)

// maxMessage limits messages in the status, in bytes.
const maxMessage = 256

// Handled is the result of a scheduled time.
type Handled struct {
	Due     Due
	Outcome v1beta1.HandledOutcome
	// Reason and Message are those of v1beta1.HandledTime.
	Reason, Message string
	// Run is the run that was created, and Attempt its number.
	Run     string
	Attempt int32
	// At is when the run was created.
	At time.Time
}

func (due Due) result(outcome v1beta1.HandledOutcome, message string) Handled {
	return Handled{Due: due, Outcome: outcome, Message: text.Shorten(message, maxMessage)}
}

func (due Due) missed(deadline time.Duration, source string) Handled {
	return due.result(v1beta1.OutcomeMissed, fmt.Sprintf("more than %s late (%s)", model.Duration(deadline), source))
}

// Requested returns the result of a Request whose run was created.
func (d Decision) Requested(run string, now time.Time) Handled {
	return Handled{Due: d.Due, Outcome: v1beta1.OutcomeRequested, Run: run, Attempt: d.Attempt, At: now}
}

// Record returns the result in the format of the status.
func (d Handled) Record() *v1beta1.HandledTime {
	h := &v1beta1.HandledTime{
		Nominal:  d.Due.Nominal.String(),
		At:       micro(d.Due.Tick),
		Outcome:  d.Outcome,
		Reason:   d.Reason,
		Message:  d.Message,
		Run:      d.Run,
		Attempts: d.Attempt,
	}
	if !d.At.IsZero() {
		h.Late = &metav1.Duration{Duration: d.At.Sub(d.Due.Start).Truncate(time.Millisecond)}
	}
	return h
}

func micro(t time.Time) metav1.MicroTime {
	return metav1.NewMicroTime(t.UTC().Truncate(time.Microsecond))
}

func orDefault(d *metav1.Duration, otherwise time.Duration) time.Duration {
	if d == nil {
		return otherwise
	}
	return d.Duration
}
