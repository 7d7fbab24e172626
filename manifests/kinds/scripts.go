package kinds

import (
	"fmt"
	"io/fs"
	"regexp"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/refloat-dev/refloat/manifests"
)

// healthScript is a health check in the format of Argo CD.
type healthScript struct {
	kinds Patterns
	check *manifests.HealthCheck
}

// scriptName matches the layout of Argo CD's repository, and GROUP_KIND.lua for a ConfigMap, which has no
// directories. In both, _ stands for any text.
var scriptName = regexp.MustCompile(`^(?:resource_customizations/(.+)/(.+)/health|(.+)_([[:alnum:]]+|_))\.lua$`)

// readsClock matches the calls that Argo CD allows and Refloat does not. Objects would wait for such a check forever.
var readsClock = regexp.MustCompile(`\bos\.(time|date)\b`)

// readScripts returns the health checks of a directory, those without a wildcard first.
func readScripts(files fs.FS) (scripts []healthScript, err error) {
	nested, _ := fs.Glob(files, "resource_customizations/*/*/health.lua") // the patterns are valid
	flat, _ := fs.Glob(files, "*.lua")
	for _, name := range append(flat, nested...) {
		parts := scriptName.FindStringSubmatch(name)
		if parts == nil {
			return nil, fmt.Errorf("%s: name a health check GROUP_KIND.lua", name)
		}
		content, err := readFile(files, name)
		if err != nil {
			return nil, fmt.Errorf("%s: %w", name, err)
		}
		if readsClock.Match(content) {
			continue
		}
		pattern := strings.ReplaceAll(parts[2]+parts[4]+"."+parts[1]+parts[3], "_", "*")
		scripts = append(scripts, healthScript{Patterns{pattern}, &manifests.HealthCheck{From: name, Lua: string(content)}})
	}
	slices.SortStableFunc(scripts, func(a, b healthScript) int { return strings.Count(a.kinds[0], "*") - strings.Count(b.kinds[0], "*") })
	return scripts, nil
}

// HealthScript returns the user's health check for a kind; nil if there is none.
func HealthScript(gk schema.GroupKind) *manifests.HealthCheck {
	for _, s := range current().scripts {
		if s.kinds.Match(gk) {
			return s.check
		}
	}
	return nil
}
