// Package workdir has the temporary directory of refloat try and refloat demo, with the copy of the
// working tree and the sandbox. It is removed however the process ends.
package workdir

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"time"

	"github.com/refloat-dev/refloat/providers/local/filelock"
	"github.com/refloat-dev/refloat/providers/local/sandbox"
)

// prefix starts the name of the temporary directory.
const prefix = "refloat-try-"

// Sandbox returns the directory of the sandbox in a temporary directory.
func Sandbox(work string) string { return filepath.Join(work, "sandbox") }

// Create removes the directories of earlier calls that were killed, and creates and claims a new one.
// Call release to stop its sandbox and delete it, also after ctx has ended. say receives the
// messages for the user.
func Create(ctx context.Context, say func(string, ...any)) (work string, release func() error, err error) {
	filelock.RemoveAbandoned(prefix, "refloat try or refloat demo", say, func(work string) error { return remove(ctx, say, work) })
	if work, err = os.MkdirTemp("", prefix); err != nil {
		return "", nil, fmt.Errorf("create a temporary directory: %w. Check TMPDIR", err)
	}
	claim, err := filelock.Claim(work)
	if err != nil {
		return "", nil, errors.Join(err, os.RemoveAll(work))
	}
	return work, func() error {
		defer claim.Release()
		return remove(ctx, say, work)
	}, nil
}

// remove stops the sandbox and deletes the temporary directory, also after an interrupt.
func remove(ctx context.Context, say func(string, ...any), work string) error {
	dir := Sandbox(work)
	if _, err := os.Stat(dir); err == nil {
		byHand := fmt.Sprintf("refloat sandbox down --purge --dir %s && rm -r %s", dir, work)
		if ctx.Err() != nil {
			say("removing the sandbox. If you interrupt this, run refloat try or refloat demo again, or: %s", byHand)
		}
		ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), 2*time.Minute)
		defer cancel()
		if err := sandbox.Down(ctx, dir, true); err != nil && !errors.Is(err, sandbox.ErrNone) {
			return fmt.Errorf("%w. To remove the sandbox: %s", err, byHand)
		}
	}
	return os.RemoveAll(work)
}

// WhileClaimed calls supervise. If the refloat try that claimed work ends meanwhile, it was killed, and
// WhileClaimed removes its sandbox, so that no container keeps running.
func WhileClaimed(ctx context.Context, say func(string, ...any), work string, supervise func(context.Context) error) error {
	if !strings.HasPrefix(filepath.Base(work), prefix) {
		return fmt.Errorf("%s does not belong to refloat try", work)
	}
	supervising, stop := context.WithCancel(ctx)
	inherited := make(chan *filelock.Lock)
	go func() {
		claim, _ := filelock.Inherit(supervising, work) // nil if the supervisor ends first
		if claim != nil {
			stop()
		}
		inherited <- claim
	}()
	err := supervise(supervising)
	stop()
	if claim := <-inherited; claim != nil {
		return errors.Join(remove(ctx, say, work), claim.Release())
	}
	return err
}
