package report

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/data"
)

// DataObjective is the recovery point objective and whether it was met.
type DataObjective struct {
	LostWritesSeconds float64 `json:"lostWritesSeconds"`
	Met               bool    `json:"met"`
	Message           string  `json:"message"`
}

// The limits of DataRows. maxFact leaves room for a SHA-256 sum with a prefix.
const maxDataRows, maxDataText, maxFact = 100, 1000, 80

// SetData adds what a run backed up or restored.
func (r *Report) SetData(record data.Record) {
	record.Backups = slices.Clone(record.Backups)
	for i := range record.Backups {
		record.Backups[i].Saved = "" // it is large, and only for the next cluster
	}
	r.Data = &record
}

// data keeps the stored backups only if the status is about them. A run can withdraw its last backup.
func (r *Report) data(run *v1beta1.RecoveryRun) {
	switch status := run.Status.Data; {
	case status == nil:
		r.Data = nil
	case r.Data == nil || r.Data.Summary != status.Summary:
		r.Data = &data.Record{DataRecord: *status}
	}
	if met, message := recovery.DataObjective(run); message != "" {
		r.DataObjective = &DataObjective{
			LostWritesSeconds: run.Status.Pinned.Plan.Objective.LostWrites.Seconds(),
			Met:               met,
			Message:           message,
		}
	}
}

// DataTooOld reports whether the run missed its recovery point objective.
func (r *Report) DataTooOld() bool { return r.DataObjective != nil && !r.DataObjective.Met }

// NoRestore reports whether the run made a cluster, or was to make one, and gave it no data.
func (r *Report) NoRestore() bool {
	return r.Operation != v1beta1.OperationTeardown && recovery.LostWrites(r.Data.Status()) == ""
}

// LostWritesRow has no value if nothing was restored and no objective was missed.
func (r *Report) LostWritesRow() Row {
	row := Row{Name: "lost writes", Value: recovery.LostWrites(r.Data.Status())}
	switch o := r.DataObjective; {
	case o != nil && o.Met:
		row.Note, row.Rating = met(r, "objective "+Seconds(o.LostWritesSeconds))
	case o != nil:
		row.Value, row.Note, row.Rating = cmp.Or(row.Value, "unknown"), "objective "+Seconds(o.LostWritesSeconds)+": missed", Bad
	case row.Value != "" && r.Data.LostWrites == nil:
		row.Rating = Warning
	}
	return row
}

// DataRows have the summary, each backup, each fact, and each volume that was not restored. They are limited in
// number and length, and have no control characters.
func (r *Report) DataRows() []Row {
	d := cmp.Or(r.Data, &data.Record{})
	var backups, facts, left []Row
	for _, name := range notRestored(r) {
		left = append(left, Row{Name: "not restored", Value: name, Rating: Warning})
	}
	for _, b := range d.Backups {
		value := cmp.Or(b.Name, "the newest data") + " of " + b.Source
		if b.Time != nil {
			value += ", taken " + timestamp(&b.Time.Time)
		}
		value = recovery.WithLoss(value, recovery.LostWrites(&v1beta1.DataRecord{Restored: d.Restored, LostWrites: b.LostWrites}))
		backups = append(backups, Row{Name: "backup", Value: value, Note: strings.Join(b.Volumes, ", ")})
	}
	for _, p := range d.Proofs {
		names := slices.AppendSeq(slices.Collect(maps.Keys(p.Before)), maps.Keys(p.After))
		slices.Sort(names)
		for _, name := range slices.Compact(names) {
			change := fmt.Sprintf("%s %q: before %s, after %s", p.Name, text.Shorten(name, maxFact), fact(p.Before, name), fact(p.After, name))
			facts = append(facts, Row{Name: "proof", Value: change})
		}
	}
	rows := filled(slices.Concat([]Row{{Name: "data", Value: d.Summary}}, firstRows(backups), firstRows(facts), firstRows(left)))
	for i, row := range rows {
		rows[i].Value, rows[i].Note = text.Printable(row.Value, maxDataText), text.Printable(row.Note, maxDataText)
	}
	return rows
}

func fact(facts map[string]string, name string) string {
	if value, printed := facts[name]; printed {
		return fmt.Sprintf("%q", text.Shorten(value, maxFact))
	}
	return "not read"
}

func firstRows(rows []Row) []Row {
	if left := len(rows) - maxDataRows; left > 0 {
		return append(rows[:maxDataRows], Row{Name: rows[0].Name, Value: fmt.Sprintf("%d more are in the JSON form", left)})
	}
	return rows
}
