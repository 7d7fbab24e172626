package v1beta1

import (
	"slices"
	"strings"

	"github.com/refloat-dev/refloat/api/keys"
)

// The limits of the lists of authors in a run.
const (
	maxEarlierAuthors = 16
	maxUserName       = 1024
)

// Authors returns the user who last changed an object, if recorded, and then its earlier authors.
func Authors(annotations map[string]string) []string {
	users := EarlierAuthors(annotations)
	if last := annotations[keys.AnnotationChangedBy]; last != "" {
		return slices.Insert(users, 0, last)
	}
	return users
}

// EarlierAuthors returns the users in AnnotationEarlierAuthors, within the limits of a run's fields.
func EarlierAuthors(annotations map[string]string) []string {
	var users []string
	for user := range strings.SplitSeq(annotations[keys.AnnotationEarlierAuthors], "\n") {
		if user != "" && len(user) <= maxUserName && len(users) < maxEarlierAuthors && !slices.Contains(users, user) {
			users = append(users, user)
		}
	}
	return users
}
