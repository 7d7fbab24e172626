package assets

import (
	"bytes"
	"cmp"
	"context"
	"fmt"
	"os"
	"os/exec"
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

// applyEdits copies the modules to edit below dir, edits the copies, and replaces the modules with
// them.
func (g *goCommand) applyEdits(ctx context.Context, r recipe, dir string) error {
	for _, e := range r.edits {
		if err := g.apply(ctx, e, dir); err != nil {
			return fmt.Errorf("edit %s of %s for %s: %w", e.file, e.module, r.name, err)
		}
	}
	return nil
}

func (g *goCommand) apply(ctx context.Context, e edit, dir string) error {
	original, err := g.moduleDir(ctx, e.module, dir)
	if err != nil {
		return err
	}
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

func (g *goCommand) moduleDir(ctx context.Context, module, dir string) (string, error) {
	if err := g.run(ctx, dir, "mod", "download", module); err != nil {
		return "", err
	}
	cmd := exec.CommandContext(ctx, g.path, "list", "-mod=readonly", "-m", "-f", "{{.Dir}}", module)
	cmd.Dir, cmd.Env = dir, g.environment()
	out, err := cmd.Output()
	if err != nil {
		return "", fmt.Errorf("find the sources: %w", err)
	}
	return strings.TrimSpace(string(out)), nil
}

func (g *goCommand) run(ctx context.Context, dir string, args ...string) error {
	cmd := exec.CommandContext(ctx, g.path, args...)
	cmd.Dir, cmd.Env = dir, g.environment()
	if out, err := cmd.CombinedOutput(); err != nil {
		return fmt.Errorf("go %s: %w", strings.Join(args, " "), cmp.Or(ctx.Err(), goError(err, string(out))))
	}
	return nil
}
