package request

import (
	"context"
	"fmt"
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/internal/username"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/consent"
)

// ApprovalLifetime is the default time after which an unused approval expires.
const ApprovalLifetime = time.Hour

// Consent has what a user adds to an approval.
type Consent struct {
	Reason string
	// Unfenced lets a failover continue although its old cluster may still run.
	Unfenced bool
	// Expires is zero for an approval that does not expire.
	Expires time.Time
	// Confirm returns an error unless the user gives the name of the cluster that the run deletes.
	Confirm func(cluster string) error
}

// ToConfirm returns the cluster that a run deletes if it is approved; empty if there is none.
func ToConfirm(run *v1beta1.RecoveryRun) string {
	if previous := run.Status.Previous; previous != nil && recovery.IntentOf(run).Deletes() {
		return previous.Name
	}
	return ""
}

// Approve approves a run as it was read. It returns a RefusedError if the run needs no approval, or
// if an approval by this user would not count.
func Approve(ctx context.Context, c client.Client, run *v1beta1.RecoveryRun, given Consent) (*v1beta1.RunApproval, error) {
	asked, err := askedOf(run, given.Unfenced)
	if err != nil {
		return nil, err
	}
	if given.Unfenced && given.Reason == "" {
		return nil, RefusedError("--unfenced requires --reason")
	}
	approval, err := answerTo(ctx, c, run, asked, given.Reason)
	if err != nil {
		return nil, err
	}
	if why := consent.WhyNotBy(run, approval.Spec.ApprovedBy); why != "" {
		return nil, RefusedError(fmt.Sprintf("you cannot approve run %s: %s. Ask another user", run.Name, why))
	}
	if cluster := ToConfirm(run); cluster != "" && !given.Unfenced {
		if err := given.Confirm(cluster); err != nil {
			return nil, RefusedError(err.Error())
		}
	}
	approval.Spec.Unfenced = given.Unfenced
	if !given.Expires.IsZero() {
		approval.Spec.ExpiresAt = &metav1.Time{Time: given.Expires}
	}
	if err := c.Create(ctx, approval); err != nil {
		return nil, err
	}
	return approval, nil
}

// Reject ends a run that waits for approval. It needs the same rights as Approve. It returns a RefusedError if the
// run does not wait, or if there is no reason.
func Reject(ctx context.Context, c client.Client, run *v1beta1.RecoveryRun, reason string) (*v1beta1.RunApproval, error) {
	asked, err := askedOf(run, false)
	switch {
	case err != nil && !run.Finished():
		return nil, RefusedError(fmt.Sprintf("run %[1]s does not need approval. To stop it: refloat run cancel %[1]s -n %s --reason WHY",
			run.Name, run.Namespace))
	case err != nil:
		return nil, err
	case strings.TrimSpace(reason) == "":
		return nil, RefusedError("a rejection needs a reason")
	}
	rejection, err := answerTo(ctx, c, run, asked, reason)
	if err != nil {
		return nil, err
	}
	rejection.GenerateName = "rejection-" + rejection.GenerateName
	rejection.Spec.Rejected = true
	if err := c.Create(ctx, rejection); err != nil {
		return nil, err
	}
	return rejection, nil
}

// answerTo returns an approval in the name of the client's user.
func answerTo(ctx context.Context, c client.Client, run *v1beta1.RecoveryRun, digest, reason string) (*v1beta1.RunApproval, error) {
	user, err := username.Ask(ctx, c)
	if err != nil {
		return nil, fmt.Errorf("ask the management cluster for your user name: %w", err)
	}
	return &v1beta1.RunApproval{
		Namespace: run.Namespace, GenerateName: run.Name + "-",
		Spec: v1beta1.RunApprovalSpec{
			RunRef:     v1beta1.RunReference{Name: run.Name},
			Digest:     digest,
			ApprovedBy: user,
			Reason:     reason,
		},
	}, nil
}

// askedOf returns the digest of what the run needs an approval for.
func askedOf(run *v1beta1.RecoveryRun, unfenced bool) (string, error) {
	switch digest := recovery.AwaitedDigest(run); {
	case run.Finished():
		return "", RefusedError(fmt.Sprintf("run %s does not need approval: it has finished", run.Name))
	case digest != "" && unfenced == recovery.AskedUnfenced(run):
		return digest, nil
	case unfenced:
		return "", RefusedError(fmt.Sprintf("run %s does not wait for --unfenced", run.Name))
	}
	return "", RefusedError(fmt.Sprintf("run %s does not need approval", run.Name))
}
