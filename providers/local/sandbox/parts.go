package sandbox

import (
	"cmp"
	"context"
	_ "embed"
	"fmt"
	"net"
	"os"
	"path/filepath"
	"runtime"
	"slices"
	"strconv"
	"strings"

	"github.com/go-logr/logr"

	"github.com/refloat-dev/refloat/internal/httpclient"
	"github.com/refloat-dev/refloat/providers/local/assets"
	"github.com/refloat-dev/refloat/providers/local/clusterapi"
	"github.com/refloat-dev/refloat/providers/local/controlplane"
	"github.com/refloat-dev/refloat/providers/local/process"
)

// AuditPolicy records every request to an API server that can change something.
//
//go:embed audit.yaml
var AuditPolicy []byte

// parts builds the process specs of a sandbox. Up and the supervisor both use it, so that neither
// replaces the processes of the other.
type parts struct {
	layout   layout
	settings Settings
	log      logr.Logger
}

func (p parts) management() controlplane.Options {
	o := controlplane.Options{
		Dir: p.layout.management(), Name: "refloat-sandbox", Role: controlplane.Management,
		Binaries: p.settings.Binaries, Log: p.log,
	}
	if p.settings.Audit {
		o.AuditPolicy = AuditPolicy
	}
	return o
}

// part is one process with its health endpoint.
type part struct {
	spec   process.Spec
	health int // port of /readyz on the loopback interface
}

func (p parts) upstream(ctx context.Context, c clusterapi.Controller) (part, error) {
	health, err := controlplane.ReservePort(ctx, p.layout.upstream(c, "health"))
	if err != nil {
		return part{}, err
	}
	webhook, err := p.webhook(ctx, c)
	if err != nil {
		return part{}, err
	}
	public, private := InMemoryHosts(p.layout.dir())
	return part{health: health, spec: process.Spec{
		Name: string(c.Name), Path: cmp.Or(p.settings.Binaries.Providers[c.Name], p.settings.Binaries.ClusterAPICore),
		Args: c.Arguments(clusterapi.Settings{
			Kubeconfig:  p.layout.kubeconfig(),
			HealthPort:  health,
			WebhookPort: webhook.Port,
			CertDir:     p.layout.upstream(c),
			Processors:  runtime.NumCPU(),
		}),
		Env: append(p.environment(), "POD_IP="+public, assets.EnvListen+"="+private), Inputs: digestOf(p.layout.kubeconfig()),
	}}, nil
}

func (p parts) provider(ctx context.Context) (part, error) {
	return p.program(ctx, Provider, p.settings.Provider, p.layout.provider(), digestOf(p.layout.kubeconfig())+digestOf(p.layout.settings()))
}

func (p parts) controller(ctx context.Context) (part, error) {
	return p.program(ctx, Controller, p.settings.Controller, p.layout.controller(), digestOf(p.layout.controllerKubeconfig()))
}

// program describes a program of the caller. Its health port is reserved in dir. It is restarted if
// its file or its inputs change.
func (p parts) program(ctx context.Context, name string, command []string, dir, inputs string) (part, error) {
	if len(command) == 0 {
		return part{}, fmt.Errorf("the settings of the sandbox have no command for %s; run 'refloat sandbox up'", name)
	}
	health, err := controlplane.ReservePort(ctx, dir)
	if err != nil {
		return part{}, err
	}
	argv := append(slices.Clone(command), "--health-addr", net.JoinHostPort("127.0.0.1", strconv.Itoa(health)))
	return part{health: health, spec: process.Spec{
		Name: name, Path: argv[0], Args: argv, Env: p.environment(), Inputs: inputs + programOf(argv[0]),
	}}, nil
}

// inherited are the environment variables that the processes get. Others, such as tokens, are not
// passed on.
var inherited = []string{
	"HOME", "PATH", "TMPDIR", "USER", "LANG", "TZ", "ZONEINFO", "SSL_CERT_FILE", "SSL_CERT_DIR",
	"XDG_CACHE_HOME", "XDG_STATE_HOME", "HTTP_PROXY", "HTTPS_PROXY", "NO_PROXY",
	"http_proxy", "https_proxy", "no_proxy", "REFLOAT_ASSETS", "GOGC", "GOMEMLIMIT", "GOMAXPROCS", "GODEBUG",
}

// thisMachine are the addresses that a sandbox may connect to by default, for repositories and
// registries on this machine.
const thisMachine = "127.0.0.0/8,::1/128"

func (p parts) environment() []string {
	allowed := os.Getenv(httpclient.AllowEnv)
	if allowed == "" && !p.settings.Untrusted {
		allowed = thisMachine
	}
	env := []string{httpclient.AllowEnv + "=" + allowed}
	if dir := os.Getenv("REFLOAT_KINDS"); dir != "" {
		absolute, _ := filepath.Abs(dir) // the controller has another working directory
		env = append(env, "REFLOAT_KINDS="+cmp.Or(absolute, dir))
	}
	for _, name := range inherited {
		if value, ok := os.LookupEnv(name); ok {
			env = append(env, name+"="+value)
		}
	}
	return env
}

// programOf returns a value that changes with the program file, so that Up replaces a controller
// from an older build.
func programOf(path string) string {
	info, err := os.Stat(path)
	if err != nil {
		return ""
	}
	return fmt.Sprintf("%d/%d", info.Size(), info.ModTime().UnixNano())
}

// webhook returns the address of the webhooks of a Cluster API controller.
func (p parts) webhook(ctx context.Context, c clusterapi.Controller) (clusterapi.Webhook, error) {
	bundle, err := clusterapi.ServingCertificate(p.layout.upstream(c))
	if err != nil {
		return clusterapi.Webhook{}, err
	}
	port, err := controlplane.ReservePort(ctx, p.layout.upstream(c, "webhooks"))
	return clusterapi.Webhook{Port: port, CABundle: bundle}, err
}

// clusterPlanes returns the directories of the control planes of the local provider.
func (l layout) clusterPlanes() ([]string, error) {
	if strings.ContainsAny(l.dir(), `*?[\`) {
		return nil, fmt.Errorf("the path %s of the sandbox must not contain *, ?, [ or \\", l)
	}
	return filepath.Glob(l.planes())
}
