package loss

import (
	"fmt"
	"time"

	"github.com/prometheus/common/model"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/refloat-dev/refloat/internal/nested"
	"github.com/refloat-dev/refloat/manifests"
	"github.com/refloat-dev/refloat/manifests/kinds"
	"github.com/refloat-dev/refloat/manifests/verify"
)

// wholeKinds are read with all their fields: volumes, Services that may serve them, backups, and
// ServiceAccounts without managedFields. Workloads that may store data on nodes and custom
// resources that represent external data are also read completely.
var wholeKinds = map[string]bool{
	"ServiceAccount": true, "Service": true, "PersistentVolume": true, "PersistentVolumeClaim": true,
	"Backup.velero.io": true, "BackupStorageLocation.velero.io": true, "PodVolumeBackup.velero.io": true, "DataUpload.velero.io": true,
	"VolumeSnapshot.snapshot.storage.k8s.io": true, "VolumeSnapshotContent.snapshot.storage.k8s.io": true,
}

func whole(gk schema.GroupKind, categories []string) bool {
	return wholeKinds[gk.String()] || kinds.Of(gk).DataOnNodes || holdsOutside(gk, categories) != nil
}

// needed reports whether all fields of an object are needed. For workloads, this is only the
// case if they store data on nodes.
func needed(o *unstructured.Unstructured) bool {
	if !kinds.Of(o.GroupVersionKind().GroupKind()).DataOnNodes {
		return true
	}
	paths, _ := directories(o)
	return len(paths) > 0
}

// sources contains backups and snapshots.
type sources struct {
	limit     time.Duration
	now       time.Time
	neededAt  time.Time
	backups   []*backup
	snapshots map[manifests.ID][]snapshot // by claim
	volumes   []*verify.Live              // claims, to count the volumes that a backup must contain
	notes     []string
}

// snapshot is a snapshot of a claim.
type snapshot struct {
	name   string
	at     time.Time
	handle string
	why    string // why the snapshot does not count; empty if it can
}

// gather collects the backups and snapshots among the live objects.
func gather(live []verify.Live, rules Rules) *sources {
	s := &sources{limit: rules.MaxBackupAge, now: rules.Now, neededAt: rules.neededAt(), snapshots: map[manifests.ID][]snapshot{}}
	byID := map[manifests.ID]*verify.Live{}
	for i := range live {
		if live[i].Object != nil {
			byID[live[i].ID] = &live[i]
		}
	}
	parts, served := partsOf(live), servedAt(live)
	for i := range live {
		l := &live[i]
		if l.Object == nil || l.Deleting {
			continue
		}
		switch l.ID.GroupKind().String() {
		case "Backup.velero.io":
			s.backups = append(s.backups, newBackup(l, byID, parts, served))
		case "VolumeSnapshot.snapshot.storage.k8s.io":
			claim := manifests.ID{Kind: "PersistentVolumeClaim", Namespace: l.ID.Namespace, Name: nested.String(l.Object.Object, "spec", "source", "persistentVolumeClaimName")}
			if claim.Name != "" {
				s.snapshots[claim] = append(s.snapshots[claim], snapshotOf(l, byID))
			}
		case "PersistentVolumeClaim":
			s.volumes = append(s.volumes, l)
		}
	}
	if s.limit <= 0 && (len(s.backups) > 0 || len(s.snapshots) > 0) {
		s.notes = append(s.notes, "backups and snapshots are ignored, because spec.teardown.loss.maxBackupAge is not set")
	}
	return s
}

