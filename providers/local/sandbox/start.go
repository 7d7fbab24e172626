package sandbox

import (
	"context"
	"fmt"
	"net"
	"net/http"
	"strconv"
	"time"

	"k8s.io/apimachinery/pkg/util/wait"

	"github.com/refloat-dev/refloat/internal/text"
	"github.com/refloat-dev/refloat/providers/local/controlplane"
	"github.com/refloat-dev/refloat/providers/local/process"
)

const (
	// readyTimeout is the time limit for the start of one part.
	readyTimeout = 2 * time.Minute
	// readyEvery is how often a starting part is checked.
	readyEvery = 100 * time.Millisecond
	// stopGrace is the time that a part gets to end.
	stopGrace = 15 * time.Second
)

// start starts a part, unless it runs, and waits until it is ready. If it ends meanwhile, start
// returns an error with the end of its log.
func (p parts) start(ctx context.Context, part part) error {
	r, _, err := process.Start(ctx, p.layout.dir(), part.spec, time.Now())
	if err != nil {
		return err
	}
	ctx, cancel := context.WithCancelCause(ctx)
	defer cancel(nil)
	go func() {
		if r.Wait(ctx) == nil {
			cancel(controlplane.Ended(r))
		}
	}()
	url := "http://" + net.JoinHostPort("127.0.0.1", strconv.Itoa(part.health)) + "/readyz"
	var last error
	err = wait.PollUntilContextTimeout(ctx, readyEvery, readyTimeout, true, func(ctx context.Context) (bool, error) {
		last = controlplane.Ready(ctx, http.DefaultClient, url)
		return last == nil, nil
	})
	if cause := context.Cause(ctx); cause != nil {
		return cause
	}
	if err != nil {
		return fmt.Errorf("%s was not ready within %s (log: %s): %w", r.Name, text.Duration(readyTimeout), r.LogPath(), last)
	}
	return nil
}
