package sandbox

import (
	"crypto/sha256"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"

	"github.com/refloat-dev/refloat/providers/local/assets"
	"github.com/refloat-dev/refloat/providers/local/clusterapi"
	"github.com/refloat-dev/refloat/providers/local/controlplane"
	"github.com/refloat-dev/refloat/providers/local/nodes"
	"github.com/refloat-dev/refloat/providers/local/process"
)

// Processes of a sandbox that are not part of a control plane.
const (
	Supervisor = "supervisor"
	Provider   = "local-provider"
	Controller = "controller"
)

// layout has the paths in the directory of a sandbox.
type layout string

func (l layout) dir() string        { return string(l) }
func (l layout) mark() string       { return filepath.Join(string(l), ".refloat-sandbox") }
func (l layout) lock() string       { return filepath.Join(string(l), "lock") }
func (l layout) settings() string   { return filepath.Join(string(l), "sandbox.json") }
func (l layout) kubeconfig() string { return filepath.Join(string(l), "kubeconfig") }
func (l layout) management() string { return filepath.Join(string(l), "management") }
func (l layout) provider() string   { return filepath.Join(string(l), "provider") }
func (l layout) controller() string { return filepath.Join(string(l), "controller") }
func (l layout) controllerKubeconfig() string {
	return filepath.Join(string(l), "controller.kubeconfig")
}
func (l layout) planes() string { return filepath.Join(string(l), "clusters", "*", "plane") }

// upstream returns the directory with the certificate and the ports of a Cluster API controller.
func (l layout) upstream(c clusterapi.Controller, below ...string) string {
	return filepath.Join(append([]string{string(l), string(c.Name)}, below...)...)
}

// DefaultDir returns the default directory of a sandbox.
func DefaultDir() (string, error) {
	state, err := controlplane.StateDir()
	if err != nil {
		return "", fmt.Errorf("find the state directory (set HOME, XDG_STATE_HOME or --dir): %w", err)
	}
	return filepath.Join(state, "sandbox"), nil
}

// Kubeconfig returns the path of the kubeconfig of the sandbox in dir.
func Kubeconfig(dir string) string { return layout(dir).kubeconfig() }

// Of returns the directory of the sandbox that a kubeconfig belongs to, or "".
func Of(kubeconfig string) string {
	dir := filepath.Dir(kubeconfig)
	if ours, err := layout(dir).marked(); err != nil || !ours || Kubeconfig(dir) != filepath.Clean(kubeconfig) {
		return ""
	}
	return dir
}

// ControllerKubeconfig returns the path of the controller's kubeconfig for the sandbox in dir. It
// gives only the rights that the controller needs.
func ControllerKubeconfig(dir string) string { return layout(dir).controllerKubeconfig() }

// ControllerCache returns the directory for the commits that the controller of the sandbox in dir has
// fetched.
func ControllerCache(dir string) string { return filepath.Join(dir, "git") }

// ControllerStore returns the directory with the recovery points of the sandbox in dir, and the file with their
// key. Both outlive its management cluster.
func ControllerStore(dir string) (store, key string) {
	return filepath.Join(dir, "store"), filepath.Join(dir, "store.key")
}

// claim marks an empty directory as a sandbox. A purge removes everything in a marked directory, so
// claim refuses a directory with other files.
func (l layout) claim() error {
	if err := os.MkdirAll(l.dir(), 0o700); err != nil {
		return fmt.Errorf("create the directory of the sandbox: %w", err)
	}
	if ours, err := l.marked(); ours || err != nil {
		return err
	}
	entries, err := os.ReadDir(l.dir())
	if err != nil {
		return fmt.Errorf("create the directory of the sandbox: %w", err)
	}
	if len(entries) > 0 {
		return fmt.Errorf("%s contains %q and is not a sandbox; use an empty or a new directory", l, entries[0].Name())
	}
	return process.WriteFile(l.mark(), []byte("Created by 'refloat sandbox up'; 'refloat sandbox down --purge' removes this directory.\n"))
}

// marked reports whether the directory belongs to a sandbox.
func (l layout) marked() (bool, error) {
	_, err := os.Stat(l.mark())
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return false, fmt.Errorf("look for a sandbox: %w", err)
	}
	return err == nil, nil
}

// Settings are what the supervisor and the local provider need to know of a sandbox.
type Settings struct {
	Binaries assets.Binaries `json:"binaries"`
	// Controller and Provider are command lines. The address of the health endpoint is
	// appended as --health-addr.
	Controller []string `json:"controller"`
	Provider   []string `json:"provider"`
	Audit      bool     `json:"audit,omitempty"`
	Untrusted  bool     `json:"untrusted,omitempty"`
	// Nodes is nil unless clusters can run containers.
	Nodes *nodes.Settings `json:"nodes,omitempty"`
}

// upstream returns the Cluster API controllers that the sandbox runs.
func (s Settings) upstream() []clusterapi.Controller {
	if len(s.Binaries.Providers) == 0 {
		return []clusterapi.Controller{clusterapi.Core}
	}
	return everyUpstream
}

var everyUpstream = append([]clusterapi.Controller{clusterapi.Core}, clusterapi.Kubeadm...)

// InMemoryHosts returns two loopback addresses for the in-memory clusters of the sandbox in dir:
// the one in their kubeconfigs, and the one on which the development provider listens. They depend
// on dir, because that provider uses the same ports in every sandbox.
func InMemoryHosts(dir string) (public, private string) {
	if canonical, err := process.Canonical(dir); err == nil {
		dir = canonical
	}
	sum := sha256.Sum256([]byte(dir))
	network := fmt.Sprintf("127.%d.%d.", max(sum[0], 1), sum[1])
	return network + "1", network + "2"
}

// ErrNone means that there is no sandbox in the directory.
var ErrNone = errors.New("no sandbox found")

// ReadSettings returns the settings with which the sandbox in a directory was started. Without a sandbox, they are
// empty, and the error is ErrNone.
func ReadSettings(dir string) (Settings, error) {
	var s Settings
	err := process.ReadJSON(layout(dir).settings(), &s)
	if errors.Is(err, fs.ErrNotExist) {
		return Settings{}, fmt.Errorf("%w in %s; start one with 'refloat sandbox up'", ErrNone, dir)
	}
	if err != nil {
		return Settings{}, fmt.Errorf("read the settings of the sandbox: %w", err)
	}
	return s, nil
}

func (l layout) writeSettings(s Settings) error {
	return process.WriteJSON(l.settings(), s)
}
