package point

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"slices"
	"sync"
	"time"

	"k8s.io/apimachinery/pkg/types"

	"github.com/refloat-dev/refloat/internal/text"
)

// Report is the final report of a run. Each is one file that names the plan's report before it, so that a
// gap shows. Prune deletes none.
type Report struct {
	Plan types.NamespacedName `json:"plan"`
	// Run is a UID, because the names of runs are used again.
	Run        types.UID       `json:"run"`
	FinishedAt time.Time       `json:"finishedAt"`
	Content    json.RawMessage `json:"content"`
}

// reportFile is the file of a report.
type reportFile struct {
	Format int `json:"format"`
	Report
	// Time is in the name of the file. It is FinishedAt, or later if the names would otherwise not be in the
	// order of the links.
	Time time.Time `json:"time"`
	// Previous is the name of the file before this one, which contains its signature.
	Previous string `json:"previous,omitempty"`
}

func (f *reportFile) name(signature string) fileName {
	return fileName{prefix: reportPrefix, owner: reportOwner(f.Plan), time: stamp(f.Time), signature: signature}
}

// AddReport stores a report and reads it back, unless the store has it. So a process can repeat the call
// after a crash.
func (l *Library) AddReport(ctx context.Context, r Report) error {
	turn, _ := l.reporting.LoadOrStore(r.Plan, &sync.Mutex{})
	turn.(*sync.Mutex).Lock()
	defer turn.(*sync.Mutex).Unlock()
	files, err := l.filesOf(ctx, reportPrefix, reportOwner(r.Plan))
	if err != nil {
		return err
	}
	next := &reportFile{Format: format, Report: r, Time: r.FinishedAt}
	for _, file := range slices.Backward(files) {
		held, err := l.report(ctx, file)
		if errors.Is(err, ErrUnusable) { // a link to a forged file would prove nothing
			continue
		}
		if err != nil || held.Run == r.Run {
			return err
		}
		if next.Previous == "" {
			next.Previous = file.String()
		}
		if file.time < stamp(r.FinishedAt) {
			break
		}
		if after := held.Time.Add(time.Millisecond); after.After(next.Time) {
			next.Time = after
		}
	}
	content, err := json.Marshal(next)
	if err != nil {
		return fmt.Errorf("encode the report: %w", err)
	}
	file := next.name(l.key.sign(forReport, content))
	return l.write(ctx, file.String(), forReport, file.signature, content)
}

// ReportQuery chooses reports.
type ReportQuery struct {
	// Plan has no name for all plans of a namespace, and no namespace either for all plans.
	Plan  types.NamespacedName
	Since time.Time
}

// Reports calls visit with each report that matches and has a valid signature, plan by plan. problems are the
// reports of that period which are missing or unusable. Nothing shows that a report was removed while it was
// the newest of its plan.
func (l *Library) Reports(ctx context.Context, q ReportQuery, visit func(Report) error) (problems []error, err error) {
	var only string
	if q.Plan.Name != "" {
		only = reportOwner(q.Plan)
	}
	files, err := l.filesOf(ctx, reportPrefix, only)
	if err != nil {
		return nil, err
	}
	byPlan := map[string][]fileName{}
	for _, file := range files {
		if file.time >= stamp(q.Since) {
			byPlan[file.owner] = append(byPlan[file.owner], file)
		}
	}
	for _, plan := range slices.Sorted(maps.Keys(byPlan)) {
		reports, found, err := l.reportsOfPlan(ctx, byPlan[plan], q)
		if err != nil {
			return nil, err
		}
		problems = append(problems, found...)
		for _, r := range reports {
			if err := visit(r); err != nil {
				return nil, err
			}
		}
	}
	return problems, nil
}

// reportsOfPlan checks the files that one plan has in the period of a query. Names do not show the namespace, so
// if no file can be read, the problems count for every namespace.
func (l *Library) reportsOfPlan(ctx context.Context, files []fileName, q ReportQuery) (reports []Report, problems []error, err error) {
	held, unusable := make([]*reportFile, len(files)), make([]error, len(files))
	if err := each(ctx, len(files), func(ctx context.Context, i int) (err error) {
		if held[i], err = l.report(ctx, files[i]); errors.Is(err, ErrUnusable) {
			unusable[i], err = err, nil
		}
		return err
	}); err != nil {
		return nil, nil, err
	}
	for i, r := range held {
		if r == nil {
			problems = append(problems, unusable[i])
			continue
		}
		if q.Plan.Namespace != "" && r.Plan.Namespace != q.Plan.Namespace {
			return nil, nil, nil
		}
		if previous, ok := parseFileName(reportPrefix, r.Previous); ok && previous.time >= stamp(q.Since) && !slices.Contains(files, previous) {
			problems = append(problems, fmt.Errorf("%s: %w. It is the report of plan %s before the one of %s",
				l.files.Address(r.Previous), errMissing, r.Plan, text.Timestamp(r.FinishedAt)))
		}
		if !r.FinishedAt.Before(q.Since) {
			reports = append(reports, r.Report)
		}
	}
	return reports, problems, nil
}

// reportOwner returns the part of a file name that stands for a plan.
func reportOwner(plan types.NamespacedName) string {
	return folderOf(plan.String()) + digest(plan.String())[16:]
}

// filesOf lists the files of one kind, of the plan with an ID or of all plans. Those of a plan are in order, the
// oldest first.
func (l *Library) filesOf(ctx context.Context, prefix, plan string) (files []fileName, err error) {
	names, err := l.files.List(ctx, prefix+plan)
	if err != nil {
		return nil, fmt.Errorf("list the files %s* of the store: %w", prefix, err)
	}
	for _, name := range names {
		if file, ok := parseFileName(prefix, name); ok {
			files = append(files, file)
		}
	}
	return files, nil
}

func (l *Library) report(ctx context.Context, file fileName) (*reportFile, error) {
	f := &reportFile{}
	if err := l.decode(ctx, file, forReport, f, &f.Format); err != nil {
		return nil, err
	}
	return f, nil
}

// decode reads a file whose content says which name it must have. version is the field of into with its format.
func (l *Library) decode(ctx context.Context, file fileName, purpose string, into interface{ name(string) fileName }, version *int) error {
	content, err := l.read(ctx, file.String(), purpose, file.signature)
	if err != nil {
		return err
	}
	switch err = json.Unmarshal(content, into); {
	case *version > format:
		err = errNewer
	case err != nil: // it could quote a Secret
		err = errDamaged
	case into.name(file.signature) != file:
		err = unusable("it is a renamed copy of a " + purpose + " of another plan or time")
	default:
		return nil
	}
	return fmt.Errorf("%s: %w", l.files.Address(file.String()), err)
}
