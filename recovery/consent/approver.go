package consent

import (
	"fmt"
	"slices"
	"strings"

	"github.com/refloat-dev/refloat/api/keys"
	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/recovery"
)

// RecordDemand makes the pinned teardown rules of the cluster that the run deletes as strict as the
// demand.
func RecordDemand(run *v1beta1.RecoveryRun, d *recovery.Demand) {
	if d == nil || !recovery.IntentOf(run).Deletes() {
		return
	}
	rules := &recovery.OutgoingPlanInStatus(run).Teardown // changes the status
	switch rules.Policy {
	case v1beta1.TeardownForbidden:
	case v1beta1.TeardownNeedsApproval: // a rule never adds accounts to those of the plan
		rules.ServiceAccounts = slices.DeleteFunc(slices.Clone(rules.ServiceAccounts), func(a string) bool {
			return !slices.Contains(d.ServiceAccounts, a)
		})
	default:
		rules.Policy, rules.ServiceAccounts = v1beta1.TeardownNeedsApproval, slices.Clone(d.ServiceAccounts)
	}
}

// demanded fails a run that started without approval before an administrator required it.
func demanded(o recovery.Observation) *recovery.Decision {
	previous := o.Run.Status.Previous
	if o.Demand == nil || o.Run.IsDrill() || !recovery.IntentOf(o.Run).Deletes() {
		return nil
	}
	if !previous.HasCluster() || recovery.OutgoingPlan(o.Run).Teardown.Policy == v1beta1.TeardownNeedsApproval {
		return nil
	}
	return new(recovery.Failedf(o, v1beta1.ReasonApprovalRequired,
		"the controller requires approval for every deletion (--require-approval), but the run started without it; %s. "+
			"Start another run and have it approved",
		notDeleted(o.Run)))
}

// unprovenOverride fails a run that ignores a protection if the API server does not check that the
// requester may do so.
func unprovenOverride(o recovery.Observation) *recovery.Decision {
	if o.Unproven == "" || len(o.Run.Spec.Overrides) == 0 {
		return nil
	}
	return new(recovery.Failedf(o, v1beta1.ReasonApprovalRequired,
		"spec.overrides does not count: %s; %s", o.Unproven, notDeleted(o.Run)))
}

// SecondPerson reports whether the requester cannot approve the run. Any user can approve a
// proposal, because the run ends if the cluster turns out to be alive.
func SecondPerson(run *v1beta1.RecoveryRun) bool {
	return run.Spec.Proposal == nil && recovery.OutgoingPlan(run).Teardown.Policy == v1beta1.TeardownNeedsApproval
}

// WhyNotBy returns why a user cannot approve what the run deletes; empty if the user can.
func WhyNotBy(run *v1beta1.RecoveryRun, user string) string {
	account := serviceAccount(user)
	if account != "" && !countsAsUser(run, account) {
		return fmt.Sprintf("service account %s cannot approve, because several users can act as it: %s", account, nameAccount)
	}
	if !SecondPerson(run) {
		return ""
	}
	by, why := requestedBy(run)
	authors := run.Status.Pinned.PlanAuthors
	switch {
	case why != "":
		return why
	case strings.EqualFold(user, by[0]) && run.Spec.Schedule != nil:
		return fmt.Sprintf("%s last changed RecoverySchedule %s, which requested the run", user, run.Spec.Schedule.Name)
	case strings.EqualFold(user, by[0]):
		return user + " requested the run"
	case len(authors) > 0 && strings.EqualFold(user, authors[0]):
		return fmt.Sprintf("%s last changed spec.teardown of plan %s", user, recovery.OutgoingSide(run).Plan)
	case strings.EqualFold(user, run.Status.Pinned.PromotedBy):
		return fmt.Sprintf("%s last changed the promoted commit of plan %s", user, recovery.OutgoingSide(run).Plan)
	case among(by, user), among(authors, user):
		return fmt.Sprintf("%s caused the run with refloat wake --for, "+
			"or last changed the plan or the schedule before the management cluster was restored (annotation %s)",
			user, keys.AnnotationEarlierAuthors)
	}
	for _, requester := range by {
		if account != "" && among(authors, requester) {
			return fmt.Sprintf("%s requested the run and last changed spec.teardown of plan %s, which allows service account %s to approve",
				requester, recovery.OutgoingSide(run).Plan, account)
		}
	}
	return ""
}

func among(users []string, user string) bool {
	return slices.ContainsFunc(users, func(u string) bool { return strings.EqualFold(u, user) })
}

// nameAccount says how a service account can count as a user.
const nameAccount = "name it in spec.teardown.serviceAccounts of the plan and, " +
	"if the controller requires approval, in its option --approval-service-accounts"

// requestedBy returns the users who count as requesters, the latest first, or why they are unknown, so that
// the run cannot be approved.
func requestedBy(run *v1beta1.RecoveryRun) (users []string, why string) {
	did := "requested the run"
	users, why = []string{run.Spec.RequestedBy}, "spec.requestedBy of the run is not set"
	if by := run.Spec.Schedule; by != nil {
		did = fmt.Sprintf("last changed RecoverySchedule %s, which requested the run", by.Name)
		users = by.Authors
		why = fmt.Sprintf("RecoverySchedule %s, which requested the run, has no annotation %s: set it to your user name",
			by.Name, keys.AnnotationChangedBy)
	}
	if len(users) == 0 || users[0] == "" {
		return nil, why
	}
	if account := serviceAccount(users[0]); account != "" && !countsAsUser(run, account) {
		return nil, fmt.Sprintf("service account %s %s, and several users can act as it: %s, or use a user account", account, did, nameAccount)
	}
	for _, earlier := range users[1:] {
		if account := serviceAccount(earlier); account != "" && !countsAsUser(run, account) {
			return nil, fmt.Sprintf(
				"service account %s is in the annotation %s of RecoverySchedule %s or ran refloat wake --for, "+
					"and several users can act as it: %s, or remove the annotation",
				account, keys.AnnotationEarlierAuthors, run.Spec.Schedule.Name, nameAccount)
		}
	}
	return users, ""
}

// approver describes who can approve the run.
func approver(run *v1beta1.RecoveryRun) string {
	if run.Spec.Proposal != nil {
		return "a user"
	}
	by, _ := requestedBy(run)
	var excluded []string
	for _, user := range slices.Concat(by, run.Status.Pinned.PlanAuthors, []string{run.Status.Pinned.PromotedBy}) {
		if user != "" && !among(excluded, user) {
			excluded = append(excluded, user)
		}
	}
	return "a user other than " + recovery.SomeOf(excluded, " and ")
}

// serviceAccount returns NAMESPACE/NAME if the user is a service account; empty otherwise.
func serviceAccount(user string) string {
	const prefix = "system:serviceaccount:"
	if len(user) < len(prefix) || !strings.EqualFold(user[:len(prefix)], prefix) {
		return ""
	}
	return strings.Replace(user[len(prefix):], ":", "/", 1)
}

func countsAsUser(run *v1beta1.RecoveryRun, account string) bool {
	return slices.Contains(recovery.OutgoingPlan(run).Teardown.ServiceAccounts, account)
}
