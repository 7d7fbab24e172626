package v1beta1

import (
	"slices"
	"strings"

	"github.com/refloat-dev/refloat/api/keys"
)

// The limits of the fields EarlierAuthors.
const (
	maxEarlierAuthors = 16
	maxUserName       = 1024
)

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
