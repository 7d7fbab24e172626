package simulation

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/api/v1beta1/crds"
	"github.com/refloat-dev/refloat/internal/helper"
	"github.com/refloat-dev/refloat/internal/yamldoc"
	"github.com/refloat-dev/refloat/schedules"
	"github.com/refloat-dev/refloat/schedules/calendar"
)

// Input has the objects of a simulation, from a file or from the management cluster.
type Input struct {
	Schedules  []v1beta1.RecoverySchedule
	Plans      []v1beta1.RecoveryPlan
	Holds      []v1beta1.Hold
	Records    []v1beta1.ClusterRecord
	ConfigMaps []corev1.ConfigMap
	// Calendar replaces the calendar of each schedule. It can be nil.
	Calendar *calendar.Calendar
	// Ignored has the apiVersion and kind of each other document of a file.
	Ignored []string
}

// ReadFile decodes YAML documents with the kinds that a simulation needs, and refuses their unknown fields.
// The name is for messages.
func ReadFile(name string, content []byte) (*Input, error) {
	in := &Input{}
	if n, err := yamldoc.Each(content, in.add); err != nil {
		return nil, fmt.Errorf("%s, document %d: %w", name, n, yamldoc.Explain(err))
	}
	if len(in.Schedules) == 0 {
		return nil, fmt.Errorf("no RecoverySchedule found in %s", name)
	}
	return in, nil
}

// add decodes a document into a new item of the list for its kind.
func (in *Input) add(document []byte) error {
	var meta metav1.TypeMeta
	if err := yaml.Unmarshal(document, &meta); err != nil {
		return err
	}
	kind := meta.GroupVersionKind()
	switch kind {
	case v1beta1.GroupVersion.WithKind("RecoverySchedule"):
		return crds.Decode(document, newItem(&in.Schedules))
	case v1beta1.GroupVersion.WithKind("RecoveryPlan"):
		return crds.DecodePlan(document, newItem(&in.Plans))
	case v1beta1.GroupVersion.WithKind("Hold"):
		return yamldoc.Decode(document, newItem(&in.Holds))
	case corev1.SchemeGroupVersion.WithKind("ConfigMap"):
		return yamldoc.Decode(document, newItem(&in.ConfigMaps))
	}
	if kind.Group == v1beta1.GroupVersion.Group && kind.Version != v1beta1.GroupVersion.Version {
		return fmt.Errorf("apiVersion is %s, but must be %s", meta.APIVersion, v1beta1.GroupVersion)
	}
	if meta.Kind == "" {
		return errors.New("kind is missing")
	}
	in.Ignored = append(in.Ignored, meta.APIVersion+" "+meta.Kind)
	return nil
}

// newItem appends an empty item to a list, and returns its address.
func newItem[T any](list *[]T) *T {
	var empty T
	*list = append(*list, empty)
	return &(*list)[len(*list)-1]
}

// ReadCluster reads a schedule from the management cluster, with its calendar and the plans, holds and records of its namespace.
func ReadCluster(ctx context.Context, c client.Reader, key client.ObjectKey) (*Input, error) {
	var schedule v1beta1.RecoverySchedule
	if err := c.Get(ctx, key, &schedule); err != nil {
		return nil, err
	}
	var (
		plans   v1beta1.RecoveryPlanList
		holds   v1beta1.HoldList
		records v1beta1.ClusterRecordList
	)
	for _, list := range []client.ObjectList{&plans, &holds, &records} {
		if err := c.List(ctx, list, client.InNamespace(key.Namespace)); err != nil {
			return nil, err
		}
	}
	in := &Input{Schedules: []v1beta1.RecoverySchedule{schedule}, Plans: plans.Items, Holds: holds.Items, Records: records.Items}
	if spec := schedule.Spec.Calendar; spec != nil && spec.ExceptConfigMapRef != nil {
		var holidays corev1.ConfigMap
		err := c.Get(ctx, client.ObjectKey{Namespace: key.Namespace, Name: spec.ExceptConfigMapRef.Name}, &holidays)
		if client.IgnoreNotFound(err) != nil {
			return nil, fmt.Errorf("read the calendar: %w", err)
		}
		in.ConfigMaps = append(in.ConfigMaps, holidays) // one that is missing has no name, and Compile reports it
	}
	return in, nil
}

