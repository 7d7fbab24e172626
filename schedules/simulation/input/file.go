// Package input reads the schedules and plans of a simulation, from a file or from the management
// cluster.
package input

import (
	"bufio"
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"strings"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	utilyaml "k8s.io/apimachinery/pkg/util/yaml"
	"sigs.k8s.io/yaml"

	"github.com/refloat-dev/refloat/api/v1alpha1"
	"github.com/refloat-dev/refloat/internal/helper"
	"github.com/refloat-dev/refloat/internal/yamldoc"
	"github.com/refloat-dev/refloat/schedules"
	"github.com/refloat-dev/refloat/schedules/calendar"
	"github.com/refloat-dev/refloat/schedules/simulation"
)

// Options add to a schedule what its source does not have.
type Options struct {
	// Plans are the names to simulate if no plan matches a schedule.
	Plans []string
	// Calendar replaces the calendar of each schedule, which must have one. It can be nil.
	Calendar *calendar.Calendar
	// Say receives warnings for the user, one sentence at a time.
	Say func(format string, args ...any)
}

// scheduleFile is the content of a file with schedules.
type scheduleFile struct {
	name       string
	schedules  []writtenSchedule
	plans      []*v1alpha1.RecoveryPlan
	configMaps []*corev1.ConfigMap
}

// writtenSchedule is a schedule and its original spec, without defaults.
type writtenSchedule struct {
	*v1alpha1.RecoverySchedule
	spec map[string]any
}

// FromFile returns the schedules in the content of a file, at least one, with the plans and
// calendars that it has too. name is for messages. Each error is one of the input.
func FromFile(ctx context.Context, name string, content []byte, o Options) ([]simulation.Schedule, error) {
	file, err := parseFile(name, content)
	if err != nil {
		return nil, err
	}
	validate := helper.Built(ctx, helper.SpecFunction) // a simulation is not worth a build
	if !validate {
		o.Say("Not checked whether an API server accepts %s, because %s is not built. To build it: make build", name, helper.Name)
	}
	var all []simulation.Schedule
	for _, schedule := range file.schedules {
		one, err := file.compile(schedule.RecoverySchedule, o)
		if err == nil && validate {
			err = accepted(ctx, schedule.spec)
		}
		if err != nil {
			return nil, fmt.Errorf("%s: RecoverySchedule %s: %w", name, schedule.Name, err)
		}
		all = append(all, *one)
		if schedule.Spec.PlanSelector != nil && one.Plans[0].Object == nil && len(o.Plans) == 0 {
			o.Say("warning: no plans in %s match schedule %s%s. Showing one example cluster; add --plan NAME for each cluster",
				name, schedule.Name, inside(schedule.Namespace))
		}
	}
	return all, nil
}

// accepted returns the error with which an API server would refuse the schedule.
func accepted(ctx context.Context, spec map[string]any) error {
	raw, err := json.Marshal(spec)
	if err != nil {
		return err
	}
	var broken []string
	if err := helper.Call(ctx, helper.SpecFunction, helper.SpecRequest{Kind: "RecoverySchedule", Spec: raw}, &broken); err != nil || len(broken) == 0 {
		return err
	}
	text := broken[0]
	if before, after, ok := strings.Cut(text, " in body "); ok { // remove the second name of the field
		text = before[:strings.LastIndex(before, " ")+1] + after
	}
	return errors.New(text)
}

func inside(namespace string) string {
	if namespace == "" {
		return ""
	}
	return " in namespace " + namespace
}

func parseFile(name string, data []byte) (*scheduleFile, error) {
	file := &scheduleFile{name: name}
	documents := utilyaml.NewYAMLReader(bufio.NewReader(bytes.NewReader(data)))
	for n := 1; ; n++ {
		document, err := documents.Read()
		if errors.Is(err, io.EOF) {
			break
		}
		if err == nil {
			err = file.add(document)
		}
		if err != nil {
			return nil, fmt.Errorf("%s, document %d: %w", name, n, err)
		}
	}
	if len(file.schedules) == 0 {
		return nil, fmt.Errorf("no RecoverySchedule found in %s", name)
	}
	return file, nil
}

