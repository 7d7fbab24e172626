//go:build real

package receivers

import (
	"encoding/json"
	"fmt"
	"net/http"
	"os"
	"slices"
	"testing"
	"time"

	"github.com/refloat-dev/refloat/api/v1beta1"
	_ "github.com/refloat-dev/refloat/internal/allowlocal"
	"github.com/refloat-dev/refloat/notifications"
)

// TestRealAlertmanager opens and closes an alert in the Alertmanager of make test-real SUITE=monitoring.
func TestRealAlertmanager(t *testing.T) {
	url := os.Getenv("ALERTMANAGER_URL")
	if url == "" {
		t.Fatal("ALERTMANAGER_URL is not set: run make test-real SUITE=monitoring")
	}
	r, err := receiver(v1beta1.ReceiverAlertmanager, "url", url)
	if err != nil {
		t.Fatal(err)
	}
	ahead := outage // from a clock that is ahead
	ahead.Time = time.Now().Add(time.Hour)
	for _, step := range []struct {
		send []notifications.Event
		want string
	}{
		{[]notifications.Event{outage, hostile}, "[RefloatOutage RefloatRunFailed]"},
		{[]notifications.Event{ahead}, "[RefloatOutage RefloatRunFailed]"},
		{[]notifications.Event{closed}, "[RefloatRunFailed]"},
	} {
		if _, err := r.Send(t.Context(), step.send, time.Now()); err != nil {
			t.Fatal(err)
		}
		response, err := http.Get(url + alertsPath)
		if err != nil {
			t.Fatal(err)
		}
		var active []struct{ Labels map[string]string }
		err = json.NewDecoder(response.Body).Decode(&active)
		response.Body.Close()
		var names []string
		for _, alert := range active {
			names = append(names, alert.Labels["alertname"])
		}
		if slices.Sort(names); err != nil || fmt.Sprint(names) != step.want {
			t.Errorf("active alerts %v, want %s (%v)", names, step.want, err)
		}
	}
}
