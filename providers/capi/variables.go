package capi

import (
	"regexp"
	"strings"
)

var (
	// unset matches a value of one word with a variable.
	unset = regexp.MustCompile(`^\S*?\$\{ *([A-Za-z_]\w*)[^}]*\}\S*$`)
	// forNodes matches fields whose content a node evaluates.
	forNodes = regexp.MustCompile(`(?i:config(spec|uration)|(agent|server|plane|k0s)config|commands|userdata|patches)` +
		`|\b(files|script)|Files|Script`)
)

// UnsetVariables returns an InputError if a field has a variable without a value, such as
// "region: ${AWS_REGION}". The API server may accept it, but the cluster would not come up. Scripts
// and the configuration of nodes are not checked, nor are the given variables, which can be escaped.
func UnsetVariables(sources []Source, given map[string]string) error {
	for _, src := range sources {
		if strings.HasPrefix(src.Object.GroupVersionKind().Group, "bootstrap.") {
			continue
		}
		where, name := find("", src.Object.Object, func(path, _ string, value any) (string, string) {
			found := unset.FindStringSubmatch(text(value))
			// A password can contain ${…} by chance.
			if found == nil || hasKey(given, found[1]) || forNodes.MatchString(path) ||
				src.Object.GetKind() == "Secret" && found[0] != "${"+found[1]+"}" {
				return "", ""
			}
			return path, found[1]
		})
		if where != "" {
			return fault(src, "%s uses the variable %s, which has no value; add it to spec.cluster.variables of the plan", where, name)
		}
	}
	return nil
}

// escapedVariables returns a note if an object still has $${, which a shell reads as its process ID.
func escapedVariables(src Source) []string {
	where, _ := find("spec", src.Object.Object["spec"], func(path, _ string, value any) (string, string) {
		if strings.Contains(text(value), "$${") {
			return path, ""
		}
		return "", ""
	})
	if where == "" {
		return nil
	}
	return []string{
		fault(src, "%s has $${…}, which stays unchanged. If that is an escape for clusterctl or Flux, set spec.cluster.variables of the plan",
			where).Error(),
	}
}
