package backup

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	"golang.org/x/sync/errgroup"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	k8slabels "k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/wait"
	"k8s.io/client-go/util/retry"
	"k8s.io/utils/clock"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/keys"
	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/internal/username"
)

const (
	// progressName is the ConfigMap in kube-system that lets an interrupted restore continue.
	progressName = "refloat-restore"
	keyBackup    = "backup"
	keyPhase     = "phase"
	phaseWriting = "Writing"
	phaseLinking = "Linking"
	phaseWritten = "Written"

	// atOnce limits concurrent requests.
	atOnce     = 8
	fieldOwner = client.FieldOwner("refloat-restore")
)

var errOtherRestore = errors.New("another restore writes to this cluster; wait until it ends, then repeat this command")

// Management is a management cluster to back up or to restore.
type Management struct {
	// Client must not use a cache.
	Client client.WithWatch
	// Server is the URL of the API server, and CA the PEM bundle that verifies it.
	Server string
	CA     []byte
	Clock  clock.PassiveClock
}

// Restore writes the objects of a backup to an empty cluster. Clusters, schedules and policies stay
// paused until Unpause. If Restore is interrupted, call it again with the same backup. It returns
// notes about objects that need attention, also with ErrIncomplete.
func (m *Management) Restore(ctx context.Context, b *Backup) (notes []string, err error) {
	user, err := m.user(ctx)
	if err != nil {
		return nil, err
	}
	objects, notes, err := prepare(b, user)
	if err != nil {
		return nil, err
	}
	progress, err := m.begin(ctx, b, objects)
	if err != nil {
		return nil, err
	}
	if progress.Data[keyPhase] == phaseWritten {
		left := incomplete(progress)
		if len(left) == 0 {
			return notes, nil
		}
		// The other namespaces may be in use already.
		objects = slices.DeleteFunc(objects, func(o *object) bool { return o.GetNamespace() != "" && !slices.Contains(left, o.GetNamespace()) })
	}
	refused := &refusals{namespaces: map[string]error{}, runs: map[string]error{}}
	more, err := m.write(ctx, objects, progress, refused)
	if err != nil {
		return nil, err
	}
	progress.Data[keyRefused] = strings.Join(slices.Sorted(maps.Keys(refused.namespaces)), " ")
	if err := m.advance(ctx, progress, phaseWritten); err != nil {
		return nil, err
	}
	leftOut, err := refused.result()
	return slices.Concat(notes, more, leftOut), err
}

func (m *Management) write(
	ctx context.Context, objects []*object, progress *corev1.ConfigMap, refused *refusals,
) (notes []string, err error) {
	uids := renamed{}
	for _, level := range inOrder(objects) {
		more, err := m.createAll(ctx, level, uids, progress.Data[keyPhase] == phaseWriting, refused)
		if err != nil {
			return nil, err
		}
		notes = append(notes, more...)
	}
	if progress.Data[keyPhase] == phaseWriting {
		if err := m.advance(ctx, progress, phaseLinking); err != nil {
			return nil, err
		}
	}
	// Objects refer to each other's UIDs in circles, so these are written when all are known. The
	// status comes first, because link shows runs to the controller.
	for _, write := range []func(context.Context, *object) error{m.writeStatus, m.link} {
		err := each(ctx, objects, func(ctx context.Context, i int) error {
			return refused.tolerate(objects[i], func() error { return write(ctx, uids.in(objects[i])) })
		})
		if err != nil {
			return nil, err
		}
	}
	return notes, nil
}

func (m *Management) advance(ctx context.Context, progress *corev1.ConfigMap, phase string) error {
	progress.Data[keyPhase] = phase
	if err := m.Client.Update(ctx, progress); apierrors.IsConflict(err) {
		return errOtherRestore
	} else if err != nil {
		return fmt.Errorf("record the restore in ConfigMap kube-system/%s: %w", progressName, err)
	}
	return nil
}

func (m *Management) user(ctx context.Context) (string, error) {
	name, err := username.Ask(ctx, m.Client)
	if err != nil {
		return "", fmt.Errorf("read the name of the user: %w", err)
	}
	return name, nil
}

// progress returns the record of a restore; nil if there is none.
func (m *Management) progress(ctx context.Context) (*corev1.ConfigMap, error) {
	record := &corev1.ConfigMap{}
	err := m.Client.Get(ctx, client.ObjectKey{Namespace: metav1.NamespaceSystem, Name: progressName}, record)
	if apierrors.IsNotFound(err) {
		return nil, nil
	}
	if err != nil {
		return nil, fmt.Errorf("read ConfigMap kube-system/%s: %w", progressName, err)
	}
	return record, nil
}

// begin returns the record of this restore. It creates one only in an empty cluster.
func (m *Management) begin(ctx context.Context, b *Backup, objects []*object) (*corev1.ConfigMap, error) {
	digest, err := b.Digest()
	if err != nil {
		return nil, err
	}
	record, err := m.progress(ctx)
	switch {
	case err != nil:
		return nil, err
	case record != nil && record.Data[keyBackup] != digest:
		return nil, fmt.Errorf("this cluster was restored from another backup, taken at %s; use that file or an empty cluster",
			record.Data["takenAt"])
	case record != nil:
		return record, nil
	}
	if err := m.refuseUnfit(ctx, objects); err != nil {
		return nil, err
	}
	record = &corev1.ConfigMap{
		Namespace: metav1.NamespaceSystem, Name: progressName,
		Data: map[string]string{keyBackup: digest, keyPhase: phaseWriting, "takenAt": b.TakenAt.UTC().Format("2006-01-02T15:04:05.000Z")},
	}
	if err := m.Client.Create(ctx, record); apierrors.IsAlreadyExists(err) {
		return nil, errOtherRestore
	} else if err != nil {
		return nil, fmt.Errorf("record the restore in ConfigMap kube-system/%s: %w", progressName, err)
	}
	return record, nil
}

