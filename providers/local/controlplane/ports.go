package controlplane

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"hash/fnv"
	"io/fs"
	"net"
	"os"
	"path/filepath"
	"strconv"

	"github.com/refloat-dev/refloat/providers/local/filelock"
	"github.com/refloat-dev/refloat/providers/local/process"
)

// Ports of control planes are below the ephemeral port range of the kernel (32768 and up by
// default). So outgoing connections do not take them while a control plane is stopped.
const (
	firstPort = 20000
	lastPort  = 29999
)

// reservation is the content of a file in the registry. The port is the name of the file.
type reservation struct {
	Dir string `json:"dir"`
}

// registry has the reserved ports of all control planes of one user. So control planes do not get
// the same port when they are created at the same time or when one of them is stopped.
type registry struct{ dir string }

// StateDir returns the directory of Refloat in the user's state directory.
func StateDir() (string, error) {
	if state := os.Getenv("XDG_STATE_HOME"); filepath.IsAbs(state) {
		return filepath.Join(state, "refloat"), nil
	}
	home, err := os.UserHomeDir()
	return filepath.Join(home, ".local", "state", "refloat"), err
}

// openRegistry returns the registry in the user's state directory.
func openRegistry() (registry, error) {
	state, err := StateDir()
	if err != nil {
		return registry{}, fmt.Errorf("find the state directory (set HOME or XDG_STATE_HOME): %w", err)
	}
	return registry{filepath.Join(state, "ports")}, nil
}

// Reserve reserves a port for the control plane in dir until Purge. It creates dir. Repeated calls
// return the same port.
func Reserve(ctx context.Context, dir string) (Endpoint, error) {
	s, _ := readState(dir) // it is missing before the first start
	port, err := reserveFor(ctx, dir, s.Endpoint.Port)
	if err != nil {
		return Endpoint{}, err
	}
	return Endpoint{Host: loopback, Port: port}, nil
}

// ReservePort reserves a port for another server, with its files in dir. Repeated calls return the same
// port, also if the registry has lost it: a process with another /tmp takes dir for deleted.
func ReservePort(ctx context.Context, dir string) (int, error) {
	file := filepath.Join(dir, "port")
	recorded, _ := os.ReadFile(file) // it is missing at the first call
	had, _ := strconv.Atoi(string(recorded))
	port, err := reserveFor(ctx, dir, had)
	if err != nil || port == had {
		return port, err
	}
	return port, process.WriteFile(file, []byte(strconv.Itoa(port)))
}

// reserveFor creates dir and reserves its port in the user's registry.
func reserveFor(ctx context.Context, dir string, had int) (int, error) {
	dir, err := makeDir(dir)
	if err != nil {
		return 0, err
	}
	r, err := openRegistry()
	if err != nil {
		return 0, err
	}
	return r.reserve(ctx, dir, had, PortFree)
}

// ReleasePort releases the port of dir.
func ReleasePort(ctx context.Context, dir string) error {
	dir, err := process.Canonical(dir)
	if err != nil {
		return err
	}
	r, err := openRegistry()
	if err != nil {
		return err
	}
	return r.release(ctx, dir)
}

// PortFree reports whether a loopback port is free.
func PortFree(port int) bool {
	var config net.ListenConfig
	l, err := config.Listen(context.Background(), "tcp", net.JoinHostPort(loopback, strconv.Itoa(port)))
	if err != nil {
		return false
	}
	return l.Close() == nil
}

func (r registry) lock(ctx context.Context) (*filelock.Lock, error) {
	for {
		if err := os.MkdirAll(r.dir, 0o700); err != nil {
			return nil, fmt.Errorf("create the registry of ports: %w", err)
		}
		l, err := filelock.Acquire(ctx, filepath.Join(r.dir, "lock"), nil)
		if errors.Is(err, fs.ErrNotExist) && ctx.Err() == nil {
			continue // the registry was removed with its last reservation
		}
		if err != nil {
			return nil, fmt.Errorf("wait for the registry of ports: %w", err)
		}
		return l, nil
	}
}

// reserve returns the port of dir. had is the port that clients already use, or zero. It is needed
// if the registry was lost.
func (r registry) reserve(ctx context.Context, dir string, had int, free func(int) bool) (int, error) {
	lock, err := r.lock(ctx)
	if err != nil {
		return 0, err
	}
	defer lock.Release()
	deleted := func(owner string) bool {
		_, err := os.Stat(owner)
		return errors.Is(err, fs.ErrNotExist)
	}
	taken, err := r.prune(deleted)
	if err != nil {
		return 0, err
	}
	for port, owner := range taken {
		if owner == dir {
			return port, nil
		}
	}
	port := had
	if _, ok := taken[had]; ok || had == 0 {
		if port, err = choosePort(dir, taken, free); err != nil {
			return 0, err
		}
	}
	return port, process.WriteJSON(r.file(port), reservation{Dir: dir})
}

func (r registry) release(ctx context.Context, dir string) error {
	lock, err := r.lock(ctx)
	if err != nil {
		return err
	}
	defer lock.Release()
	taken, err := r.prune(func(owner string) bool { return owner == dir })
	if err != nil {
		return err
	}
	if len(taken) > 0 {
		return nil
	}
	// Remove the registry with its last reservation. Processes that wait for the lock notice that
	// and create the registry again.
	return os.RemoveAll(r.dir)
}

func (r registry) file(port int) string { return filepath.Join(r.dir, strconv.Itoa(port)) }

// prune removes the reservations of the chosen directories, and returns the others by port.
func (r registry) prune(chosen func(owner string) bool) (map[int]string, error) {
	entries, err := os.ReadDir(r.dir)
	if err != nil {
		return nil, fmt.Errorf("read the registry of ports: %w", err)
	}
	taken := map[int]string{}
	for _, e := range entries {
		port, err := strconv.Atoi(e.Name())
		if err != nil {
			continue
		}
		data, err := os.ReadFile(r.file(port))
		if err != nil {
			return nil, fmt.Errorf("read the registry of ports: %w", err)
		}
		var held reservation
		if json.Unmarshal(data, &held) != nil {
			continue
		}
		if !chosen(held.Dir) {
			taken[port] = held.Dir
			continue
		}
		if err := os.Remove(r.file(port)); err != nil && !errors.Is(err, fs.ErrNotExist) {
			return nil, fmt.Errorf("release port %d: %w", port, err)
		}
	}
	return taken, nil
}

// choosePort starts the search at a port that depends on dir. Control planes of different users
// have different registries, so this reduces collisions.
func choosePort(dir string, taken map[int]string, free func(int) bool) (int, error) {
	h := fnv.New32a()
	h.Write([]byte(dir))
	const count = lastPort - firstPort + 1
	from := int(h.Sum32() % count)
	for i := range count {
		port := firstPort + (from+i)%count
		if _, ok := taken[port]; !ok && free(port) {
			return port, nil
		}
	}
	return 0, fmt.Errorf("no port from %d to %d is free on %s; delete clusters that are not needed", firstPort, lastPort, loopback)
}
