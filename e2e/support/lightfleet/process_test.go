package lightfleet

import (
	"strings"
	"testing"
	"time"
)

func TestOnlyAnUnexpectedExitIsReported(t *testing.T) {
	must := func(err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	fleet := &Fleet{Dir: t.TempDir(), exited: make(chan error, 1)}
	t.Cleanup(func() { must(fleet.Stop()) })

	killed, err := fleet.start("sleep", []string{"600"}, nil)
	must(err)
	must(killed.Kill())
	_, err = fleet.start("sh", []string{"-c", "echo leader election lost; exit 3"}, nil)
	must(err)

	select {
	case err := <-fleet.Exited():
		for _, want := range []string{"sh ended with exit status 3", "leader election lost"} {
			if !strings.Contains(err.Error(), want) {
				t.Errorf("the error lacks %q: %v", want, err)
			}
		}
	case <-time.After(time.Minute):
		t.Fatal("the exit was not reported")
	}
}
