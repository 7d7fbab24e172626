package nodes

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strings"

	"golang.org/x/sys/unix"

	"github.com/refloat-dev/refloat/providers/local/api"
	"github.com/refloat-dev/refloat/providers/local/cgroup"
)

// machine is where the files of this machine are while the node is set up.
const machine = "/.machine"

// borrowed are the paths of this machine of which a node gets a copy: the programs that the kubelet
// calls, their libraries, and the CAs of registries.
var borrowed = []string{
	"/usr", "/bin", "/sbin", "/lib", "/lib64", "/nix/store",
	"/etc/alternatives", "/etc/ld.so.cache", "/etc/protocols",
	"/etc/ssl/certs", "/etc/pki/ca-trust", "/etc/pki/tls/certs", "/etc/ca-certificates",
}

// devices are all that a privileged container finds. Without disks, a storage operator formats none.
var devices = []string{"null", "zero", "full", "random", "urandom", "tty", "kmsg", "fuse", "net/tun"}

// tunables are settings of the whole kernel that the kubelet changes unless they have these values.
// The node gets files in their place.
var tunables = map[string]string{
	"vm/overcommit_memory": "1", "vm/panic_on_oom": "0", "kernel/panic": "10", "kernel/panic_on_oops": "1",
	"kernel/keys/root_maxkeys": "1000000", "kernel/keys/root_maxbytes": "25000000",
}

// enter moves this process into the control groups and the root directory of the node. All mounts
// are in the mount namespace of the node.
func (o order) enter() error {
	for _, g := range o.Groups {
		if err := cgroup.Join(g.Path); err != nil {
			return err
		}
	}
	copies, programs, err := o.sources()
	if err != nil {
		return err
	}
	m := &mounter{err: errors.Join(unix.Unshare(unix.CLONE_NEWCGROUP), unix.Sethostname([]byte(o.Name[:min(len(o.Name), 64)])))}
	// The root changes first, so that an absolute link in the node does not lead to this machine.
	m.mount("", "/", "", unix.MS_REC|unix.MS_PRIVATE, "")
	m.mount(o.Root, o.Root, "", unix.MS_BIND, "")
	m.do(func() error { return os.MkdirAll(o.Root+machine, 0o700) })
	m.do(func() error { return errors.Join(unix.PivotRoot(o.Root, o.Root+machine), os.Chdir("/")) })
	m.kernel()
	for target, source := range copies {
		m.copy(machine+source, target)
	}
	for target, source := range programs {
		m.bind(machine+source, target, unix.MS_RDONLY)
	}
	m.bind(machine+o.Volumes, api.VolumeDirectory, 0)
	m.groups(o.Groups)
	m.do(func() error { return errors.Join(unix.Unmount(machine, unix.MNT_DETACH), os.Remove(machine)) })
	m.mount("", "/", "", unix.MS_REC|unix.MS_SHARED, "") // for pods with mountPropagation
	return m.err
}

// sources returns real paths on this machine by their paths in the node.
func (o order) sources() (copies, programs map[string]string, err error) {
	copies, programs = map[string]string{}, map[string]string{}
	for _, path := range borrowed {
		if real, err := filepath.EvalSymlinks(path); err == nil {
			copies[path] = real
		}
	}
	for name, path := range o.Programs {
		into := programs
		if name == "runc" { // since 1.2, it cannot start containers if its program is a mount point
			into = copies
		}
		if into[filepath.Join("/", binDir, name)], err = filepath.EvalSymlinks(path); err != nil {
			return nil, nil, err
		}
	}
	return copies, programs, nil
}

// mounter keeps the first error and does nothing after it.
type mounter struct{ err error }

func (m *mounter) do(f func() error) {
	if m.err == nil {
		m.err = f()
	}
}

func (m *mounter) mount(source, target, kind string, flags uintptr, data string) {
	m.do(func() error {
		if err := unix.Mount(source, target, kind, flags, data); err != nil {
			return fmt.Errorf("mount %s: %w", target, err)
		}
		return nil
	})
}

func (m *mounter) mkdir(path string) {
	m.do(func() error { return os.MkdirAll(path, 0o755) }) //nolint:gosec // as on every Linux
}

