//go:build real

package containers

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"

	"github.com/refloat-dev/refloat/providers/local/cgroup"
)

// machine describes the parts of this machine that nodes must not change, one line for each item.
// Other programs can run meanwhile, so it lists processes and mounts only if they belong to the tests.
func machine(ctx context.Context) ([]string, error) {
	all := usersOf(work)
	if !isolated() { // the parent's tests start and kill nodes meanwhile
		all = append(all, emptyGroups()...)
	}
	interfaces, err := net.Interfaces()
	for _, i := range interfaces {
		all = append(all, "interface "+i.Name)
	}
	for _, name := range []string{"vm/overcommit_memory", "kernel/panic", "kernel/panic_on_oops", "net/ipv4/ip_forward", "net/netfilter/nf_conntrack_max"} {
		value, _ := os.ReadFile("/proc/sys/" + name) // not every kernel has all
		all = append(all, fmt.Sprintf("%s %q", name, value))
	}
	rules, nftErr := exec.CommandContext(ctx, "nft", "--stateless", "list", "ruleset").Output()
	return append(all, strings.Split(string(rules), "\n")...), errors.Join(err, nftErr)
}

// usersOf returns the processes that have dir in their mounts or were started for it. Every process of
// a node has such a mount, and a namespace lives only as long as a process or a mount.
func usersOf(dir string) (found []string) {
	processes, _ := filepath.Glob("/proc/[0-9]*")
	for _, p := range processes {
		mounts, _ := os.ReadFile(p + "/mountinfo") // it can end meanwhile
		environment, _ := os.ReadFile(p + "/environ")
		if bytes.Contains(mounts, []byte(filepath.Base(dir))) || bytes.Contains(environment, []byte("REFLOAT_PROCESS_DIR="+dir)) {
			name, _ := os.ReadFile(p + "/comm")
			found = append(found, "process "+filepath.Base(p)+" "+strings.TrimSpace(string(name)))
		}
	}
	return found
}

// emptyGroups returns the control groups of nodes that have ended.
func emptyGroups() (found []string) {
	_ = filepath.WalkDir(cgroup.Root, func(path string, d fs.DirEntry, err error) error { // groups can disappear meanwhile
		if err != nil || !d.IsDir() || !strings.HasPrefix(d.Name(), "refloat-") {
			return nil //nolint:nilerr // see above
		}
		v1, err := os.ReadFile(path + "/cgroup.procs")
		if v2, _ := os.ReadFile(path + "/system/cgroup.procs"); err == nil && len(v1)+len(v2) == 0 {
			found = append(found, "control group "+path)
		}
		return fs.SkipDir
	})
	return found
}

// unchanged returns an error if the machine has something that it did not have before.
func unchanged(ctx context.Context, before []string) error {
	now, err := machine(ctx)
	if now = slices.DeleteFunc(now, func(item string) bool { return slices.Contains(before, item) }); len(now) > 0 {
		return fmt.Errorf("the tests left:\n%s", strings.Join(now, "\n"))
	}
	return err
}