// refuseUnfit returns an error if the cluster lacks a kind of the backup or is not empty.
func (m *Management) refuseUnfit(ctx context.Context, objects []*object) error {
	k, err := m.kinds(ctx)
	if err != nil {
		return err
	}
	known, coming := map[schema.GroupKind]bool{}, map[string]bool{}
	for kind := range k {
		known[kind.GroupKind()] = true
	}
	for _, o := range objects {
		kind := o.GroupVersionKind()
		if _, err := m.Client.RESTMapper().RESTMapping(kind.GroupKind(), kind.Version); err != nil || !known[kind.GroupKind()] {
			return fmt.Errorf("the backup has %s, but this cluster does not serve that kind in %s. Install the same providers and Refloat first",
				nameOf(o), o.GetAPIVersion())
		}
		coming[kind.Group+nameOf(o)] = !shared(o)
	}
	for kind := range k {
		existing, err := m.list(ctx, kind)
		if err != nil {
			return err
		}
		for _, o := range existing {
			if ours(o) || kindOf(o) == clusterKind || coming[kind.Group+nameOf(o)] {
				return fmt.Errorf("this cluster is not empty: it has %s. Restore into a new management cluster", nameOf(o))
			}
		}
	}
	return nil
}

func each(ctx context.Context, objects []*object, do func(ctx context.Context, i int) error) error {
	group, ctx := errgroup.WithContext(ctx)
	group.SetLimit(atOnce)
	for i, o := range objects {
		group.Go(func() error {
			if err := do(ctx, i); err != nil {
				return fmt.Errorf("%s: %w", nameOf(o), err)
			}
			return nil
		})
	}
	return group.Wait()
}

// createAll calls create for the objects, adds their UIDs to uids, and returns the notes.
func (m *Management) createAll(ctx context.Context, objects []*object, uids renamed, replace bool, refused *refusals) ([]string, error) {
	created, notes := make([]types.UID, len(objects)), make([]string, len(objects))
	err := each(ctx, objects, func(ctx context.Context, i int) error {
		return refused.tolerate(objects[i], func() error {
			live, note, err := m.create(ctx, uids.fresh(objects[i]), replace)
			if err == nil {
				created[i], notes[i] = live.GetUID(), note
			}
			return err
		})
	})
	if err != nil {
		return nil, err
	}
	for i, o := range objects {
		uids[o.GetUID()] = created[i]
	}
	return text.Without(notes, ""), nil
}

func (m *Management) get(ctx context.Context, like *object) (*object, error) {
	live := &object{}
	live.SetGroupVersionKind(like.GroupVersionKind())
	return live, m.Client.Get(ctx, keyOf(like), live)
}

// conflictBackoff returns how long to retry a write that races with a controller.
func conflictBackoff() wait.Backoff {
	backoff := retry.DefaultBackoff
	backoff.Steps, backoff.Factor = 8, 2
	return backoff
}

// change calls write with the current object until there is no conflict with a controller.
func (m *Management) change(ctx context.Context, like *object, write func(live *object) error) error {
	return retry.RetryOnConflict(conflictBackoff(), func() error {
		live, err := m.get(ctx, like)
		if err != nil {
			return err
		}
		return write(live)
	})
}

func (m *Management) writeStatus(ctx context.Context, want *object) error {
	if !ours(want) || want.Object["status"] == nil {
		return nil
	}
	return m.change(ctx, want, func(live *object) error {
		live.Object["status"] = want.Object["status"]
		return m.Client.Status().Update(ctx, live, fieldOwner)
	})
}

// link writes the annotations with the new UIDs, and gives the fields back to their managers.
// Otherwise, Cluster API and Flux could not remove these fields with server-side apply.
func (m *Management) link(ctx context.Context, want *object) error {
	if shared(want) {
		return nil
	}
	return m.change(ctx, want, func(live *object) error {
		annotations := k8slabels.Merge(live.GetAnnotations(), want.GetAnnotations())
		if kindOf(want) == runKind {
			// It keeps the old UID, so that the run is refused as a copy if it ever loses its status.
			annotations[keys.AnnotationRequestUID] = live.GetAnnotations()[keys.AnnotationRequestUID]
			if labels := live.GetLabels(); want.GetLabels()[keys.LabelPast] == "" {
				delete(labels, keys.LabelPast)
				live.SetLabels(labels)
			}
		}
		if spec, found, _ := unstructured.NestedMap(want.Object, "spec"); found && kindOf(want) == recordKind {
			for _, field := range []string{"active", "incarnation"} { // they have the UIDs of runs and Clusters
				if spec[field] != nil {
					set(live, spec[field], "spec", field)
				}
			}
		}
		live.SetAnnotations(annotations)
		ofStatus := slices.DeleteFunc(live.GetManagedFields(), func(e metav1.ManagedFieldsEntry) bool { return e.Subresource != "status" })
		live.SetManagedFields(append(want.GetManagedFields(), ofStatus...))
		return m.Client.Update(ctx, live, fieldOwner)
	})
}