// create mounts a new file system.
func (m *mounter) create(kind, target string, flags uintptr, data string) {
	m.mkdir(target)
	m.mount(kind, target, kind, flags, data)
}

func (m *mounter) bind(source, target string, flags uintptr) {
	if info, err := os.Stat(source); err == nil && info.IsDir() {
		m.mkdir(target)
	} else if _, err := os.Stat(target); err != nil {
		m.mkdir(filepath.Dir(target))
		m.do(func() error { return os.WriteFile(target, nil, 0o600) })
	}
	m.mount(source, target, "", unix.MS_BIND, "")
	if flags != 0 {
		m.mount("", target, "", unix.MS_BIND|unix.MS_REMOUNT|flags, "")
	}
}

// copy gives the node a copy of a file, or an overlay of a directory whose changes stay in memory. A
// read-only bind mount is not enough, because runc 1.2 and later make it writable for a hostPath volume.
func (m *mounter) copy(source, target string) {
	if info, err := os.Stat(source); err == nil && info.IsDir() {
		changes := "/run/overlays/" + strings.ReplaceAll(target, "/", "_")
		m.mkdir(changes + "/upper")
		m.mkdir(changes + "/work")
		m.create("overlay", target, 0, fmt.Sprintf("lowerdir=%s,upperdir=%s/upper,workdir=%[2]s/work", source, changes))
		return
	}
	m.mkdir(filepath.Dir(target))
	m.do(func() error {
		content, err := os.ReadFile(source)
		if err != nil {
			return err
		}
		return os.WriteFile(target, content, 0o755) //nolint:gosec // it can be a program
	})
}

func (m *mounter) link(to, path string) {
	m.do(func() error {
		if err := os.Symlink(to, path); !errors.Is(err, fs.ErrExist) {
			return err
		}
		return nil
	})
}

// kernel mounts /proc, /sys, /dev and the directories for temporary files.
func (m *mounter) kernel() {
	m.create("proc", "/proc", 0, "")
	m.create("sysfs", "/sys", unix.MS_RDONLY, "")
	m.create("tmpfs", "/run", 0, "mode=755")
	m.create("tmpfs", "/tmp", 0, "")
	m.create("tmpfs", "/dev", 0, "mode=755")
	m.create("tmpfs", "/dev/shm", 0, "")
	m.create("devpts", "/dev/pts", 0, "newinstance,ptmxmode=0666")
	m.mkdir("/var/log")
	m.link("../run", "/var/run")
	m.link("pts/ptmx", "/dev/ptmx")
	m.link("/proc/self/fd", "/dev/fd")
	m.link("/proc/self/mounts", "/etc/mtab")
	for _, name := range devices {
		if _, err := os.Stat(machine + "/dev/" + name); err == nil {
			m.bind(machine+"/dev/"+name, "/dev/"+name, 0)
		}
	}
	for name, value := range tunables {
		if _, err := os.Stat("/proc/sys/" + name); err == nil {
			file := "/run/" + strings.ReplaceAll(name, "/", ".")
			m.do(func() error { return os.WriteFile(file, []byte(value+"\n"), 0o644) }) //nolint:gosec // as in /proc
			m.bind(file, "/proc/sys/"+name, 0)
		}
	}
}

// groups mounts the control groups of the node as the top of each hierarchy.
func (m *mounter) groups(groups []cgroup.Group) {
	if len(groups) == 1 && groups[0].Hierarchy == "" {
		// On v2, a group cannot have both processes and children with controllers.
		const leaf = cgroup.Root + "/system"
		m.bind(machine+groups[0].Path, cgroup.Root, 0)
		m.mkdir(leaf)
		m.do(func() error { return errors.Join(cgroup.Join(leaf), cgroup.Delegate(cgroup.Root)) })
		return
	}
	m.create("tmpfs", cgroup.Root, 0, "mode=755")
	for _, g := range groups {
		m.bind(machine+g.Path, filepath.Join(cgroup.Root, g.Hierarchy), 0)
		for controller := range strings.SplitSeq(g.Hierarchy, ",") {
			m.link(g.Hierarchy, filepath.Join(cgroup.Root, controller))
		}
	}
}
