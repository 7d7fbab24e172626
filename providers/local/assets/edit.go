package assets

import (
	"bytes"
	"cmp"
	"context"
	"fmt"
	"os"
	"path/filepath"
	"strings"
)

// edit replaces a passage of a dependency in one build. It is for settings without a flag. The
// build fails if the dependency no longer has this passage.
type edit struct {
	module, file string
	old, new     string
}

// loopbackWebhooks makes the webhook server of controller-runtime listen on the loopback interface
// by default. The core controller has no flag for this address. Without the edit, it would listen
// on every interface of the user's machine.
var loopbackWebhooks = edit{
	module: "sigs.k8s.io/controller-runtime", file: "pkg/webhook/server.go",
	old: "	if o.WebhookMux == nil {\n",
	new: "	if o.Host == \"\" {\n		o.Host = \"127.0.0.1\"\n	}\n\n	if o.WebhookMux == nil {\n",
}

// EnvListen is the environment variable with the address on which DevInfrastructure serves its
// in-memory clusters.
const EnvListen = "LISTEN_IP"

// loopbackClusters adds EnvListen to the development provider. Without it, the provider serves its
// clusters on every interface, without authentication.
var loopbackClusters = []edit{
	{
		module: "sigs.k8s.io/cluster-api/test",
		file:   inMemoryServer,
		old:    `net.Listen("tcp", `,
		new:    `net.Listen("tcp", os.Getenv("` + EnvListen + `")+`,
	},
	{module: "sigs.k8s.io/cluster-api/test", file: inMemoryServer, old: `"net/http"`, new: `"net/http"; "os"`},
}

const inMemoryServer = "infrastructure/inmemory/pkg/server/mux.go"

// apply copies a module below dir, edits the copy, and replaces the module with it.
func (g *goCommand) apply(ctx context.Context, e edit, dir string) error {
	if err := g.run(ctx, dir, "mod", "download", e.module); err != nil {
		return err
	}
	out, err := g.command(ctx, dir, "list", "-mod=readonly", "-m", "-f", "{{.Dir}}", e.module).Output()
	if err != nil {
		return fmt.Errorf("find the sources: %w", err)
	}
	original := strings.TrimSpace(string(out))
	name := filepath.Base(e.module)
	replacement := filepath.Join(dir, name)
	if _, err := os.Stat(replacement); err != nil { // an earlier edit may have copied it
		if err := os.CopyFS(replacement, os.DirFS(original)); err != nil {
			return err
		}
	}
	file := filepath.Join(replacement, filepath.FromSlash(e.file))
	content, err := os.ReadFile(file)
	if err != nil {
		return err
	}
	if !bytes.Contains(content, []byte(e.old)) {
		return fmt.Errorf("the file does not contain %q", e.old)
	}
	// Files from the module cache are read-only.
	if err := os.Chmod(file, 0o600); err != nil {
		return err
	}
	if err := os.WriteFile(file, bytes.ReplaceAll(content, []byte(e.old), []byte(e.new)), 0o600); err != nil {
		return err
	}
	return g.run(ctx, dir, "mod", "edit", "-replace="+e.module+"=./"+name)
}

func (g *goCommand) run(ctx context.Context, dir string, args ...string) error {
	cmd := g.command(ctx, dir, args...)
	if out, err := cmd.CombinedOutput(); err != nil {
		return fmt.Errorf("go %s: %w", strings.Join(args, " "), cmp.Or(ctx.Err(), goError(err, string(out))))
	}
	return nil
}
