package nodes

import (
	"fmt"
	"net/url"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"

	"github.com/refloat-dev/refloat/internal/imagemirror"
)

// Settings apply to all nodes of a sandbox. The owner of the machine sets them, not a manifest.
type Settings struct {
	Mirrors []imagemirror.Mirror `json:"mirrors,omitempty"`
	// Egress gives pods a route to the networks of this machine, except loopback.
	Egress bool `json:"egress,omitempty"`
	// Ports are loopback ports of this machine that pods reach at the address of the router.
	Ports []uint16 `json:"ports,omitempty"`
	// Offline limits image pulls to the mirrors.
	Offline bool `json:"offline,omitempty"`
	// System has the paths of the programs that FindPrograms found on this machine, by name.
	System map[string]string `json:"system"`
}

func urlOf(m imagemirror.Mirror) *url.URL {
	u, err := url.Parse(m.To)
	if err != nil {
		return &url.URL{}
	}
	return u
}

// systemProgram is a program that must be installed on this machine.
type systemProgram struct {
	name string
	// debian is its package in Debian and Ubuntu.
	debian string
	// alternative is a program that can replace it.
	alternative string
	// dirs are searched in place of PATH.
	dirs []string
}

// adminDirs are searched after PATH, because sudo can pass on a PATH without them.
var adminDirs = []string{"/usr/local/sbin", "/usr/sbin", "/sbin"}

var cniDirs = []string{"/opt/cni/bin", "/usr/lib/cni", "/usr/libexec/cni"}

var required = []systemProgram{
	{name: "containerd", debian: "containerd"},
	{name: "containerd-shim-runc-v2", debian: "containerd"},
	{name: "ctr", debian: "containerd"},
	{name: "runc", debian: "runc", alternative: "crun"},
	{name: "ip", debian: "iproute2"},
	{name: "nft", debian: "nftables"},
	{name: "iptables", debian: "iptables"},
	{name: "ptp", debian: "containernetworking-plugins", dirs: cniDirs},
	{name: "host-local", debian: "containernetworking-plugins", dirs: cniDirs},
	{name: "loopback", debian: "containernetworking-plugins", dirs: cniDirs},
	{name: "portmap", debian: "containernetworking-plugins", dirs: cniDirs},
}

const slirp = "slirp4netns"

// FindPrograms sets System. Its error names the missing programs and their packages.
func (s *Settings) FindPrograms() error {
	wanted := slices.Clone(required)
	if s.Egress {
		wanted = append(wanted, systemProgram{name: slirp, debian: slirp})
	}
	s.System = map[string]string{}
	var names, packages []string
	for _, p := range wanted {
		if s.System[p.name] = p.find(); s.System[p.name] == "" {
			names, packages = append(names, p.name), append(packages, p.debian)
		}
	}
	if len(names) > 0 {
		return fmt.Errorf("nodes with containers need programs that are not installed: %s. On Debian or Ubuntu, run: apt-get install %s",
			strings.Join(names, ", "), strings.Join(slices.Compact(packages), " "))
	}
	return nil
}

func (p systemProgram) find() string {
	dirs := p.dirs
	if dirs == nil {
		dirs = append(filepath.SplitList(os.Getenv("PATH")), adminDirs...)
	}
	for _, name := range []string{p.name, p.alternative} {
		for _, dir := range dirs {
			if path, err := exec.LookPath(filepath.Join(dir, name)); err == nil && filepath.IsAbs(path) {
				return path
			}
		}
	}
	return ""
}
