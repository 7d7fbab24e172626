package run

import (
	"context"
	"crypto/rand"
	"fmt"
	"net"

	"k8s.io/utils/clock"

	"github.com/refloat-dev/refloat/cmd/refloat/internal/cli"
	"github.com/refloat-dev/refloat/fleet/ui"
)

// ServeUI listens only on loopback, because the page has the rights of the user.
func ServeUI(ctx context.Context, env cli.Env, all bool) error {
	config, err := env.Config()
	if err != nil {
		return err
	}
	o := ui.Options{Config: config, Connect: cli.ClientFor, Clock: clock.RealClock{}, Preload: true}
	if !all {
		if o.Namespace, err = env.CurrentNamespace(); err != nil {
			return err
		}
	}
	listener, err := (&net.ListenConfig{}).Listen(ctx, "tcp", "127.0.0.1:0")
	if err != nil {
		return fmt.Errorf("serve the web page: %w", err)
	}
	key := rand.Text()
	page := ui.Local(ctx, o, key)
	env.Say("Open this address, and do not share it. Press Ctrl-C to stop.")
	env.Print("%s", ui.LocalURL(listener.Addr(), key))
	return ui.Serve(ctx, listener, page)
}
