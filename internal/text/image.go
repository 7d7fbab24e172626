package text

import "strings"

// CutTag splits the name of an image, and drops its digest.
func CutTag(image string) (repository, tag string) {
	image, _, _ = strings.Cut(image, "@")
	// A colon before a slash belongs to the port of the registry.
	if before, after, found := strings.CutLast(image, ":"); found && !strings.Contains(after, "/") {
		return before, after
	}
	return image, ""
}
