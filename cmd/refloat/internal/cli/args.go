package cli

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
)

// NotFile refuses a path in place of an object name, and suggests the right flag.
func NotFile(args []string) error { return NotPath(args, "To preview it: refloat plan") }

// NotPath is NotFile with the words that come before --git.
func NotPath(args []string, use string) error {
	for _, arg := range args {
		info, err := os.Stat(arg)
		path := strings.ContainsAny(arg, `/\`) || arg == "." || slices.Contains([]string{".yaml", ".yml", ".json"}, filepath.Ext(arg))
		switch {
		case err != nil || !path:
		case info.IsDir():
			return UsageError("%q is a directory, not a plan name. %s --git %s --path .", arg, use, arg)
		default:
			return UsageError("%q is a file. Use -f %s", arg, arg)
		}
	}
	return nil
}
