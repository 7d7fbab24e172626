package check

import (
	"context"
	"errors"
	"fmt"
	"strings"

	apierrors "k8s.io/apimachinery/pkg/api/errors"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/check/verdict"
)

// Finding is a problem that a check found.
type Finding struct {
	// Check is the name that users see. If it is empty, the finding gets the name of its line in the list.
	Check    string
	Severity Severity
	// Message says what is wrong and where.
	Message string
	// Remedy says what to do. It is empty if the message says that itself.
	Remedy string

	// err is the error that the finding was made from, if any. A Fault has its own remedy.
	err error
}

// Severity says what a finding means for a rebuild.
type Severity int

const (
	// Blocker means that a rebuild would fail now.
	Blocker Severity = iota
	// Warning means that a rebuild works, but with a risk. Only refloat check shows it. What a run has to tell its
	// users goes into the notes of its Result.
	Warning
	// Unknown means that the check could not be made, so the plan may be fine.
	Unknown
)

// String returns the message with the remedy.
func (f Finding) String() string {
	if f.Remedy == "" {
		return f.Message
	}
	return f.Message + "; " + f.Remedy
}

// blocker returns one blocker.
func blocker(message, remedy string) []Finding {
	return []Finding{{Severity: Blocker, Message: message, Remedy: remedy}}
}

// warning returns one warning.
func warning(message, remedy string) []Finding {
	return []Finding{{Severity: Warning, Message: message, Remedy: remedy}}
}

// refusal returns a blocker with the reason that a run fails with.
func refusal(reason, format string, args ...any) []Finding {
	return failure(recovery.Faultf(reason, format, args...))
}

// failure returns the finding for an error, and none for nil. An error that may pass by itself is Unknown, unless a
// rebuild would meet it, too.
func failure(err error) []Finding {
	if err == nil {
		return nil
	}
	f := Finding{Severity: Blocker, Message: err.Error(), err: err}
	_, unreachable := errors.AsType[*manifests.UnreachableError](err)
	fault := recovery.AsFault(err)
	switch {
	case unreachable, webhookDown(err):
	case fault == nil, errors.Is(err, context.DeadlineExceeded), errors.Is(err, context.Canceled):
		f.Severity = Unknown
	case fault.Reason == v1beta1.ReasonInternalError:
		f.Check, f.Severity = "Internal", Unknown
	case fault.Reason == v1beta1.ReasonMissingRights:
		f.Check = "Rights"
	}
	return []Finding{f}
}

// webhookDown reports whether a controller of Cluster API does not answer. The API server calls its
// webhook before it accepts an object.
//
// Foreign text: the API server has no reason of its own for a webhook that does not answer.
func webhookDown(err error) bool {
	return apierrors.IsInternalError(err) && strings.Contains(err.Error(), "failed calling webhook")
}

// errorOf returns the error with which the findings of one check stop a preflight; nil if they are only warnings.
// A Fault ends the run, and after any other error the preflight starts again.
func errorOf(findings []Finding) error {
	var first error
	for _, f := range findings {
		if f.Severity == Warning {
			continue
		}
		err := f.err
		if err == nil {
			fault := recovery.Faultf(v1beta1.ReasonUnrecoverable, "%s", f)
			if f.Remedy != "" {
				fault = fault.WithRemedy(f.Remedy)
			}
			err = fault
		}
		if first == nil {
			first = err
		} else {
			first = withRemark(first, err.Error()) // so that a user needs only one more run
		}
	}
	return first
}

// withRemark adds a sentence to an error. A Fault stays one.
func withRemark(err error, remark string) error {
	if fault := recovery.AsFault(err); fault != nil {
		longer := *fault
		longer.Message = strings.TrimSuffix(fault.Message, ".") + ". " + remark
		return &longer
	}
	return fmt.Errorf("%w. %s", err, remark)
}

// addTo adds findings to a verdict, in the form that a status has.
func addTo(v *verdict.Verdict, findings []Finding) {
	for _, f := range findings {
		switch f.Severity {
		case Blocker:
			v.Add(f.Check, v1beta1.SeverityBlocker, f.String())
		case Warning:
			v.Add(f.Check, v1beta1.SeverityWarning, f.String())
		case Unknown:
			v.AddUnknown(f.Check, f.String())
		}
	}
}

// findingsOf returns a finding without a remedy for each message.
func findingsOf(severity Severity, messages []string) (found []Finding) {
	for _, message := range messages {
		found = append(found, Finding{Severity: severity, Message: message})
	}
	return found
}
