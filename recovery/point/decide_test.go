package point

import (
	"strings"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/refloat-dev/refloat/api/v1beta1"
	"github.com/refloat-dev/refloat/e2e/support/certtest"
	"github.com/refloat-dev/refloat/providers/capi"
)

// TestOtherAuthority checks that a different CA is reported if it is known.
func TestOtherAuthority(t *testing.T) {
	end := time.Unix(4e9, 0)
	one, two := certtest.CA(t, "one", end).PEM, certtest.CA(t, "two", end).PEM
	for name, test := range map[string]struct {
		kept, has string
		other     bool
	}{
		"nothing kept":   {"", one, false},
		"the kept one":   {one, one, false},
		"another one":    {one, two, true},
		"not known":      {one, "", false},
		"no PEM":         {one, "no PEM", false},
		"no certificate": {one, "-----BEGIN CERTIFICATE-----\nAAAA\n-----END CERTIFICATE-----\n", false},
	} {
		kept := capi.CAKeys{"ca": {"tls.crt": []byte(test.kept)}}
		if got := otherAuthority("dev", kept, []byte(test.has)); (got != "") != test.other {
			t.Errorf("%s: %q", name, got)
		}
	}
}

func TestMarkKeepsTheNameAndTheEarliestTime(t *testing.T) {
	march := func(n int) metav1.Time { return metav1.Date(2026, time.March, n, 18, 0, 0, 0, time.UTC) }
	cluster := v1beta1.ClusterTemplate{Name: strings.Repeat("a", 37) + "-production"}
	var mark *v1beta1.Compromise
	for i, step := range []struct{ given, want int }{{5, 5}, {7, 5}, {3, 3}} {
		mark = earliest(mark, v1beta1.Compromise{Since: march(step.given), Replacement: ReplacementName(cluster, march(10+i).Time)})
		if mark.Replacement != strings.Repeat("a", 37)+"-0310-180000" || mark.Since.Day() != step.want {
			t.Errorf("after day %d: %+v", step.given, mark)
		}
	}
}