// Validate returns the first error with which an API server would refuse a schedule. It needs refloat-helper.
func (in *Input) Validate(ctx context.Context) error {
	for _, s := range in.Schedules {
		spec, err := json.Marshal(s.Spec)
		if err != nil {
			return err
		}
		var broken []string
		if err := helper.Call(ctx, helper.SpecFunction, helper.SpecRequest{Kind: "RecoverySchedule", Spec: spec}, &broken); err != nil {
			return err
		}
		if len(broken) > 0 {
			return fmt.Errorf("RecoverySchedule %s: %s", s.Name, broken[0])
		}
	}
	return nil
}

// Compile returns the schedules with their plans. A schedule that selects none gets an example, and warn is called.
func (in *Input) Compile(warn func(format string, args ...any)) ([]Schedule, error) {
	var all []Schedule
	for i := range in.Schedules {
		s, err := in.compile(&in.Schedules[i], warn)
		if err != nil {
			return nil, fmt.Errorf("RecoverySchedule %s: %w", s.Name, err)
		}
		all = append(all, s)
	}
	return all, nil
}

func (in *Input) compile(object *v1beta1.RecoverySchedule, warn func(format string, args ...any)) (Schedule, error) {
	s := Schedule{RecoverySchedule: object}
	exceptions, err := in.calendarOf(object)
	if err != nil {
		return s, err
	}
	if s.Timetable, err = schedules.Compile(&s.Spec, exceptions); err != nil {
		return s, err
	}
	selects, err := schedules.Selector(&s.Spec)
	if err != nil {
		return s, err
	}
	var plans []*v1beta1.RecoveryPlan
	for i := range in.Plans {
		if plan := &in.Plans[i]; plan.Namespace == s.Namespace && selects(plan) {
			plans = append(plans, plan)
		}
	}
	if len(plans) == 0 {
		name := "example"
		if ref := s.Spec.PlanRef; ref != nil {
			name = ref.Name
		} else {
			warn("warning: no plan has the labels in spec.planSelector of schedule %s. Showing one example cluster", s.Name)
		}
		plans = append(plans, &v1beta1.RecoveryPlan{Name: name})
	}

	// As in the controller, a rebuild starts early enough for the rounds and the plans that come after it.
	slices.SortFunc(plans, func(a, b *v1beta1.RecoveryPlan) int { return cmp.Compare(a.Name, b.Name) })
	chains := schedules.Chains{}
	for _, i := range schedules.DependentsFirst(plans) {
		var entry *v1beta1.ScheduleRecord
		for j := range in.Records {
			entry = cmp.Or(entry, in.Records[j].Status.Schedule(s.Name, plans[i].UID))
		}
		seen := s.Timetable.Recall(object, plans[i], entry, time.Time{})
		plan := Plan{RecoveryPlan: plans[i], Pace: seen.Pace, Postponed: seen.Postponed}
		rounds := schedules.Rounds(i, len(plans), schedules.Concurrency(&s.Spec), 0)
		plan.Pace.Behind = max(schedules.Behind(rounds, plan.Pace.Expected), chains[plan.Name])
		chains.Add(plans[i], plan.Pace)
		for j := range in.Holds {
			if h := &in.Holds[j]; h.Namespace == s.Namespace && h.Covers(s.Namespace, map[string]bool{plan.Name: true}) {
				plan.Holds = append(plan.Holds, schedules.HoldOf(h))
			}
		}
		s.Plans = append(s.Plans, plan)
	}
	return s, nil
}

func (in *Input) calendarOf(s *v1beta1.RecoverySchedule) (schedules.Exceptions, error) {
	switch spec := s.Spec.Calendar; {
	case spec == nil && in.Calendar != nil:
		return nil, errors.New("set spec.calendar in the schedule to use --calendar")
	case spec == nil:
		return nil, nil
	case in.Calendar != nil:
		return in.Calendar, nil
	case spec.ExceptConfigMapRef == nil:
		return nil, errors.New("spec.calendar is a URL. Download it and use --calendar FILE")
	}
	ref := s.Spec.Calendar.ExceptConfigMapRef
	for _, c := range in.ConfigMaps {
		if c.Name != ref.Name || cmp.Or(c.Namespace, s.Namespace) != s.Namespace {
			continue
		}
		data, ok := c.Data[ref.Key]
		if !ok {
			return nil, fmt.Errorf("spec.calendar: ConfigMap %s has no key %s", ref.Name, ref.Key)
		}
		parsed, err := calendar.Parse([]byte(data))
		if err != nil {
			return nil, fmt.Errorf("spec.calendar: ConfigMap %s, key %s: %w", ref.Name, ref.Key, err)
		}
		return parsed, nil
	}
	return nil, fmt.Errorf("spec.calendar: ConfigMap %s not found. Add it, or use --calendar FILE", ref.Name)
}
