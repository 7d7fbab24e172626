//go:build real

package data

import (
	"cmp"
	"context"
	"encoding/json"
	"os"
	"strconv"
	"strings"
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/recovery"
	"github.com/refloat-dev/refloat/recovery/data"
	"github.com/refloat-dev/refloat/recovery/report"
)

func (b *bed) runs(ctx context.Context) ([]v1beta1.RecoveryRun, error) {
	var list v1beta1.RecoveryRunList
	raw, err := b.Management().RESTClient().Get().AbsPath("/apis/refloat.dev/v1beta1/recoveryruns").DoRaw(ctx)
	if err == nil {
		err = json.Unmarshal(raw, &list)
	}
	return list.Items, err
}

// lastRun returns the run that ended last.
func (b *bed) lastRun() *v1beta1.RecoveryRun {
	b.t.Helper()
	runs, err := b.runs(b.t.Context())
	must(b.t, err)
	last := &runs[0]
	for i := range runs {
		if last.Status.FinishedAt.Before(runs[i].Status.FinishedAt) {
			last = &runs[i]
		}
	}
	return last
}

// assertData fails the test unless the summary of the last run's data has a text.
func (b *bed) assertData(want string) *data.Record {
	b.t.Helper()
	run := b.lastRun()
	stored, err := b.Management().CoreV1().ConfigMaps(run.Namespace).Get(b.t.Context(), recovery.ReportName(run), metav1.GetOptions{})
	must(b.t, err)
	final, err := report.FromConfigMap(stored)
	must(b.t, err)
	record := final.Data
	if record == nil || !strings.Contains(record.Summary, want) {
		b.t.Fatalf("the run has the data %+v; want %q", record, want)
	}
	if record.Restored && len(record.Backups) == 0 {
		b.t.Errorf("the report of run %s has only the summary of its data, and no backups", run.Name)
	}
	b.t.Log(record.Summary)
	return record
}

func (r rows) add(more rows) {
	for app, list := range more {
		r[app] = append(r[app], list...)
	}
}

// TestNights writes rows until each teardown stops the applications. NIGHTS sets the number of nights.
func TestNights(t *testing.T) {
	nights, err := strconv.Atoi(cmp.Or(os.Getenv("NIGHTS"), "2"))
	must(t, err)
	b := start(t, velero, postgres)
	b.rebuild()
	b.assertData("there was no backup yet")
	acknowledged := rows{}
	for night := range nights {
		writer := b.cluster(plan).write(20)
		t.Log(b.Must("teardown", plan, "--confirm", plan).Stderr)
		acknowledged.add(writer.stop())
		b.assertData("backed up 2 volumes and 1 database")

		t.Log(b.rebuild().Stderr)
		b.assertData("restored 2 volumes and 1 database, no writes lost, contents match")
		t.Logf("after night %d:", night+1)
		b.cluster(plan).assertHas(acknowledged)
		if night == 0 {
			b.Must("verify", plan, "--thorough")
		}
	}
}
