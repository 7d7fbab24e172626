//go:build !linux

package subprocess

import "os"

func executable() (string, error) { return os.Executable() }

// limitGrowth does nothing, because macOS does not enforce such a limit. Only the child's own checks
// limit its memory there.
func limitGrowth(int64) error { return nil }
