// Package planrequest is how a user asks the controller for something that needs the Secrets of a plan, or writes its record.
// The API server checks who asks, and the answer is encrypted to a key that only the asking process has.
package planrequest

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"slices"
	"time"

	"filippo.io/age"
	authenticationv1 "k8s.io/api/authentication/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/fields"
	"k8s.io/apimachinery/pkg/watch"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/internal/forwarder"
	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/manifests/loss"
	"github.com/refloat-dev/refloat/manifests/source/git"
	"github.com/refloat-dev/refloat/recovery/point"
	"github.com/refloat-dev/refloat/recovery/report"
	"github.com/refloat-dev/refloat/recovery/report/pack"
)

// Options are those of a request. Each type uses some of them.
type Options struct {
	// Run is a drill of the plan. The credentials are for its copy.
	Run string `json:"run,omitempty"`
	// Thorough is that of refloat verify.
	Thorough bool `json:"thorough,omitempty"`
	// Hub is the hub to register with.
	Hub string `json:"hub,omitempty"`
	// Commit is the commit to promote.
	Commit string `json:"commit,omitempty"`
	// Since is the earliest time at which an attack can have begun.
	Since metav1.Time `json:"since,omitzero"`
	// Snapshot says what to read of the snapshots.
	Snapshot point.SnapshotQuery `json:"snapshot,omitzero"`
	// Ticket says which recovery point to restore.
	Ticket point.Ticket `json:"ticket,omitzero"`
}

// Answer is the answer to a request. Each type uses some of its fields.
type Answer struct {
	// Error says why there is no result. Denied is true if waiting does not help, because the plan gives the user no access.
	Error  string `json:"error,omitempty"`
	Denied bool   `json:"denied,omitempty"`
	// Lines are output of the command, and Warnings are messages for its user.
	Lines    []string `json:"lines,omitempty"`
	Warnings []string `json:"warnings,omitempty"`
	// Cluster is the name of the cluster that the answer is about; empty if it does not run.
	Cluster string `json:"cluster,omitempty"`
	// Credentials are valid for Lifetime. That is not an instant, because the clocks may differ.
	Credentials forwarder.Upstream `json:"credentials,omitzero"`
	Lifetime    time.Duration      `json:"lifetime,omitempty"`
	// Commit is what the cluster was compared with.
	Commit       string               `json:"commit,omitempty"`
	Loss         *loss.Preview        `json:"loss,omitempty"`
	Verification *report.Verification `json:"verification,omitempty"`
	Snapshots    point.Snapshots      `json:"snapshots,omitzero"`
	// Added are the commits that a promotion adds. Forward is true if they build on that of the plan.
	Added   []git.LogEntry `json:"added,omitempty"`
	Forward bool           `json:"forward,omitempty"`
}

// Limit returns how long the controller may take for a request, from its creation.
func Limit(t v1beta1.RequestType) time.Duration {
	if t == v1beta1.RequestCredentials {
		return 25 * time.Second
	}
	return 5 * time.Minute
}

// Seal encrypts an answer to the recipient of a request.
func Seal(a Answer, recipient string) ([]byte, error) {
	to, err := age.ParseX25519Recipient(recipient)
	if err != nil {
		return nil, fmt.Errorf("spec.recipient: %w", err)
	}
	packed, err := pack.Pack(a)
	if err == nil && len(packed) > pack.Most {
		packed, err = pack.Pack(Answer{
			Error: "the answer is too large for a request. " +
				"Ask a user who may read the Secrets of the namespace to run the command, for a snapshot with --store and --store-key",
		})
	}
	if err != nil {
		return nil, err
	}
	var sealed bytes.Buffer
	w, err := age.Encrypt(&sealed, to)
	if err != nil {
		return nil, err
	}
	_, err = w.Write(packed)
	err = errors.Join(err, w.Close())
	return sealed.Bytes(), err
}

func open(sealed []byte, key age.Identity) (a Answer, err error) {
	r, err := age.Decrypt(bytes.NewReader(sealed), key)
	if err != nil {
		return a, fmt.Errorf("decrypt the answer of the controller: %w", err)
	}
	packed, err := io.ReadAll(r)
	if err == nil {
		err = pack.Unpack(packed, &a)
	}
	if err == nil && a.Error != "" {
		err = errors.New(a.Error)
	}
	return a, err
}

// Ask creates a request and waits for its answer. If the answer has an error, Ask returns both.
func Ask(ctx context.Context, c client.WithWatch, plan *v1beta1.RecoveryPlan, t v1beta1.RequestType, o Options) (Answer, error) {
	timeout := Limit(t) + 5*time.Second
	timedOut := fmt.Errorf("the controller did not answer for plan %s within %s. Check that it runs", plan.Name, text.Duration(timeout))
	ctx, cancel := context.WithTimeoutCause(ctx, timeout, timedOut)
	defer cancel()
	key, err := age.GenerateX25519Identity()
	if err != nil {
		return Answer{}, err
	}
	options, err := json.Marshal(o)
	if err != nil {
		return Answer{}, err
	}
	review := &authenticationv1.SelfSubjectReview{}
	if err := c.Create(ctx, review); err != nil {
		return Answer{}, fmt.Errorf("ask the management cluster for your user name: %w", err)
	}
	request := &v1beta1.PlanRequest{
		Namespace: plan.Namespace, GenerateName: "request-",
		Spec: v1beta1.PlanRequestSpec{
			PlanRef: v1beta1.PlanReference{Name: plan.Name}, Type: t, Options: string(options), Recipient: key.Recipient().String(),
			User: review.Status.UserInfo.Username,
		},
	}
	access := plan.Spec.Access
	active, standby := plan.FailedOverTo(), &v1beta1.RecoveryPlan{}
	if active != "" && c.Get(ctx, client.ObjectKey{Namespace: plan.Namespace, Name: active}, standby) == nil {
		access = slices.Concat(standby.Spec.Access, access) // after a failover, its roles count
	}
	for _, a := range access { // other users can read the request, and need not learn more groups
		if slices.Contains(review.Status.UserInfo.Groups, a.Group) && !slices.Contains(request.Spec.Groups, a.Group) {
			request.Spec.Groups = append(request.Spec.Groups, a.Group)
		}
	}
	if err := c.Create(ctx, request); err != nil {
		return Answer{}, fmt.Errorf("ask the controller: %w", err)
	}
	for request.Status.AnsweredAt == nil && err == nil {
		err = await(ctx, c, request)
	}
	if err != nil && ctx.Err() != nil {
		return Answer{}, context.Cause(ctx)
	}
	if err != nil {
		return Answer{}, fmt.Errorf("wait for the controller: %w", err)
	}
	return open(request.Status.Answer, key)
}

// await updates a request when it changes, or when the watch ends.
func await(ctx context.Context, c client.WithWatch, request *v1beta1.PlanRequest) error {
	w, err := c.Watch(ctx, &v1beta1.PlanRequestList{}, &client.ListOptions{
		Namespace: request.Namespace, FieldSelector: fields.OneTermEqualSelector("metadata.name", request.Name),
		Raw: &metav1.ListOptions{ResourceVersion: request.ResourceVersion},
	})
	if err != nil {
		return err
	}
	defer w.Stop()
	e := <-w.ResultChan() // the end of the context closes it
	if changed, ok := e.Object.(*v1beta1.PlanRequest); ok && e.Type == watch.Modified {
		*request = *changed
		return nil
	}
	return c.Get(ctx, client.ObjectKeyFromObject(request), request)
}
