package nodes

import (
	"errors"
	"fmt"
	"os"

	"golang.org/x/sys/unix"

	"github.com/refloat-dev/refloat/providers/local/cgroup"
)

// Check returns an error unless this process may create the namespaces and control groups of a node.
func Check() error {
	if os.Geteuid() != 0 {
		return errors.New("nodes with containers need root. Use sudo, or leave out --nodes containers")
	}
	const hint = "In a container, Refloat needs --privileged"
	if err := onThread(func() error { return unix.Unshare(unix.CLONE_NEWNET | unix.CLONE_NEWCGROUP) }); err != nil {
		return fmt.Errorf("nodes with containers need namespaces, which this process cannot create (%w). %s", err, hint)
	}
	dir, err := os.MkdirTemp("", "refloat-check-")
	if err != nil {
		return err
	}
	defer os.RemoveAll(dir)
	_, err = cgroup.Create(dir)
	if err = errors.Join(err, cgroup.Remove(dir)); err != nil {
		return fmt.Errorf("nodes with containers need control groups: %w. %s", err, hint)
	}
	return nil
}
