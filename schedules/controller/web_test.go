package controller_test

import (
	"context"
	"errors"
	"fmt"
	"net"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/refloat-dev/refloat/api/v1beta1"
	_ "github.com/refloat-dev/refloat/internal/allowlocal"
	"github.com/refloat-dev/refloat/schedules/controller"
)

const (
	canary      = "canary-7f3a"
	privatePath = "/private-" + canary + "?token=" + canary
	privateURL  = "https://calendar.example.com" + privatePath
)

// hang is a download that never ends by itself.
func hang(ctx context.Context, _ string) ([]byte, error) {
	<-ctx.Done()
	return nil, ctx.Err()
}

// serve serves on loopback until the test ends.
func serve(t *testing.T, handler http.HandlerFunc) string {
	t.Helper()
	server := httptest.NewServer(handler)
	t.Cleanup(server.Close)
	return server.URL
}

// timesOut is a context whose deadline passes when it is canceled.
type timesOut struct{ context.Context }

func (c timesOut) Err() error {
	if c.Context.Err() != nil {
		return context.DeadlineExceeded
	}
	return nil
}

// TestDownload checks which answers are accepted, and that errors contain nothing confidential.
func TestDownload(t *testing.T) {
	var private atomic.Int32
	listener, err := (&net.ListenConfig{}).Listen(t.Context(), "tcp", "127.0.0.2:0") // an address that is not allowed in tests
	if err != nil {
		t.Fatal(err)
	}
	server := httptest.NewUnstartedServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		private.Add(1)
		fmt.Fprint(w, "secrets of the network")
	}))
	server.Listener.Close()
	server.Listener = listener
	server.Start()
	t.Cleanup(server.Close)
	elsewhere := server.URL
	for name, test := range map[string]struct {
		handler http.HandlerFunc
		says    string // part of the error; empty for none
	}{
		"good": {handler: func(w http.ResponseWriter, r *http.Request) {
			if r.URL.Query().Get("token") != canary {
				w.WriteHeader(http.StatusForbidden)
			}
			fmt.Fprint(w, "BEGIN:VCALENDAR")
		}},
		"a redirect on the host": {handler: func(w http.ResponseWriter, r *http.Request) {
			if r.URL.Path != "/there" {
				http.Redirect(w, r, "/there?token="+canary, http.StatusFound)
				return
			}
			fmt.Fprint(w, "BEGIN:VCALENDAR")
		}},
		"too large": {says: "more than", handler: func(w http.ResponseWriter, _ *http.Request) {
			page := make([]byte, 1<<20)
			for range 100 {
				if _, err := w.Write(page); err != nil {
					return // the client stopped reading
				}
			}
			t.Error("all of it was read")
		}},
		"it hangs": {says: "in time", handler: func(http.ResponseWriter, *http.Request) {}},
		"it hangs in between": {says: "in time", handler: func(w http.ResponseWriter, _ *http.Request) {
			fmt.Fprint(w, "BEGIN")
			_ = http.NewResponseController(w).Flush()
		}},
		"a redirect into the network": {says: "not allowed", handler: func(w http.ResponseWriter, r *http.Request) {
			http.Redirect(w, r, elsewhere+"/?token="+canary, http.StatusFound)
		}},
		"a redirect to metadata": {says: "not allowed", handler: func(w http.ResponseWriter, r *http.Request) {
			http.Redirect(w, r, "http://169.254.169.254/latest/?token="+canary, http.StatusFound)
		}},
		"a redirect in other digits": {says: "in a private network", handler: func(w http.ResponseWriter, r *http.Request) {
			http.Redirect(w, r, "http://[::ffff:10.0.0.1]/?token="+canary, http.StatusFound)
		}},
		"redirects without end": {says: "more than 5 redirects", handler: func(w http.ResponseWriter, r *http.Request) {
			http.Redirect(w, r, "/again?token="+canary, http.StatusFound)
		}},
		"a redirect to no address": {says: "redirect", handler: func(w http.ResponseWriter, _ *http.Request) {
			w.Header().Set("Location", "http://[?token="+canary)
			w.WriteHeader(http.StatusFound)
		}},
		"a redirect to a file": {says: "redirect", handler: func(w http.ResponseWriter, _ *http.Request) {
			w.Header().Set("Location", "file:///etc/passwd?token="+canary)
			w.WriteHeader(http.StatusFound)
		}},
		"an error":  {says: "500 Internal Server Error", handler: func(w http.ResponseWriter, _ *http.Request) { w.WriteHeader(http.StatusInternalServerError) }},
		"not found": {says: "404 Not Found", handler: func(w http.ResponseWriter, _ *http.Request) { w.WriteHeader(http.StatusNotFound) }},
		"it hangs up": {says: "the server", handler: func(w http.ResponseWriter, _ *http.Request) {
			if conn, _, err := http.NewResponseController(w).Hijack(); err == nil {
				_ = conn.Close()
			}
		}},
		"no HTTP": {says: "the server", handler: func(w http.ResponseWriter, r *http.Request) {
			conn, _, err := http.NewResponseController(w).Hijack()
			if err != nil {
				return
			}
			fmt.Fprintf(conn, "%s\r\n\r\n", r.URL.RawQuery)
			_ = conn.Close()
		}},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			ctx, cancel := context.WithCancelCause(t.Context())
			defer cancel(nil)
			address := serve(t, func(w http.ResponseWriter, r *http.Request) {
				test.handler(w, r)
				if test.says == "in time" {
					cancel(context.DeadlineExceeded)
					<-r.Context().Done()
				}
			})
			data, err := controller.Download(timesOut{ctx}, address+privatePath)
			switch {
			case err != nil && (strings.Contains(err.Error(), canary) || strings.Contains(err.Error(), "token")):
				t.Errorf("a secret is shown: %v", err)
			case test.says == "" && (err != nil || string(data) != "BEGIN:VCALENDAR"):
				t.Errorf("%q, %v", data, err)
			case test.says != "" && (err == nil || !strings.Contains(err.Error(), test.says)):
				t.Errorf("%v, want %q", err, test.says)
			}
			if private.Load() > 0 {
				t.Error("a private address was requested")
			}
		})
	}
	for _, address := range []string{"http://169.254.169.254/latest", "http://[fd00:ec2::254]/latest", "http://%zz", "ftp://" + canary} {
		if _, err := controller.Download(t.Context(), address); err == nil || strings.Contains(err.Error(), canary) {
			t.Errorf("%s: %v", address, err)
		}
	}
}

