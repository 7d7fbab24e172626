package report

import metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

// CheckOutcome is the result of a check.
type CheckOutcome string

// Results of a check. On simulated nodes no container runs, so Jobs and Services are not provable.
const (
	CheckPassed      CheckOutcome = "Passed"
	CheckFailed      CheckOutcome = "Failed"
	CheckNotProvable CheckOutcome = "NotProvable"
)

// CheckResult is the record of a check.
type CheckResult struct {
	// Name of the check.
	Name string `json:"name"`
	// Outcome is Passed, Failed or NotProvable.
	Outcome CheckOutcome `json:"outcome"`
	// Message says what answered, or why the check failed.
	Message string `json:"message"`
	// Took is how long the check ran.
	Took metav1.Duration `json:"took"`
}
