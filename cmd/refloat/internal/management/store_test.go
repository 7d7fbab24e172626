package management

import (
	"bytes"
	"errors"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/go-logr/logr"

	"github.com/refloat-dev/refloat/cmd/refloat/internal/cli"
	"github.com/refloat-dev/refloat/manifests/source/inputs"
	"github.com/refloat-dev/refloat/recovery/point"
)

func TestControllerCreatesOneKeyForItsStore(t *testing.T) {
	state := t.TempDir()
	keyFile := filepath.Join(state, "refloat", "store.key")
	t.Setenv("XDG_STATE_HOME", state)
	t.Setenv("REFLOAT_STORE", "")
	t.Setenv("REFLOAT_STORE_KEY", "")
	o := &storeOptions{retention: point.Retention{Count: 1}}
	start := func() (*point.Library, error) { return o.open(t.Context(), logr.Discard(), "") }

	for range 2 { // the second process must read the point of the first
		points, err := start()
		if err == nil {
			_, err = points.Add(t.Context(), point.Point{Inputs: &inputs.Content{}})
		}
		if err != nil {
			t.Fatal(err)
		}
		if entries, err := points.List(t.Context(), ""); err != nil || len(entries) != 1 || entries[0].Err != nil {
			t.Fatalf("the points are %+v: %v", entries, err)
		}
	}
	t.Setenv("REFLOAT_STORE_KEY", keyFile)
	var key bytes.Buffer
	cmd := NewCommand(cli.Env{Out: &key, Err: os.Stderr})
	cmd.SetArgs([]string{"store-key"})
	if err := cmd.ExecuteContext(t.Context()); err != nil {
		t.Fatal(err)
	}

	running, err := start()
	if err == nil {
		err = errors.Join(running.CheckKey(t.Context()), os.Remove(keyFile))
	}
	if err != nil {
		t.Fatal(err)
	}
	if running.CheckKey(t.Context()) == nil {
		t.Error("a running controller does not notice that its key is gone")
	}
	if _, err := start(); err == nil || !strings.Contains(err.Error(), "the key is lost") {
		t.Errorf("without the key: %v", err)
	}
	t.Chdir(state)
	o.Address, o.KeyFile = t.TempDir(), strings.TrimSpace(key.String())
	if _, err := start(); err == nil || strings.Contains(err.Error(), o.KeyFile) {
		t.Errorf("with the key in place of its file: %v", err)
	}
}