// add adds one document. It ignores kinds that a simulation does not need.
func (f *scheduleFile) add(document []byte) error {
	var meta metav1.TypeMeta
	if err := yaml.Unmarshal(document, &meta); err != nil {
		return yamldoc.Explain(err)
	}
	switch {
	case meta.APIVersion == v1alpha1.GroupVersion.String() && meta.Kind == "RecoverySchedule":
		schedule := &v1alpha1.RecoverySchedule{}
		if err := yamldoc.Decode(document, schedule); err != nil {
			return err
		}
		if schedule.Name == "" {
			return errors.New("metadata.name is missing")
		}
		spec, err := yamldoc.Spec(document)
		if err != nil {
			return err
		}
		f.schedules = append(f.schedules, writtenSchedule{schedule, spec})
	case meta.APIVersion == v1alpha1.GroupVersion.String() && meta.Kind == "RecoveryPlan":
		plan := &v1alpha1.RecoveryPlan{}
		if err := yamldoc.Decode(document, plan); err != nil {
			return err
		}
		f.plans = append(f.plans, plan)
	case meta.APIVersion == "v1" && meta.Kind == "ConfigMap":
		held := &corev1.ConfigMap{}
		if err := yaml.Unmarshal(document, held); err != nil {
			return yamldoc.Explain(err)
		}
		f.configMaps = append(f.configMaps, held)
	case meta.Kind == "" && len(bytes.TrimSpace(document)) > 0 && !yamldoc.OnlyComments(document):
		return errors.New("kind is missing")
	}
	return nil
}

func (f *scheduleFile) compile(schedule *v1alpha1.RecoverySchedule, o Options) (*simulation.Schedule, error) {
	exceptions, err := f.calendar(schedule, o)
	if err != nil {
		return nil, err
	}
	table, err := compileWith(&schedule.Spec, exceptions)
	if err != nil {
		return nil, err
	}
	selects, err := schedules.Selector(&schedule.Spec)
	if err != nil {
		return nil, err
	}
	one := &simulation.Schedule{Name: schedule.Name, Spec: &schedule.Spec, Timetable: table}
	for _, plan := range f.plans {
		if plan.Namespace == schedule.Namespace && selects(plan) {
			pace, _ := table.PaceOf(schedule, plan, nil)
			one.Plans = append(one.Plans, simulation.Plan{Name: plan.Name, Pace: pace, Object: plan})
		}
	}
	if len(one.Plans) == 0 {
		one.Plans = o.named(table, schedule)
	}
	return one, nil
}

// named returns plans for a schedule whose own plans are unknown: those of --plan, or one example.
func (o Options) named(table *schedules.Timetable, schedule *v1alpha1.RecoverySchedule) []simulation.Plan {
	names := o.Plans
	if len(names) == 0 {
		if ref := schedule.Spec.PlanRef; ref != nil {
			names = []string{ref.Name}
		} else {
			names = []string{cmp.Or(metav1.FormatLabelSelector(schedule.Spec.PlanSelector), "*")}
		}
	}
	var plans []simulation.Plan
	for _, name := range names {
		plan := &v1alpha1.RecoveryPlan{ObjectMeta: metav1.ObjectMeta{Name: name}}
		pace, _ := table.PaceOf(schedule, plan, nil)
		plans = append(plans, simulation.Plan{Name: name, Pace: pace})
	}
	return plans
}

// calendar returns the calendar of a schedule, from the flag or from the file.
func (f *scheduleFile) calendar(schedule *v1alpha1.RecoverySchedule, o Options) (*calendar.Calendar, error) {
	spec := schedule.Spec.Calendar
	if spec == nil || o.Calendar != nil {
		return o.replacing(spec)
	}
	ref := spec.ExceptConfigMapRef
	if ref == nil {
		return nil, errors.New("spec.calendar is a URL. Download it and use --calendar FILE")
	}
	for _, held := range f.configMaps {
		if held.Name == ref.Name && (held.Namespace == schedule.Namespace || held.Namespace == "") {
			return parseCalendar(held, ref)
		}
	}
	return nil, fmt.Errorf("ConfigMap %q not found in %s. Add it, or use --calendar FILE", ref.Name, f.name)
}

// replacing returns the calendar of the options in place of that of a schedule; nil if there is none.
func (o Options) replacing(spec *v1alpha1.ExceptionCalendar) (*calendar.Calendar, error) {
	if o.Calendar != nil && spec == nil {
		return nil, errors.New("set spec.calendar in the schedule to use --calendar")
	}
	return o.Calendar, nil
}

func parseCalendar(held *corev1.ConfigMap, ref *v1alpha1.ConfigMapKeyReference) (*calendar.Calendar, error) {
	text, ok := held.Data[ref.Key]
	if !ok {
		return nil, fmt.Errorf("spec.calendar: ConfigMap %s has no key %s", ref.Name, ref.Key)
	}
	parsed, err := calendar.Parse([]byte(text))
	if err != nil {
		return nil, fmt.Errorf("spec.calendar: ConfigMap %s, key %s: %w", ref.Name, ref.Key, err)
	}
	return parsed, nil
}

func compileWith(spec *v1alpha1.RecoveryScheduleSpec, exceptions *calendar.Calendar) (*schedules.Timetable, error) {
	if exceptions == nil {
		return schedules.Compile(spec, nil)
	}
	return schedules.Compile(spec, exceptions)
}