// TestCalendarByURL checks that a calendar is downloaded in the background, and that the last valid
// copy is used.
func TestCalendarByURL(t *testing.T) {
	inBubble(t, func(t *testing.T, w *world) {
		var broken atomic.Bool
		w.r.FetchWith(func(context.Context, string) ([]byte, error) {
			if broken.Load() {
				return nil, errors.New("the server answers 500")
			}
			return []byte(holiday(w.base)), nil
		})
		w.plan("dev", nil)
		s := w.schedule("dev", func(s *v1beta1.RecoveryScheduleSpec) {
			s.Calendar = &v1beta1.ExceptionCalendar{URL: privateURL, Skips: []v1beta1.Direction{teardown}}
		})
		// Nothing is decided before the first download has finished.
		w.at("12:00", s)
		if s.Status.Timetable != "" || len(s.Status.Conditions) > 0 {
			t.Errorf("status %+v", s.Status)
		}
		w.triggered()
		w.must(w.reconcile(s))
		w.condition(s, "CalendarRead", metav1.ConditionTrue, "AsExpected", "")
		w.at("17:30", s)
		w.at("20:00", s)
		w.triggered() // it is downloaded again after six hours
		w.outcome(s, teardown, "20:00", v1beta1.OutcomeSkipped)
		w.tells("calendar: Holiday")

		broken.Store(true)
		w.at("23:00", s) // the next download is not due
		w.at("1 3:00", s)
		w.triggered()
		w.must(w.reconcile(s))
		w.condition(s, "CalendarRead", metav1.ConditionFalse, "Failed", "the server answers 500")
		for _, c := range s.Status.Conditions {
			if strings.Contains(c.Message, canary) || strings.Contains(c.Message, "token") {
				t.Errorf("a secret is shown: %s", c.Message)
			}
		}
		w.at("1 20:00", s)
		w.triggered()
		w.runs(1)
		w.finish()
		w.down["dev"] = false
		broken.Store(false)
		w.at("1 21:00", s)
		w.triggered()
		w.must(w.reconcile(s))
		w.condition(s, "CalendarRead", metav1.ConditionTrue, "AsExpected", "")
	})
}

// TestCalendarThatHangs checks that a slow download only delays decisions for a short time. After
// that, clusters stay up.
func TestCalendarThatHangs(t *testing.T) {
	inBubble(t, func(_ *testing.T, w *world) {
		w.r.FetchWith(hang)
		w.plan("dev", nil)
		s := w.schedule("dev", func(s *v1beta1.RecoveryScheduleSpec) {
			s.Calendar = &v1beta1.ExceptionCalendar{URL: privateURL, Skips: []v1beta1.Direction{teardown, rebuild}}
		})
		w.down["dev"] = true
		w.at("8:00", s)
		w.runs(0)
		time.Sleep(time.Minute) //nolint:forbidigo // it only advances the virtual clock
		w.triggered()
		w.must(w.reconcile(s))
		w.condition(s, "CalendarRead", metav1.ConditionFalse, "Failed", "deadline exceeded")
		w.outcome(s, rebuild, "8:00", v1beta1.OutcomeRequested)
	})
}

// TestQueueOfCalendars checks that the same limit applies to a download that is queued.
func TestQueueOfCalendars(t *testing.T) {
	inBubble(t, func(_ *testing.T, w *world) {
		w.r.FetchWith(hang)
		var all []*v1beta1.RecoverySchedule
		for i := range 6 {
			name := fmt.Sprintf("dev-%d", i)
			w.plan(name, nil)
			w.down[name] = true
			all = append(all, w.schedule(name, func(s *v1beta1.RecoveryScheduleSpec) { s.Calendar = &v1beta1.ExceptionCalendar{URL: privateURL} }))
		}
		w.at("8:00", all...)
		w.runs(0)
		w.at("8:01", all...)
		w.runs(6)
		w.condition(all[5], "CalendarRead", metav1.ConditionFalse, "Failed", "has not answered yet")
		time.Sleep(time.Hour) //nolint:forbidigo // all downloads end in this virtual time
	})
}
