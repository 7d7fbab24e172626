package try

import (
	"cmp"
	"io/fs"
	"regexp"
	"strings"

	"github.com/refloat-dev/refloat/manifests"
)

var (
	// instructions matches the files that tell how to set up a cluster. Other documents often have mere examples.
	instructions  = regexp.MustCompile(`(?i)^readme\.md$|(^|/)[^/]*(bootstrap|install|setup)[^/]*(\.md|\.sh|/readme\.md|/[^/]*\.sh)$`)
	createSecret  = regexp.MustCompile(`(?m)^[^#\n]*\bkubectl\b.* create +secret +[a-z-]+ +(?:(?:-n|--namespace)[ =]\S+ +)?["']?([\w.-]+).*`)
	namespaceFlag = regexp.MustCompile(` (?:-n|--namespace)[ =]+["']?([^\s"'\x60]+)`)
)

// secretsByHand returns lint.Assumptions.ByHand.
func secretsByHand(files fs.FS) map[manifests.ID]string {
	found := map[manifests.ID]string{}
	_ = fs.WalkDir(files, ".", func(name string, _ fs.DirEntry, _ error) error { // what cannot be read creates nothing
		if !instructions.MatchString(name) {
			return nil
		}
		content, _ := fs.ReadFile(files, name)
		joined := strings.ReplaceAll(string(content), "\\\n", " ")
		for _, match := range createSecret.FindAllStringSubmatch(joined, -1) {
			command := match[0]
			if strings.Contains(command, "--dry-run") && !strings.Contains(command, " apply ") {
				continue // its output is meant to be encrypted and committed
			}
			id := manifests.ID{Kind: "Secret", Namespace: namespaceOf(command), Name: match[1]}
			found[id] = cmp.Or(found[id], name)
		}
		return nil
	})
	return found
}

// namespaceOf returns the namespace of a command of kubectl; "" if it is a variable.
func namespaceOf(command string) string {
	match := namespaceFlag.FindStringSubmatch(command)
	switch {
	case match == nil:
		return "default"
	case strings.ContainsAny(match[1], "$<{"):
		return ""
	}
	return match[1]
}
