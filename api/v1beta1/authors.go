package v1beta1

import (
	"slices"
	"strings"
)

// AnnotationEarlierAuthors has the users that a restore replaced in AnnotationChangedBy and
// AnnotationPromotedBy, one on each line. They still cannot approve. The API server lets a user change
// it only if the change also makes or leaves that user the last author.
const AnnotationEarlierAuthors = "refloat.dev/earlier-authors"

// The limits of the fields EarlierAuthors.
const (
	maxEarlierAuthors = 16
	maxUserName       = 1024
)

// EarlierAuthors returns the users in AnnotationEarlierAuthors, within the limits of a run's fields.
func EarlierAuthors(annotations map[string]string) []string {
	var users []string
	for user := range strings.SplitSeq(annotations[AnnotationEarlierAuthors], "\n") {
		if user != "" && len(user) <= maxUserName && len(users) < maxEarlierAuthors && !slices.Contains(users, user) {
			users = append(users, user)
		}
	}
	return users
}
