package text

import "strings"

// CutTag splits the name of an image, and drops its digest.
func CutTag(image string) (repository, tag string) {
	image, _, _ = strings.Cut(image, "@")
	// A colon before a slash belongs to the port of the registry.
	if i := strings.LastIndexByte(image, ':'); i > strings.LastIndexByte(image, '/') {
		return image[:i], image[i+1:]
	}
	return image, ""
}
