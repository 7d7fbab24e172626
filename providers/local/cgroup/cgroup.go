// Package cgroup creates and removes the control groups of nodes, on cgroup v1 and v2.
//
// The kernel removes the namespaces of a node with its last process, but not its control groups. So
// Create records them in a file first, and Remove finds them there, also after a SIGKILL.
package cgroup

import (
	"crypto/sha256"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"time"

	"k8s.io/apimachinery/pkg/util/wait"
	"k8s.io/client-go/util/retry"

	"github.com/refloat-dev/refloat/providers/local/process"
)

// Root is where Linux mounts the control groups.
const Root = "/sys/fs/cgroup"

const prefix = "refloat-"

// removalBackoff waits about 20 seconds in all.
var removalBackoff = wait.Backoff{Duration: 10 * time.Millisecond, Factor: 2, Steps: 12}

// Group is the control group of a node in one hierarchy.
type Group struct {
	// Hierarchy is the directory of the hierarchy in Root, such as "cpu,cpuacct". It is "" on cgroup v2.
	Hierarchy string
	// Path is the absolute path of the group.
	Path string
}

// Create creates the groups for the node with this directory.
func Create(dir string) ([]Group, error) {
	if err := Remove(dir); err != nil {
		return nil, err
	}
	own, err := os.ReadFile("/proc/self/cgroup")
	if err != nil {
		return nil, err
	}
	name := fmt.Sprintf("%s%.6x", prefix, sha256.Sum256([]byte(dir)))
	groups := plan(os.DirFS(Root), string(own), name)
	if len(groups) == 0 {
		return nil, errors.New("no control groups are mounted in " + Root)
	}
	var paths []string
	for _, g := range groups {
		paths = append(paths, g.Path)
	}
	if err := process.WriteFile(record(dir), []byte(strings.Join(paths, "\n"))); err != nil {
		return nil, err
	}
	for _, g := range groups {
		if err := g.create(); err != nil {
			return nil, fmt.Errorf("create a control group: %w", err)
		}
	}
	return groups, nil
}

// plan returns the groups to create. root is the content of Root, and own that of /proc/self/cgroup.
//
// On v1, the groups are below those of this process, so that its limits apply. On v2, a group with
// processes cannot pass controllers on, so the group is at the top.
func plan(root fs.FS, own, name string) (groups []Group) {
	exists := func(path ...string) bool {
		_, err := fs.Stat(root, filepath.Join(path...))
		return err == nil
	}
	if exists("cgroup.controllers") {
		return []Group{{Path: filepath.Join(Root, name)}}
	}
	for line := range strings.Lines(own) {
		fields := strings.SplitN(strings.TrimSpace(line), ":", 3)
		if len(fields) != 3 {
			continue
		}
		hierarchy, parent := strings.TrimPrefix(fields[1], "name="), fields[2]
		if hierarchy == "" || !exists(hierarchy, "cgroup.procs") {
			continue
		}
		if !exists(hierarchy, parent) { // a container has its own group mounted as the top
			parent = ""
		}
		groups = append(groups, Group{Hierarchy: hierarchy, Path: filepath.Join(Root, hierarchy, parent, name)})
	}
	return groups
}

func (g Group) create() error {
	if err := os.Mkdir(g.Path, 0o755); err != nil { //nolint:gosec // as all control groups
		return err
	}
	parent := filepath.Dir(g.Path)
	switch g.Hierarchy {
	case "":
		return Delegate(parent)
	case "cpuset": // a new group has no processors and no memory
		for _, file := range []string{"cpuset.cpus", "cpuset.mems"} {
			value, err := os.ReadFile(filepath.Join(parent, file))
			if err == nil {
				err = os.WriteFile(filepath.Join(g.Path, file), value, 0)
			}
			if err != nil {
				return err
			}
		}
	}
	return nil
}

// Delegate enables all controllers of a v2 group for its children. The group must have no processes,
// unless it is the top of the machine.
func Delegate(path string) error {
	available, err := os.ReadFile(filepath.Join(path, "cgroup.controllers"))
	if err != nil {
		return err
	}
	all := "+" + strings.Join(strings.Fields(string(available)), " +")
	return os.WriteFile(filepath.Join(path, "cgroup.subtree_control"), []byte(all), 0)
}

// Join moves this process into the group at path.
func Join(path string) error {
	return os.WriteFile(filepath.Join(path, "cgroup.procs"), []byte("0"), 0)
}

// Remove removes the groups of the node with this directory. Its processes must have been killed.
func Remove(dir string) error {
	data, err := os.ReadFile(record(dir))
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	if err != nil {
		return err
	}
	for path := range strings.SplitSeq(string(data), "\n") {
		if path != filepath.Clean(path) || !strings.HasPrefix(path, Root+"/") || !strings.HasPrefix(filepath.Base(path), prefix) {
			continue
		}
		// The kernel can still be killing the processes of the node, and v1 has no event for an empty group.
		busy := func(err error) bool { return errors.Is(err, syscall.EBUSY) }
		if err := retry.OnError(removalBackoff, busy, func() error { return removeTree(path) }); err != nil {
			return fmt.Errorf("remove a control group: %w", err)
		}
	}
	return os.Remove(record(dir))
}

// removeTree removes only directories, because the files of a group cannot be removed.
func removeTree(top string) error {
	var dirs []string
	_ = filepath.WalkDir(top, func(path string, d fs.DirEntry, err error) error { // after a reboot, top is missing
		if err == nil && d.IsDir() {
			dirs = append(dirs, path)
		}
		return nil
	})
	for _, dir := range slices.Backward(dirs) {
		if err := os.Remove(dir); err != nil && !errors.Is(err, fs.ErrNotExist) {
			return err
		}
	}
	return nil
}

func record(dir string) string { return filepath.Join(dir, "cgroups") }
