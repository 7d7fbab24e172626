package cli

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
)

// NotFile refuses a file in place of a name, and suggests the right flag.
func NotFile(args []string) error {
	for _, arg := range args {
		info, err := os.Stat(arg)
		path := strings.ContainsAny(arg, `/\`) || slices.Contains([]string{".yaml", ".yml", ".json"}, filepath.Ext(arg))
		if err == nil && path && !info.IsDir() {
			return UsageError("%q is a file. Use -f %s", arg, arg)
		}
	}
	return nil
}

// NotPath is NotFile, but also refuses a directory.
func NotPath(args []string) error {
	for _, arg := range args {
		if info, err := os.Stat(arg); err == nil && info.IsDir() && (arg == "." || strings.Contains(arg, "/")) {
			return UsageError("%q is a directory, not a plan name. To check it: refloat try %[1]s", arg)
		}
	}
	return NotFile(args)
}
