//go:build real

package gitops

import (
	"errors"
	"fmt"
	"os"
	"os/exec"
	"os/signal"
	"syscall"
	"testing"

	"golang.org/x/sys/unix"
)

// isolatedVariable is set in the network namespace.
const isolatedVariable = "REFLOAT_TEST_ISOLATED"

// TestMain runs the tests in a network namespace that has only loopback, because Argo CD's controller
// serves its metrics on all interfaces, and so that the programs can have fixed ports.
func TestMain(m *testing.M) {
	if os.Getenv(isolatedVariable) == "" {
		os.Exit(isolate())
	}
	if err := enableLoopback(); err != nil {
		fmt.Fprintln(os.Stderr, "enable loopback:", err)
		os.Exit(1)
	}
	os.Exit(m.Run())
}

// isolate runs this program again, and returns its exit code.
func isolate() int {
	cmd := exec.Command("/proc/self/exe", os.Args[1:]...)
	cmd.Stdout, cmd.Stderr = os.Stdout, os.Stderr
	cmd.Env = append(os.Environ(), isolatedVariable+"=1")
	cmd.SysProcAttr = &syscall.SysProcAttr{Cloneflags: syscall.CLONE_NEWNET, Pdeathsig: syscall.SIGKILL}
	if os.Geteuid() != 0 {
		cmd.SysProcAttr.Cloneflags |= syscall.CLONE_NEWUSER
		cmd.SysProcAttr.UidMappings = []syscall.SysProcIDMap{{HostID: os.Geteuid(), Size: 1}}
		cmd.SysProcAttr.GidMappings = []syscall.SysProcIDMap{{HostID: os.Getegid(), Size: 1}}
	}
	signal.Notify(make(chan os.Signal, 1), os.Interrupt) // Ctrl-C reaches both, and the tests clean up
	if err := cmd.Run(); err != nil && !errors.As(err, new(*exec.ExitError)) {
		fmt.Fprintln(os.Stderr, "The tests need a network namespace. Allow user namespaces, or run them as root:", err)
		return 1
	}
	return cmd.ProcessState.ExitCode()
}

func enableLoopback() error {
	socket, err := unix.Socket(unix.AF_INET, unix.SOCK_DGRAM, 0)
	if err != nil {
		return err
	}
	defer unix.Close(socket)
	request, err := unix.NewIfreq("lo")
	if err != nil {
		return err
	}
	request.SetUint16(unix.IFF_UP)
	if err := unix.IoctlIfreq(socket, unix.SIOCSIFFLAGS, request); err != nil {
		return err
	}
	// This makes all of 10.0.0.0/8 local, so that a webhook can listen at the address of its Service.
	if request, err = unix.NewIfreq("lo:1"); err != nil {
		return err
	}
	return errors.Join(request.SetInet4Addr([]byte{10, 0, 0, 1}), unix.IoctlIfreq(socket, unix.SIOCSIFADDR, request))
}
