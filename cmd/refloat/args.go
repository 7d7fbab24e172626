package main

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
)

// notFile refuses a path in place of an object name, and suggests the right flag.
func notFile(args []string) error { return notPath(args, "To preview it: refloat plan") }

// notPath is notFile with the words that come before --git.
func notPath(args []string, use string) error {
	for _, arg := range args {
		info, err := os.Stat(arg)
		path := strings.ContainsAny(arg, `/\`) || arg == "." || slices.Contains([]string{".yaml", ".yml", ".json"}, filepath.Ext(arg))
		switch {
		case err != nil || !path:
		case info.IsDir():
			return usageError("%q is a directory, not a plan name. %s --git %s --path .", arg, use, arg)
		default:
			return usageError("%q is a file. Use -f %s", arg, arg)
		}
	}
	return nil
}
