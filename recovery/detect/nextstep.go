package detect

import (
	"fmt"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/recovery"
)

// Step is the one thing that a user should do next.
type Step struct {
	// Advice is a short sentence without a period, such as "Approve the run".
	Advice  string `json:"advice"`
	Command string `json:"command"`
	// Role is the one that the command needs; empty if it only reads.
	Role string `json:"role,omitempty"`
}

// WithRole returns the advice, and says who may follow it.
func (s Step) WithRole() string {
	if s.Role == "" {
		return s.Advice
	}
	return s.Advice + " (needs the role " + s.Role + ")"
}

const operator = "refloat-operator"

// roles has the role for each command of a step that changes something.
var roles = map[string]string{
	"run approve": "refloat-approver", "run cancel": operator, "failover": operator, "rebuild": operator, "rebuild --ungraceful": operator,
}

// NextStep returns what the person on call should do about an outage. run is the unfinished run that deals with the
// cluster; nil if there is none.
func NextStep(policy *v1beta1.FailoverPolicy, outage *v1beta1.Outage, run *v1beta1.RecoveryRun) Step {
	step := func(advice, command, name string) Step {
		return Step{Advice: advice, Command: fmt.Sprintf("refloat %s %s -n %s", command, name, policy.Namespace), Role: roles[command]}
	}
	plan := PlanOf(policy, outage)
	armed := meta.FindStatusCondition(policy.Status.Conditions, v1beta1.ConditionArmed)
	switch {
	case run != nil && recovery.AskedUnfenced(run):
		return step("Decide about the cluster that could not be fenced", "why", run.Name)
	case run != nil && recovery.AwaitedDigest(run) != "" && run.IsTeardown(): // its approval would bring no cluster back
		return step("Cancel the teardown that is in the way", "run cancel", run.Name+" --reason outage")
	case run != nil && recovery.AwaitedDigest(run) != "":
		return step("Review and approve the run", "run approve", run.Name)
	case run != nil:
		return step("Follow the run", "why", run.Name)
	case outage.Result == v1beta1.AttemptFailed:
		return step("See why the run failed", "why", outage.Run)
	case outage.Run != "" && outage.Result == "", armed != nil && armed.Status == metav1.ConditionTrue:
		return step("Follow the run of the policy", "why", plan)
	case policy.Spec.StandbyRef != nil && plan == policy.Spec.PlanRef.Name:
		return step("Switch to the standby", "failover", plan)
	case armed != nil && armed.Reason == v1beta1.ReasonNoCluster:
		return step("Create the cluster again", "rebuild", plan)
	}
	return step("Delete and recreate the cluster", "rebuild --ungraceful", plan)
}