func snapshotOf(l *verify.Live, byID map[manifests.ID]*verify.Live) snapshot {
	s := snapshot{name: l.ID.String(), at: at(l.Object, "status", "creationTime")}
	ready, _, _ := unstructured.NestedBool(l.Object.Object, "status", "readyToUse")
	content := byID[manifests.ID{Group: l.ID.Group, Kind: "VolumeSnapshotContent", Name: nested.String(l.Object.Object, "status", "boundVolumeSnapshotContentName")}]
	switch {
	case !ready || s.at.IsZero():
		s.why = "is not ready to use"
	case content == nil:
		s.why = "has no content"
	case nested.String(content.Object.Object, "status", "snapshotHandle") == "":
		s.why = "has no handle in its storage"
	case caveatOfDriver(nested.String(content.Object.Object, "spec", "driver")) != "":
		s.why = "may be deleted with the cluster: " + caveatOfDriver(nested.String(content.Object.Object, "spec", "driver"))
	default:
		s.handle = nested.String(content.Object.Object, "status", "snapshotHandle")
	}
	return s
}

// stale returns why a backup of that age does not count, or an empty string.
func (s *sources) stale(what string, made time.Time) string {
	age := s.now.Sub(made)
	switch {
	case s.limit <= 0:
		return what + " covers it, but spec.teardown.loss.maxBackupAge is not set"
	case made.IsZero() || age > s.limit:
		return fmt.Sprintf("%s covers it, but is too old: %s, at most %s allowed", what, model.Duration(age.Round(time.Minute)), model.Duration(s.limit))
	}
	return ""
}

// staleBackup is like stale. The Velero of a new cluster deletes an expired backup when it first reads the bucket.
func (s *sources) staleBackup(b *backup) string {
	if !b.expires.IsZero() && b.expires.Before(s.neededAt) {
		return fmt.Sprintf("%s covers it, but expires at %s, before the next cluster can restore it; raise its ttl", b.name, b.expires.UTC().Format(time.RFC3339))
	}
	return s.stale(b.name, b.at)
}

// object reports whether a backup contains the current version of an object. If not, why
// describes the closest match, if any.
func (s *sources) object(l *verify.Live) (covered bool, why string) {
	for _, b := range s.backups {
		if b.unfit != "" || !b.selects(l) {
			continue
		}
		reason := s.staleBackup(b)
		if reason == "" && !lastChange(l).Before(b.at) {
			reason = fmt.Sprintf("%s is older than its last change", b.name)
		}
		if reason == "" {
			return true, fmt.Sprintf("%s of %s contains it", b.name, b.at.UTC().Format(time.RFC3339))
		}
		why = reason
	}
	return false, why
}

// lastChange returns the time of the last recorded change, or the creation time.
func lastChange(l *verify.Live) time.Time {
	at := l.Created
	for _, w := range l.Writers {
		if w.Time.After(at) {
			at = w.Time
		}
	}
	return at
}

// data reports whether a snapshot or backup contains the data of a volume.
func (s *sources) data(v volume) (covered bool, why string) {
	if v.claim == nil {
		return false, ""
	}
	for _, snap := range s.snapshots[v.claim.ID] {
		reason := snap.name + " " + snap.why
		if snap.why == "" {
			if reason = s.stale(snap.name, snap.at); reason == "" && snap.at.Before(v.claim.Created) {
				reason = snap.name + " belongs to an earlier claim"
			}
		}
		if reason == "" {
			return true, fmt.Sprintf("%s of %s contains it in its storage (%s)", snap.name, snap.at.UTC().Format(time.RFC3339), snap.handle)
		}
		why = reason
	}
	for _, b := range s.backups {
		if b.unfit != "" || !b.selects(v.claim) {
			continue
		}
		reason := b.withoutData(v.claim, s.volumes)
		if reason == "" && v.caveat != "" && !b.claims[v.claim.UID] {
			reason = b.name + " has only a snapshot of it; " + v.caveat // the snapshot is in the same storage as the volume
		}
		if reason == "" {
			reason = s.staleBackup(b)
		}
		if reason == "" {
			return true, fmt.Sprintf("%s of %s contains it", b.name, b.at.UTC().Format(time.RFC3339))
		}
		why = reason
	}
	return false, why
}

// at returns a time in an object, or the zero time.
func at(u *unstructured.Unstructured, path ...string) time.Time {
	t, err := time.Parse(time.RFC3339, nested.String(u.Object, path...))
	if err != nil {
		return time.Time{}
	}
	return t
}
