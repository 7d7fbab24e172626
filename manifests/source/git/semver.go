package git

import (
	"fmt"
	"slices"
	"strings"

	"github.com/refloat-dev/refloat/manifests/source/versions"
)

// newest returns the tag with the highest version in a range, among the references that suits accepts.
func newest(r *versions.Range, url string, refs []string, suits func(ref string) bool) (string, error) {
	var tags []string
	for _, ref := range refs {
		if tag, ok := strings.CutPrefix(ref, "refs/tags/"); ok {
			tags = append(tags, tag)
		}
	}
	slices.Sort(tags)
	slices.Reverse(tags) // of equal versions, the last name wins
	for _, tag := range r.Matching(tags) {
		if suits("refs/tags/" + tag) {
			return "refs/tags/" + tag, nil
		}
	}
	near := r.Sorted(tags)
	return "", &RefNotFoundError{
		URL: url, Ref: fmt.Sprintf("tag with a version in the range %q", r.Text), Near: near[:min(5, len(near))], versions: true,
	}
}
