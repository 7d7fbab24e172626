//go:build !linux

package lightfleet

import "syscall"

func endsWithParent() *syscall.SysProcAttr { return nil }
