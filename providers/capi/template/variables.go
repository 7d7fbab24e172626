package template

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
		for n := range walk("", src.Object.Object) {
			found := unset.FindStringSubmatch(text(n.value))
			if found == nil {
				continue
			}
			_, hasValue := given[found[1]]
			// A password can contain ${…} by chance.
			if hasValue || forNodes.MatchString(n.path) ||
				src.Object.GetKind() == "Secret" && found[0] != "${"+found[1]+"}" {
				continue
			}
			return src.Errorf("%s uses the variable %s, which has no value; add it to spec.cluster.variables of the plan", n.path, found[1])
		}
	}
	return nil
}

// escapedVariables returns a note if an object still has $${, which a shell reads as its process ID.
func escapedVariables(src Source) []string {
	for n := range walk("spec", src.Object.Object["spec"]) {
		if strings.Contains(text(n.value), "$${") {
			note := src.Errorf(
				"%s has $${…}, which stays unchanged. If that is an escape for clusterctl or Flux, set spec.cluster.variables of the plan", n.path)
			return []string{note.Error()}
		}
	}
	return nil
}
