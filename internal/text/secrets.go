package text

import (
	"net/url"
	"strings"
)

// Secrets are values that must not be printed.
type Secrets []string

// Add adds values. It ignores very short ones, because replacing them would make messages
// unreadable without protecting anything.
func (s *Secrets) Add(values ...string) {
	for _, v := range values {
		if len(v) >= 3 {
			*s = append(*s, v)
		}
	}
}

// Mask replaces the values in a message by stars, also in URL-encoded form.
func (s Secrets) Mask(message string) string {
	for _, secret := range s {
		for _, form := range []string{secret, url.QueryEscape(secret), url.PathEscape(secret), url.User(secret).String()} {
			message = strings.ReplaceAll(message, form, "***")
		}
	}
	return message
}
