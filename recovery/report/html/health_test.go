package html

import (
	"strings"
	"testing"
	"time"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/recovery/check/verdict"
	"github.com/refloat-dev/refloat/recovery/report"
)

func TestThePageOfAPlanShowsItsHealth(t *testing.T) {
	plan, now := &v1beta1.RecoveryPlan{}, time.Date(2027, 2, 20, 0, 0, 0, 0, time.UTC)
	expiring := verdict.Verdict{Commit: "c0ffee", Expiries: []verdict.Expiry{{Subject: "the CA", At: now.AddDate(0, 0, 9), Blocks: true}}}
	expiring.Add("Expiry", v1beta1.SeverityWarning, verdict.Near(expiring.Expiries, now)[0])
	expiring.Add("Images", v1beta1.SeverityWarning, "<b>web</b> is gone")
	verdict.Record(plan, expiring, 0, "", now)
	trend := report.TrendOf("fleet", "dev", nil)
	trend.Health = new(verdict.HealthOf(plan, now))
	var page strings.Builder
	if err := WriteTrend(&page, trend); err != nil {
		t.Fatal(err)
	}
	for _, want := range []string{
		`class="good"`, "its cluster can be rebuilt until 2027-03-01: the CA expires", "the CA expires on 2027-03-01, in 9 days", "a rebuild fails</td>", "&lt;b&gt;web&lt;/b&gt; is gone",
	} {
		if !strings.Contains(page.String(), want) {
			t.Errorf("the page lacks %q", want)
		}
	}
}
