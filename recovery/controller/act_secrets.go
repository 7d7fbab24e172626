package controller

import (
	"context"
	"fmt"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/controller/rendering"
	"github.com/refloat-dev/refloat/recovery/engine"
)

func (r *Reconciler) writeBootstrapSecrets(ctx context.Context, o recovery.Observation) error {
	secrets, err := r.BootstrapSecrets(ctx, o.Run)
	if err != nil {
		return err
	}
	saved, note, err := r.keptSecrets(ctx, o.Run)
	if err != nil {
		return err
	}
	if len(saved) > 0 {
		m, err := rendering.Unpacked(r.work, o.Run.UID)
		if err != nil {
			return err
		}
		secrets = append(secrets, engine.KeptToWrite(saved, secrets, m.Rendered.State, o.Run.Status.Retried != nil)...)
	}
	target, err := r.ownedTarget(ctx, o)
	if err != nil {
		return err
	}
	if err := r.Engine.WriteBootstrapSecrets(ctx, target, secrets); err != nil {
		return err
	}
	return r.update(ctx, o, func(run *v1beta1.RecoveryRun, now time.Time) {
		recovery.RecordAdvance(run, text.Count(len(secrets), "Secret")+" written"+note, now)
	})
}

// keptSecrets returns the saved Secrets, and a note with those that the cluster does not get.
func (r *Reconciler) keptSecrets(ctx context.Context, run *v1beta1.RecoveryRun) (saved []corev1.Secret, note string, err error) {
	bounded, cancel := context.WithTimeout(ctx, recallTimeout)
	defer cancel()
	saved, err = r.renderer.KeptSecrets(bounded, run)
	if err != nil && recovery.FailsOver(run) && !recovery.IntentOf(run).Graceful() { // the store may have failed with the cluster
		r.event(run, v1beta1.ReasonWarning, "the failover continues without some kept Secrets: %v", err)
		return saved, fmt.Sprintf("; not all were kept: %v", err), nil
	}
	var missing []string
	for _, n := range run.Status.Pinned.Plan.KeptSecrets {
		if !slices.ContainsFunc(saved, func(s corev1.Secret) bool { return s.Namespace == n.Namespace && s.Name == n.Name }) {
			missing = append(missing, n.Namespace+"/"+n.Name)
		}
	}
	switch {
	case len(missing) > 0 && run.Spec.Operation == v1beta1.OperationDrill:
		note = "; a drill gets no kept Secrets"
	case len(missing) > 0:
		note = "; no copy was saved yet of " + recovery.Some(missing)
	}
	return saved, note, err
}

// keepSecretsAgain saves what controllers have changed since the preflight, such as a password that the last backup
// already has. It only warns, because the preflight has saved a copy.
func (r *Reconciler) keepSecretsAgain(ctx context.Context, run *v1beta1.RecoveryRun) {
	ctx, cancel := context.WithTimeout(ctx, recallTimeout)
	defer cancel()
	if err := r.renderer.KeepSecrets(ctx, run, *recovery.Outgoing(run)); err != nil {
		r.event(run, v1beta1.ReasonWarning, "the kept Secrets are those of the preflight: %v", err)
	}
}
