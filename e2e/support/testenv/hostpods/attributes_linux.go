package hostpods

import "syscall"

// attributes give a program a session, as the sandbox does for its own, and end it even if the test is killed.
func attributes() *syscall.SysProcAttr {
	return &syscall.SysProcAttr{Setsid: true, Pdeathsig: syscall.SIGKILL}
}
