//go:build unix

package point

import (
	"context"
	"os"
	"path/filepath"
	"strings"
	"syscall"
	"testing"
)

func TestCheckKeyDoesNotWaitForAVolumeThatHangs(t *testing.T) {
	l, _ := newLibrary(t)
	l.key.file = filepath.Join(t.TempDir(), "store.key")
	must(t, syscall.Mkfifo(l.key.file, 0o600))
	ctx, cancel := context.WithCancel(t.Context())
	cancel()
	if err := l.CheckKey(ctx); err == nil || !strings.Contains(err.Error(), "could not be read in time") {
		t.Errorf("got %v", err)
	}
	must(t, os.WriteFile(l.key.file, nil, 0o600)) // this ends the read
}
