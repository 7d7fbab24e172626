package controller

import (
	"context"
	"errors"
	"fmt"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/schedules"
	"github.com/refloat-dev/refloat/schedules/calendar"
)

// revision identifies the input of a timetable.
type revision struct {
	uid        types.UID
	generation int64
	calendar   string
}

// compiled is cached, because schedules are reconciled far more often than edited.
type compiled struct {
	from  revision
	table *schedules.Timetable
	// invalid is why there is no table. unreadable is why it lacks the current calendar.
	invalid, unreadable error
	// readAt is when the calendar was read, and again when it must be read at the latest.
	readAt, again time.Time
}

const (
	// reread is how often a ConfigMap with a calendar is read again, besides whenever something is due.
	reread = 15 * time.Minute
	// sharedRead is how long the plans of a schedule share one read of it.
	sharedRead = 5 * time.Second
)

// compile returns the timetable of a schedule. An error means that nothing can be decided yet, not that the schedule is invalid.
func (r *Reconciler) compile(ctx context.Context, schedule *v1beta1.RecoverySchedule, now time.Time) (compiled, error) {
	key := client.ObjectKeyFromObject(schedule)
	stored, _ := r.tables.Load(key)
	last, _ := stored.(compiled)
	c := compiled{from: revision{uid: schedule.UID, generation: schedule.Generation}, readAt: now}
	var parsed *calendar.Calendar
	switch spec := schedule.Spec.Calendar; {
	case spec == nil:
	case spec.URL != "":
		parsed, c.from.calendar, c.again, c.unreadable = r.calendars.get(key, spec, now)
		if errors.Is(c.unreadable, errBeingFetched) {
			return c, c.unreadable
		}
	case last.from.uid == c.from.uid && last.from.generation == c.from.generation && now.Sub(last.readAt).Abs() < sharedRead:
		return last, nil
	default:
		ref, held := spec.ExceptConfigMapRef, &corev1.ConfigMap{}
		err := r.Reader.Get(ctx, client.ObjectKey{Namespace: key.Namespace, Name: ref.Name}, held)
		if err != nil && !apierrors.IsNotFound(err) && !apierrors.IsForbidden(err) {
			return c, fmt.Errorf("read the calendar: %w", err)
		}
		if err == nil {
			parsed, err = parsedCalendar(held, ref.Key)
		}
		if err != nil {
			c.unreadable = fmt.Errorf("spec.calendar: ConfigMap %s: %w", ref.Name, err)
		}
		c.from.calendar, c.again = fmt.Sprintf("ConfigMap %s/%s %v", held.UID, held.ResourceVersion, err), now.Add(reread)
	}
	var exceptions schedules.Exceptions
	if parsed != nil {
		exceptions = parsed
	} else if c.unreadable != nil { // a missing or invalid calendar must not keep clusters down
		exceptions = unavailable{c.unreadable}
	}
	if c.from == last.from {
		c.table, c.invalid = last.table, last.invalid
	} else {
		c.table, c.invalid = schedules.Compile(&schedule.Spec, exceptions)
	}
	r.tables.Store(key, c)
	return c, nil
}

// unavailable replaces a calendar that cannot be read.
type unavailable struct{ err error }

// Covering implements schedules.Exceptions.
func (u unavailable) Covering(time.Time, *time.Location) (calendar.Entry, bool, error) {
	return calendar.Entry{}, false, u.err
}

func parsedCalendar(held *corev1.ConfigMap, key string) (*calendar.Calendar, error) {
	text, ok := held.Data[key]
	if !ok {
		return nil, fmt.Errorf("key %s not found", key)
	}
	parsed, err := calendar.Parse([]byte(text))
	if err != nil {
		return nil, fmt.Errorf("key %s: %w", key, err)
	}
	return parsed, nil
}
