package main

import (
	"context"
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"time"

	"k8s.io/apimachinery/pkg/types"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/cmd/refloat/internal/cli"
	"github.com/refloat-dev/refloat/e2e/support/reporttest"
	"github.com/refloat-dev/refloat/recovery/point"
	"github.com/refloat-dev/refloat/recovery/report"
)

// writeReports writes three reports of one plan to a directory: report-1.json to report-3.json, and the same in
// a store with the key store.key. Each run took longer than the one before.
func writeReports(dir string) error {
	flags := cli.StoreFlags{Address: filepath.Join(dir, "store"), KeyFile: filepath.Join(dir, "store.key")}
	if err := os.Mkdir(flags.Address, 0o700); err != nil {
		return err
	}
	key, err := point.NewKeyFile()
	if err != nil {
		return err
	}
	if err := os.WriteFile(flags.KeyFile, key, 0o600); err != nil {
		return err
	}
	library, err := flags.Library()
	if err != nil {
		return err
	}
	for n := 1; n <= 3; n++ {
		r := reporttest.Report(12)
		later := time.Duration(n) * 24 * time.Hour
		r.Run = fmt.Sprintf("shop-rebuild-%d", n)
		slower := float64(60 * (n - 1))
		took, started := *r.RecoveryTimeSeconds+slower, r.StartedAt.Add(later)
		finished := started.Add(time.Duration(took * float64(time.Second)))
		r.RecoveryTimeSeconds, r.FinishedAt = &took, &finished
		r.StartedAt, r.RequestedAt = &started, &started
		r.Phases = []report.Phase{{Name: v1beta1.PhaseProvision, StartedAt: started, FinishedAt: &finished, Seconds: took}}
		r.CriticalPath = nil
		raw, err := json.Marshal(r)
		if err != nil {
			return err
		}
		stored := point.Report{Plan: types.NamespacedName{Namespace: r.Namespace, Name: r.Plan}, Run: types.UID(r.Run), FinishedAt: finished, Content: raw}
		if err := library.AddReport(context.Background(), stored); err != nil {
			return err
		}
		if err := os.WriteFile(filepath.Join(dir, fmt.Sprintf("report-%d.json", n)), raw, 0o600); err != nil {
			return err
		}
	}
	return nil
}
