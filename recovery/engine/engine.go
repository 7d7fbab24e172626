// Package engine renders the manifests of a commit, and applies and verifies them on a cluster. It
// knows neither runs nor how clusters are created.
package engine

import (
	"context"
	"errors"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/client-go/rest"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/apply"
	"github.com/refloat-dev/refloat/manifests/check/lint"
	"github.com/refloat-dev/refloat/manifests/check/validate"
	"github.com/refloat-dev/refloat/manifests/drill"
	"github.com/refloat-dev/refloat/manifests/gitops"
	"github.com/refloat-dev/refloat/manifests/loss"
	"github.com/refloat-dev/refloat/manifests/packed"
	"github.com/refloat-dev/refloat/manifests/redact"
	"github.com/refloat-dev/refloat/manifests/source"
	"github.com/refloat-dev/refloat/manifests/source/git"
	"github.com/refloat-dev/refloat/manifests/source/inputs"
	"github.com/refloat-dev/refloat/providers/capi/template"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/data"
	"github.com/refloat-dev/refloat/recovery/report"
)

// Engine renders, applies and verifies the manifests of a commit. Errors that a retry cannot fix
// are recovery.Faults.
type Engine interface {
	// Render fetches one commit, renders the manifests of the cluster and of the workloads, and
	// checks that the workloads can be ordered. It writes nothing.
	Render(ctx context.Context, request RenderRequest) (*Rendered, error)
	// WriteBootstrapSecrets writes the bootstrap Secrets and creates their namespaces as needed.
	WriteBootstrapSecrets(ctx context.Context, target Target, secrets []BootstrapSecret) error
	// Apply applies the workloads wave by wave, and waits until Flux or Argo CD agrees. It returns the result of
	// each object, also together with an error.
	Apply(
		ctx context.Context, rendered *Rendered, target Target, limits ApplyLimits, onProgress func(recovery.Activity),
	) ([]report.Object, error)
	// Verify compares the live cluster with the rendered manifests, without a cache.
	Verify(
		ctx context.Context, rendered *Rendered, target Target, settings VerifySettings, onProgress func(recovery.Activity),
	) (*Verified, error)
	// Loss returns what would be lost if the cluster were recreated from the rendered manifests. It
	// reads without a cache, changes nothing and does not use the Guard.
	Loss(ctx context.Context, rendered *Rendered, target Target, settings LossSettings) (*loss.Preview, error)
	// Suspend suspends the objects of Flux and Argo CD that a cluster has already, as RenderRequest.Suspension does
	// with rendered ones. Resume undoes both, and calls resumed for each object. Both can be repeated.
	Suspend(ctx context.Context, target Target) error
	Resume(ctx context.Context, target Target, resumed func(manifests.ID)) error
	// Rehearse returns which objects the API server of a new cluster would refuse. It uses dry runs
	// on the present cluster, unless present is nil.
	Rehearse(ctx context.Context, rendered *Rendered, present *rest.Config) (*validate.Result, error)
	// Probe checks what the Git reference points to in the repository and in each mirror. It
	// downloads nothing.
	Probe(ctx context.Context, request RenderRequest, each time.Duration) ([]git.Probed, error)
	// Lint checks a rendering of the plan for problems on a cluster that is created now. The report must not be changed.
	Lint(rendered *Rendered, plan v1beta1.RecoveryPlanSpec, now time.Time) (*lint.Report, error)
}

