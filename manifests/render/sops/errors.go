package sops

import (
	"errors"
	"fmt"
	"strings"

	"github.com/refloat-dev/refloat/internal/text"
)

// MissingKeyError means that none of the given keys decrypts a document.
type MissingKeyError struct {
	// Needs lists the public parts of the keys in the groups that are still closed.
	Needs []string
	// Groups is the number of key groups. MoreGroups of those that are closed need one key each.
	Groups, MoreGroups int
	// Unsupported lists keys of the document that are in a cloud or in an unsupported form.
	Unsupported []string
	// Notes explain which of the given keys could not be used.
	Notes []string
}

// shownKeys limits how many keys an error lists.
const shownKeys = 8

func (e *MissingKeyError) Error() string {
	var b strings.Builder
	b.WriteString("is encrypted with SOPS, and the key is missing")
	switch {
	case len(e.Needs) > 0:
		b.WriteString(" (" + e.Wanted() + "): add the Secret with it to spec.bootstrapSecrets of a RecoveryPlan or to --bootstrap-file")
	case len(e.Unsupported) > 0:
		subject := "it is"
		if e.Groups > 1 {
			subject = "the key groups that it still needs are"
		}
		b.WriteString(": " + subject + " encrypted only for " + List(e.Unsupported) +
			", which is not supported: " +
			"add an age or OpenPGP recipient (sops updatekeys), " +
			"and the Secret with its key to spec.bootstrapSecrets of a RecoveryPlan or to --bootstrap-file")
	}
	if len(e.Notes) > 0 {
		b.WriteString(" (" + List(e.Notes) + ")")
	}
	return b.String()
}

// Wanted describes the keys that are missing.
func (e *MissingKeyError) Wanted() string {
	var parts []string
	if e.Groups > 1 {
		parts = append(parts, fmt.Sprintf("it needs keys for %d more of its %d key groups", e.MoreGroups, e.Groups))
	}
	switch {
	case len(e.Needs) == 0:
	case e.MoreGroups > 1:
		parts = append(parts, "these groups have: "+List(e.Needs))
	default:
		parts = append(parts, "one of: "+List(e.Needs))
	}
	if len(e.Unsupported) > 0 {
		parts = append(parts, "Refloat cannot use "+List(e.Unsupported))
	}
	return strings.Join(parts, "; ")
}

// List returns names for an error. It shortens long lists.
func List(names []string) string {
	return text.List(names, shownKeys, ", ")
}

// ErrDamaged is wrapped by errors about documents that a given key should decrypt, but that SOPS
// did not write in this form.
var ErrDamaged = errors.New("the document is damaged: restore it, or encrypt it again")

// Damaged returns an error that wraps ErrDamaged. It must not contain the text of the library, which
// may contain values.
func Damaged(format string, args ...any) error {
	return fmt.Errorf("is encrypted with SOPS, but %s: %w", fmt.Sprintf(format, args...), ErrDamaged)
}

// ErrTooLarge is wrapped by errors about documents that exceed the limits.
var ErrTooLarge = errors.New("split the document")

// TooLarge returns an error that wraps ErrTooLarge.
func TooLarge(format string, args ...any) error {
	return fmt.Errorf("is encrypted with SOPS and %s: %w", fmt.Sprintf(format, args...), ErrTooLarge)
}

// Guarded converts a panic of the library to an error, without the text of the panic, which may
// contain values.
func Guarded(f func() error) (err error) {
	defer func() {
		if recover() != nil {
			err = Damaged("it cannot be read")
		}
	}()
	return f()
}
