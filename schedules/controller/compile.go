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
}

func (p *pass) compile(ctx context.Context) (*schedules.Timetable, time.Time, error) {
	exceptions, version, again, err := p.exceptions(ctx)
	if err != nil {
		return nil, again, err
	}
	key := client.ObjectKeyFromObject(p.schedule)
	current := revision{uid: p.schedule.UID, generation: p.schedule.Generation, calendar: version}
	cached, _ := p.tables.Load(key)
	if c, ok := cached.(compiled); ok && c.from == current {
		return c.table, again, nil
	}
	table, err := schedules.Compile(&p.schedule.Spec, exceptions)
	if err != nil {
		return nil, again, err
	}
	p.tables.Store(key, compiled{from: current, table: table})
	return table, again, nil
}

// laterError means that nothing can be decided yet. The schedule itself may be valid.
type laterError struct{ error }

func (e *laterError) Unwrap() error { return e.error }

// reread is how often a ConfigMap with a calendar is read again, besides whenever something is due.
const reread = 15 * time.Minute

// unavailable replaces a calendar that cannot be read.
type unavailable struct{ err error }

// Covering implements schedules.Exceptions.
func (u unavailable) Covering(time.Time, *time.Location) (calendar.Entry, bool, error) {
	return calendar.Entry{}, false, u.err
}

// exceptions returns the calendar of the schedule and its version. A missing or invalid calendar
// must not keep clusters down, so its replacement returns errors.
func (p *pass) exceptions(ctx context.Context) (schedules.Exceptions, string, time.Time, error) {
	spec := p.schedule.Spec.Calendar
	if spec == nil {
		p.calendarState(nil)
		return nil, "", time.Time{}, nil
	}
	if spec.URL != "" {
		parsed, version, again, err := p.calendars.get(client.ObjectKeyFromObject(p.schedule), spec, p.now)
		if errors.Is(err, errBeingFetched) {
			return nil, "", again, &laterError{err}
		}
		p.calendarState(err)
		if parsed == nil {
			return unavailable{err}, version, again, nil
		}
		return parsed, version, again, nil
	}
	ref := spec.ExceptConfigMapRef
	held := &corev1.ConfigMap{}
	err := p.Reader.Get(ctx, client.ObjectKey{Namespace: p.schedule.Namespace, Name: ref.Name}, held)
	if err != nil && !apierrors.IsNotFound(err) && !apierrors.IsForbidden(err) {
		return nil, "", time.Time{}, &laterError{fmt.Errorf("read the calendar: %w", err)}
	}
	again := p.now.Add(reread)
	version := "ConfigMap " + string(held.UID) + "/" + held.ResourceVersion
	if err == nil {
		var parsed *calendar.Calendar
		if parsed, err = parsedCalendar(held, ref.Key); err == nil {
			p.calendarState(nil)
			return parsed, version, again, nil
		}
	}
	err = fmt.Errorf("spec.calendar: ConfigMap %s: %w", ref.Name, err)
	p.calendarState(err)
	return unavailable{err}, version + " " + err.Error(), again, nil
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