// Rendered is the result of Render.
type Rendered struct {
	Commit     string
	CommitTime time.Time
	// Author is as in git.Snapshot.
	Author string
	// Origin is where the commit came from and who signed it.
	Origin report.Origin
	// SignedBy are the verified signatures.
	SignedBy []git.Signature
	// Digest is for the workload manifests, ClusterDigest for the cluster's.
	Digest, ClusterDigest string
	// RebuildDigest is for both as a rebuild renders them, without the changes for a drill.
	RebuildDigest string
	// Replayed is true if the inputs are those of a recovery point.
	Replayed bool
	// ClusterPathDigest is ClusterDigest without the directories of a switch. The two differ only in a failover.
	ClusterPathDigest string
	// State are the rendered workload objects. There is at least one.
	State []manifests.Object
	// Units group the objects of State. Each unit comes after those that it waits for.
	Units []manifests.Unit
	// Makers is as in gitops.Result. A drill or a run that suspends definitions does not change it.
	Makers map[manifests.ID]manifests.Maker
	// Frozen are releases that would render differently the next time.
	Frozen []gitops.FrozenRelease
	// Pins are the charts, other repositories and artifacts that were fetched.
	Pins []source.Pin
	// OnlyCached describes the other repositories that only the cache could serve, with Confirm.
	OnlyCached []string
	// Logins is as in gitops.Result. It is empty for a recovery point, which has to work without Git.
	Logins []gitops.Login
	// Waves is the number of waves in which State is applied.
	Waves int
	// Cluster and Live are the same as in ClusterPath.
	Cluster, Live []template.Source
	// Directories are the manifests of a failover's switch, by call.
	Directories map[string][]template.Source
	// BootstrapSecretNamespaces and KnownKinds are copied from the request, for ordering.
	BootstrapSecretNamespaces []string
	KnownKinds                KnownKinds
	Warnings                  []string
	// Unread are the charts and sources that Options.Partial has skipped.
	Unread []manifests.Problem
	// Stuck is set if the declared order can never finish on a new cluster.
	Stuck error
	// Suspended is true if State keeps Flux and Argo CD from acting.
	Suspended bool
	// Drilled are the changes of the drill profile.
	Drilled []drill.Change
	// Volumes names the claims and databases of the manifests, also those that a drill omits.
	Volumes []string
	// Data is nil unless runs back up and restore data with these manifests.
	Data *data.Plan
	// Confidential are texts of the manifests that no message may quote.
	Confidential *redact.Texts
	// Read has what was read besides the inputs of expanded.
	Read *inputs.Set
	// expanded is the rendering before the changes for a run.
	expanded *gitops.Result
	pool     *packed.Pool
	// given are the bootstrap Secrets, and ignore are the findings that the repository ignores, for Lint.
	given  []gitops.BootstrapSecret
	ignore []lint.Ignore
	// forDrill is true if the drill profile was applied. fromCopy is true if a recovery point or a mirror
	// may have replaced a source that the GitOps tool reads.
	forDrill, fromCopy bool
	// served is set by Checked.
	served map[string]bool
}

// Warn adds a warning before the others, because a report keeps only the first ones.
func (r *Rendered) Warn(warning string) { r.Warnings = append([]string{warning}, r.Warnings...) }

// Inputs returns what a rendering with RenderRequest.Record has read, up to limit bytes.
func (r *Rendered) Inputs(ctx context.Context, limit int) (*inputs.Content, error) {
	if r.Read == nil {
		return nil, errors.New("the rendering did not record its inputs")
	}
	if r.expanded == nil { // another implementation of Engine
		return inputs.Collect(ctx, limit, r.Read)
	}
	return inputs.Collect(ctx, limit, r.Read, r.expanded.Inputs)
}

// CommitError is an error of Render after the commit was fetched.
type CommitError struct {
	Commit, Author string
	Err            error
}

func (e *CommitError) Error() string { return e.Err.Error() }
func (e *CommitError) Unwrap() error { return e.Err }

// Target is the cluster to write to.
type Target struct {
	Config *rest.Config
	// Reads is a connection with read-only permissions; nil means Config.
	Reads *rest.Config
	// Guard checks, before the first write, that Config connects to the pinned cluster.
	Guard func(context.Context) error
	// Simulated is true when no containers run in the cluster.
	Simulated bool
}

// BootstrapSecret is a bootstrap Secret to write.
type BootstrapSecret struct {
	// Kept is true for a Secret of spec.keptSecrets, which is written with all its labels and annotations.
	Kept bool
	// IfMissing leaves a Secret that the cluster has already.
	IfMissing bool
	Namespace string
	Secret    *corev1.Secret
}

// ApplyLimits limits Apply.
type ApplyLimits struct {
	// Timeout is per object.
	Timeout time.Duration
	// Hold is optional.
	Hold *apply.Hold
	// Inherited is true when an earlier run has applied manifests to the cluster, possibly
	// different ones.
	Inherited bool
}
