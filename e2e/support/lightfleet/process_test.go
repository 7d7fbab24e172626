package lightfleet

import (
	"strings"
	"testing"
	"time"
)

func TestOnlyAnUnexpectedExitIsReported(t *testing.T) {
	w := &world{t: t, Fleet: &Fleet{Dir: t.TempDir(), exited: make(chan error, 1)}}
	t.Cleanup(func() { w.must(w.Stop()) })

	killed, err := w.start("sleep", []string{"600"}, nil)
	w.must(err)
	w.must(killed.Kill())
	_, err = w.start("sh", []string{"-c", "echo leader election lost; exit 3"}, nil)
	w.must(err)

	select {
	case err := <-w.Exited():
		for _, want := range []string{"sh ended with exit status 3", "leader election lost"} {
			if !strings.Contains(err.Error(), want) {
				t.Errorf("the error lacks %q: %v", want, err)
			}
		}
	case <-time.After(time.Minute):
		t.Fatal("the exit was not reported")
	}
}
