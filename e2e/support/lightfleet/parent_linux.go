package lightfleet

import "syscall"

// endsWithParent ends a process even if this one is killed.
func endsWithParent() *syscall.SysProcAttr { return &syscall.SysProcAttr{Pdeathsig: syscall.SIGKILL} }
