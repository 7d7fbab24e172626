package run

import (
	"strings"
	"testing"
	"time"

	"github.com/refloat-dev/refloat/recovery/report/why"
)

func TestWhyUsesTheZoneOfTheTerminal(t *testing.T) {
	var out strings.Builder
	answer := why.Answer{Since: new(time.Date(2026, 1, 2, 3, 5, 5, 0, time.UTC))}
	if err := writeAnswer(&out, answer, time.FixedZone("CET", 3600)); err != nil || !strings.Contains(out.String(), "Since  Jan 2 04:05 CET (") {
		t.Errorf("%v:\n%s", err, out.String())
	}
}
