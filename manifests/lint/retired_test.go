package lint_test

import (
	"strings"
	"testing"
	"time"

	"github.com/refloat-dev/refloat/manifests/decay/retired"
	"github.com/refloat-dev/refloat/manifests/lint"
)

func TestAnOldTableSaysSo(t *testing.T) {
	checked := retired.Builtin().Checked()
	for today, old := range map[time.Time]bool{checked.AddDate(0, 6, 0): false, checked.AddDate(0, 6, 1): true} {
		report, err := lint.Run(lint.Input{Now: checked.AddDate(1, 0, 0), Sources: lint.Sources{Today: today}})
		if err != nil {
			t.Fatal(err)
		}
		if says := len(report.Remarks) == 1 && strings.Contains(report.Remarks[0].Message, "more than six months ago"); says != old {
			t.Errorf("%s: %v", today, report.Remarks)
		}
	}
}
