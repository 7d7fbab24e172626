package check

import (
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/check/verdict"
	"github.com/refloat-dev/refloat/recovery/controller/access"
)

// snapshotStored stores the objects that the check for losses has read (design rule 22). Without them, a run deletes
// only a cluster that is dead, or that never came up and has nothing to lose.
func snapshotStored(ctx context.Context, s *Subject) []Finding {
	preview := s.Loss.Preview
	if preview == nil || s.Renderer.Points == nil {
		return nil
	}
	if s.neverUp || recovery.Repeats(s.run) && !s.scope().FailsOver() { // the next cluster is compared with the one before
		preview.Census = nil
	}
	bounded, cancel := context.WithTimeout(ctx, s.saveLimit())
	defer cancel()
	name, err := s.Renderer.AddSnapshot(bounded, s.scope(), s.run.Name, preview)
	preview.Snapshot, preview.Objects, preview.Census = name, nil, nil
	if err == nil {
		return nil
	}
	preview.Snapshot = ""
	if _, ok := errors.AsType[access.RecordError](err); ok || ctx.Err() != nil {
		return failure(err) // the preflight tries again
	}
	// Users may have worked in a cluster that a failed run left some time ago.
	inUse := s.atStake().Protected(s.run) || preview.Count() > 0
	if inUse && !s.Loss.HalfBuilt(s.run) && s.scope().Intent.Graceful() && !s.scope().IgnoresLoss {
		fault := recovery.Faultf(v1beta1.ReasonUnrecoverable, "Cluster %s was not deleted, because its snapshot was not stored: %v",
			s.Previous.Name, err)
		return failure(fault.WithRemedy("repair the store, or delete the cluster anyway with --override loss --reason …"))
	}
	note := fmt.Sprintf("no snapshot has the objects of Cluster %s: %v", s.Previous.Name, err)
	s.Notes, preview.Notes = append(s.Notes, note), append(preview.Notes, note)
	return nil
}

// roomForSnapshot warns if the store takes no writes. A bucket may keep each of them, so routine checks try only one a day.
func roomForSnapshot(ctx context.Context, s *Subject) []Finding {
	if s.Renderer.Points == nil {
		return nil
	}
	at := s.now
	if !s.thorough() {
		at = at.Truncate(24 * time.Hour)
	}
	if err := s.Renderer.CheckRoom(ctx, at); err != nil {
		return warning("the store takes no snapshot: "+err.Error(), "that stops a teardown. Repair the store")
	}
	return nil
}

// thorough reports whether the check of a plan may be expensive, because a night is near or a user has asked for it.
func (s *Subject) thorough() bool { return s.nightIsNear || verdict.Requested(s.plan) }
