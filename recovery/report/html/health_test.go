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
	for _, f := range []verdict.Facts{
		{Faults: []verdict.Fault{{Check: verdict.CheckImages, Message: "<b>web</b> is gone"}}},
		{Expiries: []verdict.Expiry{{Subject: "the CA", At: now.AddDate(0, 0, 9), Blocks: true}}},
	} {
		f.Now, f.Rendered = now, &verdict.Rendered{Commit: "c0ffee"}
		verdict.Record(plan, verdict.Judge(f), 0, "", now)
	}
	trend := report.TrendOf("fleet", "dev", nil)
	trend.Health = new(verdict.HealthOf(plan, now))
	var page strings.Builder
	if err := WriteTrend(&page, trend); err != nil {
		t.Fatal(err)
	}
	for _, want := range []string{
		"its cluster can be rebuilt until 2027-03-01: the CA expires", "the CA expires on 2027-03-01, in 9 days", "a rebuild fails</td>", "no: Images: &lt;b&gt;web&lt;/b&gt; is gone",
	} {
		if !strings.Contains(page.String(), want) {
			t.Errorf("the page lacks %q", want)
		}
	}
}
