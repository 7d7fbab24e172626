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

// openRegistry returns the registry in the user's state directory.
func openRegistry() (registry, error) {
	state := os.Getenv("XDG_STATE_HOME")
	if !filepath.IsAbs(state) {
		home, err := os.UserHomeDir()
		if err != nil {
			return registry{}, fmt.Errorf("find the state directory (set HOME or XDG_STATE_HOME): %w", err)
		}
		state = filepath.Join(home, ".local", "state")
	}
	r := registry{filepath.Join(state, "refloat", "ports")}
	if err := os.MkdirAll(r.dir, 0o700); err != nil {
		return registry{}, fmt.Errorf("create the registry of ports: %w", err)
	}
	return r, nil
}

// Reserve reserves a port for the control plane in dir until Purge. It creates dir. Repeated calls
// return the same port.
func Reserve(ctx context.Context, dir string) (Endpoint, error) {
	dir, err := makeDir(dir)
	if err != nil {
		return Endpoint{}, err
	}
	r, err := openRegistry()
	if err != nil {
		return Endpoint{}, err
	}
	var had int
	if s, err := readState(dir); err == nil {
		had = s.Endpoint.Port
	}
	port, err := r.reserve(ctx, dir, had, PortFree)
	if err != nil {
		return Endpoint{}, err
	}
	return Endpoint{Host: loopback, Port: port}, nil
}

// ReservePort reserves a port for another server, with its files in dir. Repeated calls return the same
// port, also if the registry has lost it: a process with another /tmp takes dir for deleted.
func ReservePort(ctx context.Context, dir string) (int, error) {
	dir, err := makeDir(dir)
	if err != nil {
		return 0, err
	}
	r, err := openRegistry()
	if err != nil {
		return 0, err
	}
	file := filepath.Join(dir, "port")
	recorded, _ := os.ReadFile(file) // it is missing at the first call
	had, _ := strconv.Atoi(string(recorded))
	port, err := r.reserve(ctx, dir, had, PortFree)
	if err != nil || port == had {
		return port, err
	}
	return port, process.WriteFile(file, []byte(strconv.Itoa(port)))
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
		l, err := filelock.Acquire(ctx, filepath.Join(r.dir, "lock"), nil)
		if errors.Is(err, fs.ErrNotExist) && ctx.Err() == nil {
			// The registry was removed with its last reservation.
			if err := os.MkdirAll(r.dir, 0o700); err != nil {
				return nil, fmt.Errorf("create the registry of ports: %w", err)
			}
			continue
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
	taken, err := r.read()
	if err != nil {
		return 0, err
	}
	deleted := func(owner string) bool {
		_, err := os.Stat(owner)
		return errors.Is(err, fs.ErrNotExist)
	}
	if err := r.remove(taken, deleted); err != nil {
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
	taken, err := r.read()
	if err != nil {
		return err
	}
	if err := r.remove(taken, func(owner string) bool { return owner == dir }); err != nil {
		return err
	}
	if len(taken) > 0 {
		return nil
	}
	// Remove the registry with its last reservation. Processes that wait for the lock notice that
	// and create the registry again.
	return os.RemoveAll(r.dir)
}

// remove removes the reservations of the chosen directories from the registry and from taken.
func (r registry) remove(taken map[int]string, chosen func(owner string) bool) error {
	for port, owner := range taken {
		if !chosen(owner) {
			continue
		}
		if err := os.Remove(r.file(port)); err != nil && !errors.Is(err, fs.ErrNotExist) {
			return fmt.Errorf("release port %d: %w", port, err)
		}
		delete(taken, port)
	}
	return nil
}

func (r registry) file(port int) string { return filepath.Join(r.dir, strconv.Itoa(port)) }

// read returns the directories that ports are reserved for.
func (r registry) read() (map[int]string, error) {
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
		taken[port] = held.Dir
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
