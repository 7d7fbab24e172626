package workdir

import (
	"context"
	"fmt"
	"os"
	"strings"
	"testing"
)

func TestInterruptedTryNamesTheCleanup(t *testing.T) {
	ctx, cancel := context.WithCancel(t.Context())
	cancel()
	work, out := t.TempDir(), &strings.Builder{}
	if err := os.Mkdir(Sandbox(work), 0o700); err != nil {
		t.Fatal(err)
	}
	say := func(format string, args ...any) { fmt.Fprintf(out, format, args...) }
	if err := remove(ctx, say, work); err != nil || !strings.Contains(out.String(), "refloat sandbox down --purge --dir "+Sandbox(work)) {
		t.Errorf("%v: %s", err, out)
	}
}
